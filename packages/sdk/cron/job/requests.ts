import type { Lease } from "../../core/index.ts";
import type { Plan } from "../../runs/attempt/plan.ts";
import {
  createStartRequests,
  leaseOptions,
  type Refusal,
  type StartRequests,
} from "../../runs/attempt/start.ts";
import type { CronCommands } from "../../runs/commands/task-commands.ts";
import type { Context } from "../../runs/context.ts";

/** What a try for the lock has got. */
export interface Tried {
  /** `null` if the lock is busy. */
  readonly lease: Lease | null;
  /** Set if the store has answered the first `begin` with the grant. `send` then only returns that answer. */
  readonly begun?: { readonly isFinal: boolean; readonly send: CronCommands["begin"] };
}

/** The requests of one delivery. */
export interface JobRequests extends StartRequests {
  /** Returns why there is nothing to do, or else tries to take the lock. */
  arrive(isFinal: boolean): Promise<Refusal | Tried>;
  tryLock(): Promise<Tried>;
}

/** The context of jobs. Without `carriedRequests`, each step of a run is a request of its own. */
export interface JobContext extends Context {
  readonly carriedRequests?: (plan: Plan) => JobRequests;
}

/** One request for each step, where the lock cannot carry work: over the lock service, or a quorum. */
export function separateRequests(context: Context, plan: Plan): JobRequests {
  const requests = createStartRequests(context, plan);
  const tryLock = async () => ({
    lease: await context.locks.tryAcquire(plan.lockName, leaseOptions(plan, requests.whileWaiting())),
  });
  return {
    ...requests,
    tryLock,
    async arrive() {
      const answer = await requests.askOnArrival();
      return needsLock(answer) ? tryLock() : answer;
    },
  };
}

/** Only the lock shows whether a run that is recorded as running is still alive. */
export function needsLock({ state }: Refusal): boolean {
  return state === "running" || state === "busy";
}

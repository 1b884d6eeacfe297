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

/** The result of trying to acquire the lock. */
export interface Tried {
  /** `null` if the lock is busy. */
  readonly lease: Lease | null;
  /** Set if the first `begin` was combined with the acquire. `send` then just returns that response. */
  readonly begun?: { readonly isFinal: boolean; readonly send: CronCommands["begin"] };
}

export interface JobRequests extends StartRequests {
  /** Returns the reason there's nothing to do, or tries to acquire the lock. */
  arrive(isFinal: boolean): Promise<Refusal | Tried>;
  tryLock(): Promise<Tried>;
}

/** Without `carriedRequests`, each step of a run is a separate request. */
export interface JobContext extends Context {
  readonly carriedRequests?: (plan: Plan) => JobRequests;
}

/** Sends one request per step, for when lock requests can't include job commands (the lock service or a quorum). */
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

/** Only the lock reveals whether a run recorded as running is still alive. */
export function needsLock({ state }: Refusal): boolean {
  return state === "running" || state === "busy";
}

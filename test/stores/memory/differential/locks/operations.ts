import type { AcquireMode } from "../../../../../packages/sdk/core/commands/lease-commands.ts";
import type { LatchAsk } from "../../../../../packages/sdk/core/commands/lock-commands.ts";
import type { Target } from "../../../../../packages/sdk/core/commands/target.ts";
import { READ_WRITE_CAPACITY } from "../../../../../packages/sdk/core/limits.ts";
import type { LeaseMode } from "../../../../../packages/sdk/core/types.ts";
import { hashAttempt } from "../../../../../packages/sdk/stores/memory/lock/inspect.ts";
import type { Request } from "../../../../../packages/sdk/stores/memory/lock/lock.ts";
import type { Move } from "../compare.ts";
import { isTooLate, returnsToEmptyQueue } from "../differences.ts";
import type { LockTrial } from "./sequence-state.ts";

export type LockMove = Move<LockTrial>;

/** An attempt to acquire one lock or multiple mutexes. */
export interface Attempt extends Request {
  readonly names: readonly string[];
}

/** A request with an attempt or call ID. It's skipped if it's too late to be recognized as a retry. */
export function request(
  text: string,
  names: readonly string[],
  id: string,
  send: (trial: LockTrial, move: LockMove) => Promise<void>,
): LockMove {
  const move: LockMove = {
    text,
    async play(trial) {
      if (!names.some((name) => isTooLate(trial, name, id))) await send(trial, move);
    },
  };
  return move;
}

export function acquireRequest(
  text: string,
  { names, claim }: Attempt,
  send: (trial: LockTrial) => Promise<void>,
): LockMove {
  return request(text, names, claim.attempt, async (trial) => {
    if (!names.some((name) => returnsToEmptyQueue(trial, name, claim.attempt))) await send(trial);
  });
}

export function acquire(attempt: Attempt, mode: AcquireMode, maxWaiters: number): LockMove {
  const { names, target, claim, terms } = attempt;
  const { kind, weight, capacity } = target;
  const { nonce: _, ...options } = terms;
  const asked = Object.entries({ ...options, maxWaiters }).flatMap(([name, value]) =>
    value ? [`${name} ${value}`] : [],
  );
  const what = names.length > 1 ? `all of ${names}` : `${kind} ${names} (${mode}, ${weight} of ${capacity})`;
  return acquireRequest(
    `${claim.attempt} acquires ${what} as ${claim.owner}: ${asked.join(", ")}`,
    attempt,
    (trial) =>
      names.length > 1
        ? trial.send((commands) => commands.acquireAll(names, claim, terms, {}))
        : trial.send((commands) => commands.acquire(target, claim, terms, mode, maxWaiters, {}), terms.nonce),
  );
}

export function extend({ names, claim }: Attempt, ttlMs: number, minFence?: number): LockMove {
  const leases = names.map((name) => ({ name, ...claim, ttlMs, minFence }));
  return request(
    `${claim.attempt} extends for ${ttlMs} ms as ${claim.owner}${minFence ? `, to the token ${minFence}` : ""}`,
    names,
    claim.attempt,
    (trial) => trial.send((commands) => commands.extend(leases, {})),
  );
}

export function release({ names, claim }: Attempt): LockMove {
  return request(`${claim.attempt} releases as ${claim.owner}`, names, claim.attempt, async (trial, move) => {
    const known = names.map((name) => ({ name, fence: trial.fences.get(`${name} ${claim.attempt}`) ?? 0 }));
    // Only a holder releases.
    if (known.some(({ fence }) => fence === 0)) return;
    const leases = trial.asFirstSent(move, known);
    await trial.send((commands) => commands.release(leases, claim, {}));
  });
}

export function cancel({ names, target, claim, terms }: Attempt): LockMove {
  const targets = names.map((name) => ({ ...target, name }));
  return request(
    `${claim.attempt} is cancelled for ${target.kind} ${names} as ${claim.owner}`,
    names,
    claim.attempt,
    (trial) => trial.send((commands) => commands.takeBack(targets, claim, terms, {})),
  );
}

export function convert({ names, target: { name }, claim }: Attempt, mode: LeaseMode): LockMove {
  const weight = mode === "shared" ? 1 : READ_WRITE_CAPACITY;
  return request(
    `${claim.attempt} converts to ${mode} as ${claim.owner}`,
    names,
    claim.attempt,
    async (trial, move) => {
      const fence = trial.asFirstSent(move, trial.fences.get(`${name} ${claim.attempt}`));
      if (fence) await trial.send((commands) => commands.convert(name, claim, fence, mode, weight, {}));
    },
  );
}

export function resize(target: Target, call: string): LockMove {
  return request(`${call} resizes ${target.name} to ${target.capacity}`, [target.name], call, (trial) =>
    trial.send((commands) => commands.resize(target, call, {})),
  );
}

/** Revokes all leases, or just the one that `only` identifies by attempt hash or fencing token. */
export function forceRelease(
  name: string,
  call: string,
  only?: { attempt: string; by: "hash" | "token" },
): LockMove {
  const text = `${call} force-releases ${name}${only ? `: ${only.attempt} by its ${only.by}` : ""}`;
  return request(text, [name], call, (trial, move) => {
    const token = String(trial.asFirstSent(move, trial.fences.get(`${name} ${only?.attempt}`) ?? 1));
    const holder = only && (only.by === "hash" ? hashAttempt(only.attempt) : token);
    return trial.send((commands) => commands.forceRelease(name, call, {}, holder));
  });
}

export function inspect(names: readonly string[], limit: number): LockMove {
  const [name = ""] = names;
  return {
    text: `inspect ${names}, at most ${limit}`,
    play: (trial) =>
      trial.send((commands) =>
        names.length > 1 ? commands.inspectAll(names, limit, {}) : commands.inspect(name, limit, {}),
      ),
  };
}

export function latch(name: string, ask: LatchAsk): LockMove {
  return {
    text: `latch ${name}: ${JSON.stringify(ask)}`,
    play: (trial) => trial.send((commands) => commands.latch(name, ask, {})),
  };
}

export function stream(channel: string, isOpen: boolean): LockMove {
  return {
    text: `the stream ${channel} ${isOpen ? "opens" : "closes"}`,
    async play({ sides }) {
      await sides.memory.listen(channel, isOpen);
      await sides.server.listen(channel, isOpen);
    },
  };
}

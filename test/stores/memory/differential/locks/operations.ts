import { READ_WRITE_CAPACITY } from "../../../../../packages/sdk/core/argument-limits.ts";
import type { Target } from "../../../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import type { AcquireMode } from "../../../../../packages/sdk/core/commands/lease-commands.ts";
import { upToFence } from "../../../../../packages/sdk/core/commands/lease-selector.ts";
import type { LatchAsk } from "../../../../../packages/sdk/core/commands/lock-commands.ts";
import type { LeaseMode } from "../../../../../packages/sdk/core/types.ts";
import { hashAttempt } from "../../../../../packages/sdk/stores/memory/lock/inspect.ts";
import type { LockRequest } from "../../../../../packages/sdk/stores/memory/lock/lock-state.ts";
import { isUntrackedRetry, returnsToEmptyQueue } from "../allowed-differences.ts";
import type { Operation } from "../compare-stores.ts";
import type { LockSequenceState } from "./operation-sequence-state.ts";

export type LockOperation = Operation<LockSequenceState>;

/** An attempt to acquire one lock or multiple mutexes. */
export interface Attempt extends LockRequest {
  readonly names: readonly string[];
}

/** A request with an attempt or call ID. It's skipped if it's too late to be recognized as a retry. */
export function request(
  text: string,
  names: readonly string[],
  id: string,
  send: (state: LockSequenceState, currentOperation: LockOperation) => Promise<void>,
): LockOperation {
  const operation: LockOperation = {
    text,
    async run(state) {
      if (!names.some((name) => isUntrackedRetry(state, name, id))) await send(state, operation);
    },
  };
  return operation;
}

export function acquireRequest(
  text: string,
  { names, claim }: Attempt,
  send: (state: LockSequenceState) => Promise<void>,
): LockOperation {
  return request(text, names, claim.attempt, async (state) => {
    if (!names.some((name) => returnsToEmptyQueue(state, name, claim.attempt))) await send(state);
  });
}

export function acquire(attempt: Attempt, mode: AcquireMode, maxWaiters: number): LockOperation {
  const { names, target, claim, terms } = attempt;
  const { kind, weight, capacity } = target;
  const { nonce: _, ...options } = terms;
  const optionLabels = Object.entries({ ...options, maxWaiters }).flatMap(([name, value]) =>
    value ? [`${name} ${value}`] : [],
  );
  const description =
    names.length > 1 ? `all of ${names}` : `${kind} ${names} (${mode}, ${weight} of ${capacity})`;
  return acquireRequest(
    `${claim.attempt} acquires ${description} as ${claim.owner}: ${optionLabels.join(", ")}`,
    attempt,
    (state) =>
      names.length > 1
        ? state.send((commands) => commands.acquireAll(names, claim, terms, {}))
        : state.send((commands) => commands.acquire(target, claim, terms, mode, maxWaiters, {}), terms.nonce),
  );
}

export function extend(
  { names, claim }: Attempt,
  ttlMs: number,
  minFence?: number,
  maxFence?: number,
  fence?: number,
): LockOperation {
  const leases = names.map((name) => ({ name, ...claim, ttlMs, minFence, maxFence, fence }));
  const limits = `${minFence ? `, to the token ${minFence}` : ""}${maxFence ? `, up to the token ${maxFence}` : ""}`;
  return request(
    `${claim.attempt} extends for ${ttlMs} ms as ${claim.owner}${limits}${fence ? `, knowing the token ${fence}` : ""}`,
    names,
    claim.attempt,
    (state) => state.send((commands) => commands.extend(leases, {})),
  );
}

export function release({ names, claim }: Attempt): LockOperation {
  return request(
    `${claim.attempt} releases as ${claim.owner}`,
    names,
    claim.attempt,
    async (state, operation) => {
      const knownLeases = names.map((name) => ({
        name,
        fence: state.fences.get(`${name} ${claim.attempt}`) ?? 0,
      }));
      // Only a holder releases.
      if (knownLeases.some(({ fence }) => fence === 0)) return;
      const leases = state.memoizeArgument(operation, knownLeases);
      await state.send((commands) => commands.release(leases, claim, {}));
    },
  );
}

export function cancel({ names, target, claim, terms }: Attempt): LockOperation {
  const targets = names.map((name) => ({ ...target, name }));
  return request(
    `${claim.attempt} is cancelled for ${target.kind} ${names} as ${claim.owner}`,
    names,
    claim.attempt,
    (state) => state.send((commands) => commands.takeBack(targets, claim, terms, {})),
  );
}

export function convert({ names, target: { name }, claim }: Attempt, mode: LeaseMode): LockOperation {
  const weight = mode === "shared" ? 1 : READ_WRITE_CAPACITY;
  return request(
    `${claim.attempt} converts to ${mode} as ${claim.owner}`,
    names,
    claim.attempt,
    async (state, operation) => {
      const fence = state.memoizeArgument(operation, state.fences.get(`${name} ${claim.attempt}`));
      if (fence) await state.send((commands) => commands.convert(name, claim, fence, mode, weight, {}));
    },
  );
}

export function resize(target: Target, callId: string): LockOperation {
  return request(`${callId} resizes ${target.name} to ${target.capacity}`, [target.name], callId, (state) =>
    state.send((commands) => commands.resize(target, callId, {})),
  );
}

/** Revokes all leases, the one that `only` identifies by attempt hash or fencing token, or those up to its token. */
export function forceRelease(
  name: string,
  callId: string,
  only?: { attempt: string; by: "hash" | "token" | "limit" },
): LockOperation {
  const text = `${callId} force-releases ${name}${only ? `: ${only.attempt} by its ${only.by}` : ""}`;
  return request(text, [name], callId, (state, operation) => {
    const token = String(state.memoizeArgument(operation, state.fences.get(`${name} ${only?.attempt}`) ?? 1));
    const holder =
      only && { hash: hashAttempt(only.attempt), token, limit: upToFence(Number(token)) }[only.by];
    return state.send((commands) => commands.forceRelease(name, callId, {}, holder));
  });
}

export function inspect(names: readonly string[], limit: number): LockOperation {
  const [name = ""] = names;
  return {
    text: `inspect ${names}, at most ${limit}`,
    run: (state) =>
      state.send((commands) =>
        names.length > 1 ? commands.inspectAll(names, limit, {}) : commands.inspect(name, limit, {}),
      ),
  };
}

export function latch(name: string, latchRequest: LatchAsk): LockOperation {
  return {
    text: `latch ${name}: ${JSON.stringify(latchRequest)}`,
    run: (state) => state.send((commands) => commands.latch(name, latchRequest, {})),
  };
}

export function setStreamOpen(channel: string, isOpen: boolean): LockOperation {
  return {
    text: `the stream ${channel} ${isOpen ? "opens" : "closes"}`,
    async run({ sides }) {
      await sides.memory.listen(channel, isOpen);
      await sides.server.listen(channel, isOpen);
    },
  };
}

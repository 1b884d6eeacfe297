import {
  findAmbiguousWaiter,
  firstLiveWaiter,
  MIN_BATCH_SIZE,
  RESIZE_PAUSE_MS,
} from "../allowed-differences.ts";
import { LOCK_NAMES, type LockSequenceState } from "./operation-sequence-state.ts";
import type { LockOperation } from "./operations.ts";

/** Advances the clock. `allowed-differences.ts` explains the steps before and after. */
export function advanceTime(ms: number): LockOperation {
  return {
    text: `${ms} ms pass`,
    async run(state) {
      const targetTime = state.sides.now + ms;
      for (const name of LOCK_NAMES) await cancelAmbiguousWaiters(state, name, targetTime);
      state.sides.now = targetTime;
      await state.compareLocks();
      for (const name of LOCK_NAMES) await processExpirations(state, name);
    },
  };
}

export function withPause(resize: LockOperation): LockOperation {
  return {
    text: `${resize.text}, and ${RESIZE_PAUSE_MS} ms pass`,
    async run(state) {
      await resize.run(state);
      await advanceTime(RESIZE_PAUSE_MS).run(state);
    },
  };
}

async function cancelAmbiguousWaiters(
  state: LockSequenceState,
  name: string,
  targetTime: number,
): Promise<void> {
  for (;;) {
    const lock = state.lock(name);
    const waiter = lock && findAmbiguousWaiter(state, lock, targetTime);
    if (!waiter) return;
    await state.send((commands) => commands.takeBack([waiter.target], waiter.claim, waiter.terms, {}));
  }
}

/** Processes expirations if the lock has waiters. Without waiters, they go unnoticed until a later move. */
async function processExpirations(state: LockSequenceState, name: string): Promise<void> {
  const lock = state.lock(name);
  const waiterCount = state.queue(name).length;
  if (!lock || waiterCount === 0) return;
  const hasExpired = lock.holders.some(({ expiresAt }) => expiresAt <= state.sides.now);
  const waiter = hasExpired && firstLiveWaiter(state, lock);
  if (waiter) {
    const { target, claim, terms } = waiter;
    await state.send((commands) => commands.acquire(target, claim, terms, "wait", 0, {}), terms.nonce);
  } else if (hasExpired || waiterCount >= MIN_BATCH_SIZE) {
    await state.send((commands) => commands.inspect(name, 100, {}));
  }
}

import { BATCH, findUnclearWaiter, firstLiveWaiter, RESIZE_PAUSE_MS } from "../differences.ts";
import type { LockMove } from "./operations.ts";
import { type LockTrial, NAMES } from "./sequence-state.ts";

/** Advances the clock. `differences.ts` explains the steps before and after. */
export function passTime(ms: number): LockMove {
  return {
    text: `${ms} ms pass`,
    async play(trial) {
      const then = trial.sides.now + ms;
      for (const name of NAMES) await cancelUnclearWaiters(trial, name, then);
      trial.sides.now = then;
      await trial.compareLocks();
      for (const name of NAMES) await catchUp(trial, name);
    },
  };
}

export function withPause(resize: LockMove): LockMove {
  return {
    text: `${resize.text}, and ${RESIZE_PAUSE_MS} ms pass`,
    async play(trial) {
      await resize.play(trial);
      await passTime(RESIZE_PAUSE_MS).play(trial);
    },
  };
}

async function cancelUnclearWaiters(trial: LockTrial, name: string, then: number): Promise<void> {
  for (;;) {
    const lock = trial.lock(name);
    const waiter = lock && findUnclearWaiter(trial, lock, then);
    if (!waiter) return;
    await trial.send((commands) => commands.takeBack([waiter.target], waiter.claim, waiter.terms, {}));
  }
}

/** Processes expirations if the lock has waiters. Without waiters, they go unnoticed until a later move. */
async function catchUp(trial: LockTrial, name: string): Promise<void> {
  const lock = trial.lock(name);
  const waiting = trial.queue(name).length;
  if (!lock || waiting === 0) return;
  const hasExpired = lock.holders.some(({ expiresAt }) => expiresAt <= trial.sides.now);
  const waiter = hasExpired && firstLiveWaiter(trial, lock);
  if (waiter) {
    const { target, claim, terms } = waiter;
    await trial.send((commands) => commands.acquire(target, claim, terms, "wait", 0, {}), terms.nonce);
  } else if (hasExpired || waiting >= BATCH) {
    await trial.send((commands) => commands.inspect(name, 100, {}));
  }
}

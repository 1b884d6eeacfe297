import { createLocks, LockLostError } from "holdfast";

const locks = createLocks();

/**
 * Runs `work` only for the last call in a burst, such as rebuilding a search index after a series of edits. Each call
 * steals the lock from the previous one and waits for `quietMs`. Only a call that still holds the lock then continues.
 *
 * If the sender waits for each response, as Telegram does, respond first and pass this call to `waitUntil`. Otherwise,
 * the next event can't arrive during `quietMs`, so every event runs the work.
 *
 * The work runs without the lock, so it can overlap with the next burst's work. To prevent that, wrap it in a
 * differently named lock: `locks.request("index-rebuild", { waitMs: Infinity }, rebuild)`. With a limited wait, the
 * last burst's work could time out behind a slow run and never happen.
 *
 * If the last caller dies while waiting, the work never runs. If that's unacceptable, send a delayed message to a queue
 * instead.
 */
export async function debounce(name: string, quietMs: number, work: () => Promise<void>) {
  const lease = await locks.acquire(name, { steal: true, ttlMs: quietMs + 30_000 });
  await new Promise((resolve) => setTimeout(resolve, quietMs));
  try {
    await lease.extend();
  } catch (error) {
    if (error instanceof LockLostError) return; // a later call stole the lock
    throw error;
  }
  await lease.release();
  await work();
}

import type { Once } from "holdfast/once";

/**
 * Runs `work` unless either namespace has completed `key`. README.md has the migration steps.
 *
 * `work` must return a value, even if it ignores its signal. Otherwise, it runs again if it finishes after an abort.
 */
export async function onceInBoth<T extends NonNullable<unknown> | null>(
  newOnce: Once,
  oldOnce: Once,
  key: string,
  work: (signal: AbortSignal) => Promise<T>,
) {
  const options = { keepForMs: 31 * 86_400_000 }; // At least as long as your existing calls use.
  const { result } = await newOnce(
    key,
    async ({ signal }) => {
      const old = await oldOnce(key, (run) => work(run.signal), { ...options, signal });
      return old.result;
    },
    options,
  );
  // Don't return `outcome`: it says "ran" even when the old namespace skipped the work.
  return result;
}

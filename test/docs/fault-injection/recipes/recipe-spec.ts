import { DAY_MS } from "../../../../packages/sdk/runs/limits-and-validation.ts";
import type { FAULTS } from "../faults.ts";
import type { Call } from "../simulated-callers.ts";

/** A recipe's guarantees. Only set a flag or skip a fault if the recipe's page documents that behavior. */
export interface RecipeSpec {
  readonly runs: "once" | "in turn" | "side by side";
  /** If undefined, the recipe is a script, and each call runs all of it. */
  readonly call: Call | undefined;
  /** Placeholders and their replacements. */
  readonly edits?: Readonly<Record<string, string>>;
  /** User code that starts a server. */
  readonly start?: string;
  /** Initial Redis data. */
  readonly data?: Readonly<Record<string, string>>;
  /** Failed operations aren't retried. */
  readonly neverRetries?: true;
  /** A slow operation keeps running, but its caller gets an error. */
  readonly timesOut?: true;
  /** A duplicate returns without an error while the original is still running. */
  readonly skipsDuplicates?: true;
  /** During an outage, the operation runs without the database. */
  readonly runsUnlocked?: true;
  /** The operation ends with a database write, so it fails during an outage. */
  readonly writesLast?: true;
  /** The scheduled time identifies the operation, so the next one comes a day later. */
  readonly isScheduled?: true;
  /** Each occurrence waits for the previous run to finish. */
  readonly queuesRuns?: true;
  /** Calls without an ID are rejected. */
  readonly requiresId?: true;
  /** Different events for the same customer or thread run one at a time. */
  readonly serializesEvents?: true;
  /** The semaphore's concurrency limit. */
  readonly permits?: number;
  /** How late a duplicate can arrive. Default: almost a day. */
  readonly duplicateAfterMs?: number;
  /** The faults that don't apply, and why. */
  readonly skippedFaults?: Partial<Record<keyof typeof FAULTS, string>>;
}

/** Recipes, keyed by address (see `sourcesAt`). */
export type Recipes = Readonly<Record<string, RecipeSpec>>;
/** Samples that aren't recipes, grouped by reason. */
export type ExcludedSamples = Readonly<Record<string, readonly string[]>>;

function specBuilder(runs: RecipeSpec["runs"]) {
  return (call: RecipeSpec["call"], ...overrides: Partial<RecipeSpec>[]): RecipeSpec => ({
    runs,
    call,
    ...Object.assign({}, ...overrides),
    edits: Object.assign({}, ...overrides.map(({ edits }) => edits)),
    skippedFaults: Object.assign({}, ...overrides.map(({ skippedFaults: spared }) => spared)),
  });
}
export const once = specBuilder("once");
export const job: typeof once = (call, ...overrides) =>
  once(call, { isScheduled: true, duplicateAfterMs: 600_000 }, ...overrides);
export const serialized = specBuilder("in turn");
export const concurrent = specBuilder("side by side");
export const asScript = undefined;
export const edit = (placeholder: string, replacement: string) => ({ edits: { [placeholder]: replacement } });
/** Inserts `work()` before this statement or comment. */
export const insertWorkBefore = (statement: string) => edit(statement, `await work(); ${statement}`);
/** Inserts `work()` into the function that starts with `head`. */
export const insertWorkInto = (head: string) =>
  edit(
    head,
    `async ${head.replace("async ", "")} ${head.endsWith("{") ? "await work();" : "(await work()) ??"}`,
  );
/** Satisfies a placeholder for authentication, which reads the token with this expression. */
export const signInAsAnn = (readToken: string) => edit(readToken, '"Bearer ann"');
export const skipFault = (fault: keyof typeof FAULTS, reason: string) => ({
  skippedFaults: { [fault]: reason },
});
export const neverRetries = { neverRetries: true } as const;
export const skipsDuplicates = { skipsDuplicates: true } as const;
export const runsUnlocked = { runsUnlocked: true } as const;
export const writesLast = {
  writesLast: true,
  data: { "funds:ada": "100" },
} as const;
export const timesOut = { timesOut: true } as const;
export const requiresId = { requiresId: true } as const;
export const serializesEvents = { serializesEvents: true } as const;
export const threeDayDedupe = { duplicateAfterMs: 3 * DAY_MS };
export const shortDedupe = { duplicateAfterMs: 20_000 };
export const singleId = skipFault("another id", "It is written for one piece of work.");
/** A server closes its client on shutdown, not after each call. */
export const keepClientOpen = edit("await locks.close()", "Promise.resolve()");
export const workInLeaseCallback = insertWorkInto("(lease) =>");
export const workInCallback = insertWorkInto("() =>");
export const workInAsyncBlock = insertWorkInto("async () => {");
export const noNamespace = skipFault("a namespace is set", "The page says that it reads none.");

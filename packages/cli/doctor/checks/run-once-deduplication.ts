import { HoldfastError, type Store } from "@holdfast/sdk";
import { createCron } from "@holdfast/sdk/cron";
import { isFirst } from "@holdfast/sdk/first";
import { createOnce } from "@holdfast/sdk/once";
import {
  type Check,
  type CheckContext,
  type Finding,
  problemFinding,
  successFinding,
} from "../checks-and-findings.ts";

/** Short, so that the keys expire soon if they cannot be deleted. */
const SHORT_TTL_OPTIONS = { keepForMs: 60_000, lockAtMostForMs: 10_000 };

/** Delivers the work once. Each call uses a new client, to simulate a delivery on another server. */
type InvokeDeduplicated = (context: CheckContext, store: Store, fn: () => void) => Promise<unknown>;

export const onceDuplicateCheck = createDuplicateCheck(
  "once",
  "once",
  ({ namespace, name, keep, signal }, store, fn) =>
    createOnce({ store, namespace, waitUntil: keep })(name("once"), fn, { ...SHORT_TTL_OPTIONS, signal }),
);

export const jobDuplicateCheck = createDuplicateCheck(
  "jobs",
  "a job",
  ({ namespace, name, keep, signal }, store, fn) => {
    const jobOptions = { ...SHORT_TTL_OPTIONS, job: name("job"), occurrence: "only", signal };
    return createCron({ store, namespace, waitUntil: keep }).run(jobOptions, fn);
  },
);

export const isFirstDuplicateCheck = createDuplicateCheck(
  "is-first",
  "isFirst",
  async (context, store, fn) => {
    const { namespace, name, signal } = context;
    if (await isFirst(name("first"), { forMs: SHORT_TTL_OPTIONS.keepForMs, store, namespace, signal })) fn();
  },
);

/** Checks that two deliveries run the work only once. This can fail even where locks work. */
function createDuplicateCheck(
  id: string,
  featureName: string,
  invokeDeduplicated: InvokeDeduplicated,
): Check {
  return {
    id,
    optional: true,
    needsConnection: true,
    async run(context) {
      const store = await createPrefixedStore(context);
      let runCount = 0;
      const fn = () => void runCount++;
      try {
        await invokeDeduplicated(context, store, fn);
        await invokeDeduplicated(context, store, fn);
      } catch (error) {
        if (!(error instanceof HoldfastError)) throw error;
        return describeFailure(context, featureName, error);
      }
      if (runCount === 1) return successFinding(`${featureName} skips duplicates`);
      return problemFinding(
        "error",
        `${featureName} ran the function ${runCount} times for two identical calls, instead of once`,
        `Do not rely on ${featureName} with this database. Use Redis 6.2 or newer, or Valkey.`,
      );
    },
  };
}

/**
 * Returns a store that moves every key under a prefix of its own, inside the namespace. Running a job writes to the
 * namespace's shared job list, and `doctor` later deletes every key it used. Without the prefix, that would delete the
 * application's job list.
 */
async function createPrefixedStore({ namespace, name, newStore }: CheckContext): Promise<Store> {
  const store = await newStore();
  const prefixKey = (key: string) => `${namespace}:${name("runs")}:${key}`;
  return {
    ...store,
    run: (script, keys, args, options) => store.run(script, keys.map(prefixKey), args, options),
  };
}

function describeFailure({ database }: CheckContext, featureName: string, error: HoldfastError): Finding {
  if (error.code !== "unauthorized")
    return { status: "unknown", severity: "error", found: database.redact(error.message) };
  return {
    status: "not-allowed",
    severity: "warning",
    found: `${featureName} was not checked because the token or user lacks a permission`,
    cure: `To use ${featureName}, grant the permissions listed in docs/reference/settings.md.`,
  };
}

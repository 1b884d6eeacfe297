/** A generated reference page. */
export interface Topic {
  /** The filename in `docs/reference/api`, without the extension. */
  readonly file: string;
  readonly title: string;
  /** Paths relative to `packages/`. The longest match for an entry point's source wins. */
  readonly sources: readonly string[];
  /** The names most applications need, in display order. The rest go under "Advanced". */
  readonly featured: readonly string[];
}

/** Entry points whose exports are split across pages by declaring file. */
export const SPLIT_ENTRIES: readonly string[] = ["holdfast", "holdfast/mutex"];

/** Location of the lock service's schemas, whose fields are described in its OpenAPI document. */
export const SCHEMAS_PATH = "service/protocol/";

/** A name exported by multiple entry points is documented on the first matching page. */
export const TOPICS: readonly Topic[] = [
  {
    file: "locks",
    title: "Locks and updates",
    sources: ["sdk/core/"],
    featured: [
      ...["createLocks", "Locks.request", "Locks.update", "RequestOptions", "UpdateOptions"],
      ...["UpdateFunction", "LocksOptions", "Lease", "HoldfastError", "LockTimeoutError", "LockLostError"],
      ...["lockedResponse", "lockedIfPossible", "LockedIfPossibleOptions"],
    ],
  },
  {
    file: "once",
    title: "Run once",
    sources: ["sdk/once/", "sdk/first/"],
    featured: [
      ...["createOnce", "Once", "OnceOptions", "OnceOutcome", "OnceRun", "CreateOnceOptions"],
      ...["isFirst", "IsFirstOptions"],
    ],
  },
  {
    file: "idempotency",
    title: "Idempotent requests",
    sources: ["sdk/http/"],
    featured: ["idempotent", "IdempotentOptions", "idempotency", "IdempotencyOptions"],
  },
  {
    file: "cron",
    title: "Cron jobs",
    sources: ["sdk/cron/"],
    featured: [
      ...["cloudflareCron", "withVercelCron", "withQStash", "withEventBridge"],
      ...["CronHandlerOptions", "QStashOptions", "ScheduledRun"],
    ],
  },
  {
    file: "stores",
    title: "Stores",
    sources: ["sdk/stores/", "sdk/core/store/", "sdk/core/quorum/"],
    featured: [
      "restStore",
      "RestStoreOptions",
      "memoryStore",
      "durableObjectStore",
      "HoldfastObject",
      "upstashStore",
      "ioredisStore",
      "nodeRedisStore",
    ],
  },
  {
    file: "client",
    title: "HTTP client and React",
    sources: ["sdk/client/"],
    featured: ["createClient", "ClientOptions", "LocksProvider", "useLock", "UseLockOptions", "UseLock"],
  },
  { file: "service", title: "Lock service as a Hono app", sources: ["service/"], featured: [] },
  {
    file: "compat",
    title: "Web Locks and other libraries",
    sources: ["sdk/web-locks/", "sdk/compat/"],
    featured: [],
  },
  { file: "testing", title: "Testing utilities", sources: ["dev/"], featured: [] },
  {
    file: "extending",
    title: "Custom stores and transports",
    sources: ["sdk/core/store/index.ts", "sdk/core/commands/index.ts", SCHEMAS_PATH],
    featured: [],
  },
  {
    file: "simulation",
    title: "Histories and simulation",
    sources: ["dev/testing/history/", "dev/testing/simulation/"],
    featured: [],
  },
];

/** @throws Error if no topic has this file. */
export function topicOf(source: string): Topic {
  const [longest] = TOPICS.flatMap((topic) => topic.sources.map((path) => ({ topic, path })))
    .filter(({ path }) => source.startsWith(path))
    .sort((a, b) => b.path.length - a.path.length);
  if (!longest) throw new Error(`Assign packages/${source} to a page in tools/reference/page-topics.ts.`);
  return longest.topic;
}

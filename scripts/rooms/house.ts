export interface Room {
  /**
   * Modules (rooms) or individual files in the same package that this module can import. They must appear earlier in
   * `HOUSE`, which prevents cycles. Other packages are imported by name, if listed in package.json.
   */
  readonly uses: readonly string[];
  /**
   * The module's layers, lowest first. Each is a space-separated list of folders (excluding subfolders; `.` is the
   * module root) and files layered separately from their folder. A file can import from its own entry and from lower
   * layers.
   */
  readonly floors: readonly string[];
}

/** Import rules for every folder in `packages/`, enforced by `pnpm lint`. */
export const HOUSE: Readonly<Record<string, Room>> = {
  "sdk/core": {
    uses: [],
    floors: [
      ".",
      "store",
      "commands",
      "lease quorum",
      "queue",
      "calls",
      "kinds",
      "create-locks.ts commands/deprecated.ts",
      "index.ts mutex commands/index.ts",
    ],
  },
  "sdk/compat": { uses: ["sdk/core"], floors: [".", "redlock upstash-lock", "redlock-4"] },
  "sdk/web-locks": { uses: ["sdk/core"], floors: ["."] },
  "sdk/runs": { uses: ["sdk/core"], floors: [".", "commands results", "context.ts", "attempt"] },
  "sdk/once": { uses: ["sdk/core", "sdk/runs"], floors: ["commands", "."] },
  "sdk/first": { uses: ["sdk/core", "sdk/runs", "sdk/once/missing-value.ts"], floors: ["commands", "."] },
  "sdk/http": {
    uses: ["sdk/core", "sdk/runs", "sdk/once"],
    floors: [".", "fetch node hono/follow", "index.ts express fastify hono"],
  },
  "sdk/cron": {
    uses: [
      "sdk/core",
      "sdk/runs",
      "sdk/once/index.ts",
      "sdk/once/commands/key-commands.ts",
      "sdk/once/missing-value.ts",
    ],
    floors: [
      "schedule",
      "commands",
      "status",
      "job",
      ". platforms",
      "platforms/cloudflare platforms/eventbridge platforms/qstash platforms/vercel",
      "platforms/index.ts",
    ],
  },
  "sdk/stores/memory": {
    uses: ["sdk/core", "sdk/runs", "sdk/once", "sdk/first"],
    floors: ["database", "lock", "jobs", ".", "client", "memory-store.ts", "index.ts"],
  },
  "sdk/stores/durable-object": {
    uses: ["sdk/core", "sdk/runs", "sdk/stores/memory"],
    floors: [".", "storage", "holdfast-object.ts", "index.ts"],
  },
  "sdk/stores/upstash": { uses: ["sdk/core"], floors: ["."] },
  "sdk/stores/redis": { uses: ["sdk/core"], floors: ["store", "ioredis node-redis", "."] },
  "sdk/standalone": {
    uses: ["sdk/core", "sdk/once", "sdk/first", "sdk/http", "sdk/cron", "sdk/stores/memory"],
    floors: ["."],
  },
  "sdk/client": {
    uses: ["sdk/core", "sdk/runs", "sdk/cron"],
    floors: ["transport", "page", ".", "watch cron", "index.ts react"],
  },
  "service/protocol": { uses: [], floors: [".", "routes", "index.ts"] },
  "service/dashboard": {
    uses: ["service/protocol"],
    floors: ["site/api", "site/state", "site/parts", "site/views site/docs", ". site"],
  },
  "service/server": {
    uses: ["service/protocol"],
    floors: [
      ".",
      "options",
      "instance",
      "accounts",
      "inventory",
      "history",
      "locks",
      "jobs",
      "overview",
      "alerts",
      "app variables opentelemetry",
      "index.ts",
    ],
  },
  "dev/testing/node": { uses: [], floors: ["."] },
  "dev/gateway": {
    uses: ["dev/testing/node"],
    floors: [".", "engine", "scripts", "execution", "http", "gateway.ts", "index.ts cli.ts"],
  },
  "dev/testing": {
    uses: ["dev/testing/node", "dev/gateway"],
    floors: [". history", "contract simulation history/checks history/linearizable", "history/index.ts"],
  },
  cli: {
    uses: [],
    floors: [
      "output",
      ".",
      "child doctor serve",
      "doctor/checks connect.ts",
      "commands",
      "program.ts",
      "cli.ts",
    ],
  },
};

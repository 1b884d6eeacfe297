/**
 * The house, from the ground up. Each line is a floor, and names its places below `packages/`: folders, without their
 * subfolders, and single files that stand apart from their folder.
 *
 * A file may import from its own place and from lower floors, and from nothing else. Places on one floor do not know each
 * other. `npm run check -- lint` enforces this, and refuses a folder that has no place here.
 */
export const FLOORS: readonly (readonly string[])[] = [
  // Locks.
  ["sdk/core"],
  ["sdk/core/store"],
  ["sdk/core/commands"],
  ["sdk/core/lease", "sdk/core/quorum"],
  ["sdk/core/queue"],
  ["sdk/core/calls"],
  ["sdk/core/kinds"],
  ["sdk/core/create-locks.ts", "sdk/core/commands/deprecated.ts"],
  ["sdk/core/index.ts", "sdk/core/mutex", "sdk/core/commands/index.ts"],

  // Locks in the form of other libraries and standards, and over the clients that users have.
  ["sdk/compat", "sdk/web-locks", "sdk/stores/upstash", "sdk/stores/redis/store"],
  [
    "sdk/compat/redlock",
    "sdk/compat/upstash-lock",
    "sdk/stores/redis/ioredis",
    "sdk/stores/redis/node-redis",
  ],
  ["sdk/compat/redlock-4", "sdk/stores/redis"],

  // What `once` and jobs share.
  ["sdk/runs"],
  ["sdk/runs/commands", "sdk/runs/results"],
  ["sdk/runs/context.ts"],
  ["sdk/runs/attempt"],

  // Work that runs once.
  ["sdk/once/commands"],
  ["sdk/once"],

  // Requests that run once.
  ["sdk/http"],
  ["sdk/http/fetch", "sdk/http/node", "sdk/http/hono/follow"],
  ["sdk/http/index.ts", "sdk/http/express", "sdk/http/fastify", "sdk/http/hono"],

  // Cron jobs.
  ["sdk/cron/schedule"],
  ["sdk/cron/commands"],
  ["sdk/cron/status"],
  ["sdk/cron/job"],
  ["sdk/cron", "sdk/cron/platforms"],
  ["sdk/cron/platforms/cloudflare", "sdk/cron/platforms/vercel"],
  ["sdk/cron/platforms/index.ts"],

  // The specification of all commands above.
  ["sdk/stores/memory/database"],
  ["sdk/stores/memory/lock"],
  ["sdk/stores/memory/jobs"],
  ["sdk/stores/memory"],

  // The HTTP API of the lock service, and its client.
  ["service/protocol"],
  ["service/protocol/routes"],
  ["service/protocol/index.ts"],
  ["sdk/client/transport"],
  ["sdk/client/page"],
  ["sdk/client"],
  ["sdk/client/watch", "sdk/client/cron"],
  ["sdk/client/index.ts", "sdk/client/react"],

  // The dashboard.
  ["service/dashboard/site/api"],
  ["service/dashboard/site/state"],
  ["service/dashboard/site/parts"],
  ["service/dashboard/site/views", "service/dashboard/site/docs"],
  ["service/dashboard", "service/dashboard/site"],

  // The lock service.
  ["service/server"],
  ["service/server/options"],
  ["service/server/instance"],
  ["service/server/accounts"],
  ["service/server/inventory"],
  ["service/server/history"],
  ["service/server/locks"],
  ["service/server/jobs"],
  ["service/server/overview"],
  ["service/server/alerts"],
  ["service/server/app", "service/server/variables", "service/server/opentelemetry"],
  ["service/server/index.ts"],

  // Servers for development, the gateway in front of them, and tools for tests.
  ["dev/testing/node"],
  ["dev/gateway"],
  ["dev/gateway/engine"],
  ["dev/gateway/scripts"],
  ["dev/gateway/execution"],
  ["dev/gateway/http"],
  ["dev/gateway/gateway.ts"],
  ["dev/gateway/index.ts", "dev/gateway/cli.ts"],
  ["dev/testing", "dev/testing/history"],
  [
    "dev/testing/contract",
    "dev/testing/simulation",
    "dev/testing/history/checks",
    "dev/testing/history/linearizable",
  ],
  ["dev/testing/history/index.ts"],

  // The command line.
  ["cli/output"],
  ["cli"],
  ["cli/child", "cli/doctor", "cli/serve"],
  ["cli/doctor/checks", "cli/connect.ts"],
  ["cli/commands"],
  ["cli/program.ts"],
  ["cli/cli.ts"],
];

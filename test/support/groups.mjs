// This file is JavaScript because `npm test` and `.ci/run` load it with Node 20 before anything is installed.

/**
 * @typedef {object} SlowGroup
 * @property {readonly string[]} files - A file matched by multiple groups belongs to the last one.
 * @property {readonly string[]} [but] - Files to exclude.
 * @property {"real" | "virtual"} [time] - Default: `real`.
 * @property {true} [quickToo] - Whether `quick` also runs these files, under virtual time.
 * @property {number} [maxWorkers] - How many files run concurrently. Default: 2. Raise it for tests that mostly wait.
 * @property {readonly string[]} [programs] - Required programs that npm can't install. Default: `redis-server`.
 * @property {readonly string[]} [builds] - Turbo tasks to run first.
 */

const BROWSERS = ["chromium", "firefox-esr", "webkit2gtk-driver", "xvfb"];
const WORKER = "@holdfast/worker#build";

/**
 * Slow tests, which need real servers, other processes, browsers, built packages, many seeds, or real time. Each group
 * is a Vitest project, a task (`npm test -- <name>`), and a step in `.ci/run`. All other tests belong to the `quick`
 * project (`npm test`).
 *
 * @type {Readonly<Record<string, SlowGroup>>}
 */
export const SLOW_GROUPS = {
  /** Real-time tests on a real server: every guarantee, waiting, one file per locking API, and multiprocess tests. */
  timed: {
    files: [
      "test/{promises,core/waiting}/**/*.test.ts",
      "test/core/{close,events,latch/waiting,election/campaign,fenced-writes/guard}.test.ts",
      "test/{stores/store-contract,cron/run,http/requests,web-locks/machines}.test.ts",
      "test/**/*-process.test.ts",
    ],
    // These don't depend on time, or already use a real server in `quick`.
    but: ["test/promises/p12-{nothing-sent,set-up}.test.ts", "test/core/waiting/timeout-error.test.ts"],
    quickToo: true,
    maxWorkers: 4,
  },
  /**
   * Server crashes, freezes, failovers, rejections, and data loss; clusters, replicas, and quorums; interoperability
   * with published clients; the Durable Object; and the service's routes.
   */
  servers: {
    files: [
      "packages/dev/testing/node/*.test.ts",
      "test/stores/{redis,upstash}/*.test.ts",
      "packages/dev/gateway/{conformance,engine}/*.test.ts",
      "packages/service/server/{accounts,history,locks,overview}/*.test.ts",
      "test/{chaos,core/replication}/*.test.ts",
      "test/compat/red*.test.ts",
      "test/core/quorum/*.test.ts",
      "test/core/{acl,misuse}.test.ts",
      "test/docs/chat-guide.test.ts",
      "test/stores/durable-object/**/*.test.ts",
    ],
    maxWorkers: 4,
  },
  /** Virtual-time tests: many seeds, mutants and models that validate the checkers, and mixed-version tests. */
  simulation: {
    files: [
      "packages/dev/testing/simulation/*.test.ts",
      "test/docs/fault-injection/fault-injection.test.ts",
      "test/{released,stopped-scripts}/**/*.test.ts",
      "test/stores/memory/{fake-timers,differential/long}.test.ts",
      "test/cron/schedule/{months,wall-times}.test.ts",
      "test/service/alerts/drawn/*.test.ts",
      "test/service/alerts/{alerts,blind-spots,dead-waiters,endings,full-database,hidden-holders,jobs-on-quorum,large-database,reports,repeats}.test.ts",
      "tools/{quorum-model,simulation}/**/*.test.ts",
    ],
    time: "virtual",
  },
  /** The service, dashboard, CLI, and example apps, each in its target runtime. */
  apps: {
    files: [
      "test/{browser,cli,client,platforms,service/dashboard}/**/*.test.ts",
      "test/service/*.test.ts",
      "test/cron/{over-service,platforms/platforms}.test.ts",
      "test/cron/platforms/vercel/{guarded-routes,next-throws,node-routes}.test.ts",
      "test/core/fenced-writes/durable-object.test.ts",
      "test/http/{lock-route,workerd,forms/*,unwrapped/*}.test.ts",
    ],
    programs: ["redis-server", ...BROWSERS],
    builds: ["build"],
    maxWorkers: 3,
  },
  /** Developer tooling: built packages, `npm start`, documentation snippets, and measurement tools. */
  tools: {
    files: [
      "test/{e2e,public-surface}/**/*.test.ts",
      "test/docs/{defaults,durable-object-guide,first-mistakes,reference,snippets}.test.ts",
      "tools/{bench,costs,verify}/**/*.test.ts",
      "tools/load/{http-cycles,load}.test.ts",
    ],
    programs: ["redis-server", "chromium"],
    builds: [WORKER],
  },
  /** Builds the documentation site and tests it in Chromium. */
  site: { files: ["test/site/*.test.ts"], programs: ["chromium"] },
  /** Compares the packed package with each release: names, types, flags, routes, and documentation examples. */
  compatibility: { files: ["test/compatibility/*.test.ts"], builds: [WORKER] },
  /** The built package in every runtime. */
  runtimes: { files: ["test/runtimes/*.test.ts"], programs: ["redis-server", "chromium"], builds: [WORKER] },
  /** The package as users install it, from the registry and in typical projects. */
  install: { files: ["test/install/*.test.ts"], builds: ["//#bundle"] },
};

export const GROUPS = ["quick", ...Object.keys(SLOW_GROUPS)];

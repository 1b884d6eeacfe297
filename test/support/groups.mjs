// JavaScript, since `npm test` and `.ci/run` read it with Node 20, before anything is installed.

/**
 * @typedef {object} SlowGroup
 * @property {readonly string[]} files - A file that several groups name belongs to the last of them.
 * @property {readonly string[]} [but] - Files among them that do not belong to it.
 * @property {"real" | "virtual"} [time] - Default: `real`.
 * @property {true} [quickToo] - Whether `quick` runs these files too, under virtual time.
 * @property {number} [maxWorkers] - How many files run at once. Default: 2. More for tests that mostly wait.
 * @property {readonly string[]} [programs] - What npm cannot install. Default: `redis-server`.
 * @property {readonly string[]} [builds] - The tasks of turbo that run before it.
 */

const BROWSERS = ["chromium", "firefox-esr", "webkit2gtk-driver", "xvfb"];
const WORKER = "@holdfast/worker#build";

/**
 * The groups of tests that take long: they need real servers, other processes, browsers, built packages, many seeds or
 * the time on the clock. Each is one project of Vitest, one task (`npm test -- <name>`) and one step of `.ci/run`.
 * Every other test belongs to the project `quick`, which is `npm test`.
 *
 * @type {Readonly<Record<string, SlowGroup>>}
 */
export const SLOW_GROUPS = {
  /** In real time, on a real server: every promise, waiting, a file for each way to use locks, and what starts processes. */
  timed: {
    files: [
      "test/{promises,core/waiting}/**/*.test.ts",
      "test/core/{close,events,latch/waiting,election/campaign,fenced-writes/guard}.test.ts",
      "test/{stores/store-contract,cron/run,http/requests,web-locks/machines}.test.ts",
      "test/**/*-process.test.ts",
    ],
    // Nothing in them depends on time, or they use a real server in `quick` as well.
    but: ["test/promises/p12-{nothing-sent,set-up}.test.ts", "test/core/waiting/timeout-error.test.ts"],
    quickToo: true,
    maxWorkers: 4,
  },
  /** Servers that crash, freeze, fail over, refuse and lose data; clusters, replicas and quorums; published clients beside them; the Durable Object; the service's routes. */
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
  /** Under virtual time: many seeds, the mutants and models that check the checks, and released versions beside this one. */
  simulation: {
    files: [
      "packages/dev/testing/simulation/*.test.ts",
      "test/docs/bad-day/bad-day.test.ts",
      "test/{released,stopped-scripts}/**/*.test.ts",
      "test/stores/memory/{fake-timers,judge/long}.test.ts",
      "test/cron/schedule/{months,wall-times}.test.ts",
      "test/service/alerts/drawn/*.test.ts",
      "test/service/alerts/{alerts,blind-spots,dead-waiters,endings,full-database,hidden-holders,jobs-on-quorum,large-database,reports,repeats}.test.ts",
      "tools/{quorum-model,simulation}/**/*.test.ts",
    ],
    time: "virtual",
  },
  /** What people deploy: the service, the dashboard, the command line and the example apps, each where it runs. */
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
  /** What developers use: the built packages, `npm start`, the code in the documents, and the programs that measure. */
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
  /** The manual's site, built and then used in Chromium. */
  site: { files: ["test/site/*.test.ts"], programs: ["chromium"] },
  /** The packed package against each release: names, types, flags, routes, and the examples of its pages. */
  compatibility: { files: ["test/compatibility/*.test.ts"], builds: [WORKER] },
  /** The built package in every runtime. */
  runtimes: { files: ["test/runtimes/*.test.ts"], programs: ["redis-server", "chromium"], builds: [WORKER] },
  /** The package as users install it, from the registry and in typical projects. */
  install: { files: ["test/install/*.test.ts"], builds: ["//#bundle"] },
};

export const GROUPS = ["quick", ...Object.keys(SLOW_GROUPS)];

import { fileURLToPath } from "node:url";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { ENTRIES } from "./scripts/package/entries.ts";

const BROWSERS = ["chromium", "firefox-esr", "webkit2gtk-driver", "xvfb"];
const WORKER = "@holdfast/worker#build";

/**
 * The groups of tests that take long: they need real servers, other processes, browsers, built packages, many seeds or
 * the time on the clock. Each is one project of Vitest, one task (`npm test -- <name>`) and one step of `.ci/run`.
 * Every other test belongs to the project `quick`, which is `npm test`.
 */
const SLOW_GROUPS: Readonly<Record<string, SlowGroup>> = {
  /** Locks in real time, on a real server. `quick` runs the same files under virtual time. */
  timed: {
    files: [
      "test/core/{commands,election,fenced-writes,latch,sharing,waiting}/**/*.test.ts",
      "test/{http,promises,web-locks}/**/*.test.ts",
      "test/{core,cron,lua,once,stores}/*.test.ts",
      "test/first/first.test.ts",
    ],
    // Nothing in them depends on time, they would take minutes, or they use a real server in `quick` as well.
    but: [
      "test/core/background.test.ts",
      "test/cron/long-outages.test.ts",
      "test/lua/scripts.test.ts",
      "test/promises/p12-{nothing-sent,set-up}.test.ts",
      "test/core/waiting/timeout-error.test.ts",
      "test/web-locks/set-up.test.ts",
      // It would wait for the seconds of `close()` again and again. `sigterm-process.test.ts` closes in real time.
      "test/once/close.test.ts",
    ],
    quickToo: true,
  },
  /** Servers that crash, freeze, fail over, refuse and lose data; clusters, replicas and quorums; published clients beside them; the Durable Object. */
  servers: {
    files: [
      "packages/dev/testing/node/*.test.ts",
      "test/stores/{redis,upstash}/*.test.ts",
      "packages/dev/gateway/{conformance,engine}/*.test.ts",
      "test/{chaos,core/replication}/*.test.ts",
      "test/compat/red*.test.ts",
      "test/core/quorum/*.test.ts",
      "test/core/{acl,misuse}.test.ts",
      "test/stores/durable-object/**/*.test.ts",
    ],
  },
  /** Under virtual time: many seeds, the mutants and models that check the checks, and released versions beside this one. */
  simulation: {
    files: [
      "packages/dev/testing/simulation/*.test.ts",
      "test/{released,stopped-scripts}/**/*.test.ts",
      "test/stores/memory/{fake-timers,judge/long}.test.ts",
      "test/cron/schedule/{months,wall-times}.test.ts",
      "test/service/alerts/drawn/*.test.ts",
      "test/service/alerts/{alerts,blind-spots,dead-waiters,endings,full-database,hidden-holders,jobs-on-quorum,large-database,reports,repeats}.test.ts",
      "tools/{quorum-model,simulation}/**/*.test.ts",
    ],
    time: "virtual",
    programs: [],
  },
  /** What people deploy: the service, the dashboard, the command line and the example apps, each where it runs. */
  apps: {
    files: [
      "packages/service/server/{accounts,history,locks,overview}/*.test.ts",
      "test/{browser,cli,client,platforms,service/dashboard}/**/*.test.ts",
      "test/service/*.test.ts",
      "test/cron/{over-service,platforms/platforms}.test.ts",
      "test/cron/platforms/vercel/{guarded-routes,next-throws,node-routes}.test.ts",
      "test/core/fenced-writes/durable-object.test.ts",
      "test/http/{lock-route,workerd,forms/*,unwrapped/*}.test.ts",
    ],
    programs: ["redis-server", ...BROWSERS],
    builds: ["build"],
  },
  /** What developers use: the built packages, `npm start`, the code in the documents, and the programs that measure. */
  tools: {
    files: [
      "test/{e2e,public-surface}/**/*.test.ts",
      "test/docs/{defaults,durable-object-guide,first-mistakes,reference,snippets}.test.ts",
      "tools/{bench,costs,load,verify}/**/*.test.ts",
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

interface SlowGroup {
  /** A file that several groups name belongs to the last of them. */
  readonly files: readonly string[];
  /** Files among them that do not belong to it. */
  readonly but?: readonly string[];
  /** Default: `real`. */
  readonly time?: "virtual";
  /** Whether `quick` runs these files too, under virtual time. */
  readonly quickToo?: true;
  /** What npm cannot install. Default: `redis-server`. */
  readonly programs?: readonly string[];
  /** The tasks of turbo that run before it. */
  readonly builds?: readonly string[];
}

/** The examples import the package by its name. Tests run them, like all else, with the sources. */
const alias = Object.entries(ENTRIES).map(([subpath, source]) => ({
  find: new RegExp(`^holdfast${subpath.slice(1)}$`),
  replacement: fileURLToPath(new URL(`packages/${source}`, import.meta.url)),
}));

const shared = {
  maxWorkers: 2,
  globalSetup: ["test/support/prepare-group.ts"],
  setupFiles: ["test/support/property-seed.ts", "test/support/each-try.ts"],
  // These end what hangs. Nothing fails for being slow.
  hookTimeout: 120_000,
  testTimeout: 60_000,
};

/**
 * The machines of CI are shared, so a test in real time may be stalled. `.ci/run` names what took a second try, and the
 * workflow `nightly` allows none.
 */
const SECOND_TRIES_IN_REAL_TIME = process.env.CI && !process.env.HOLDFAST_NO_SECOND_TRY ? 1 : 0;

const quick: TestProjectInlineConfiguration = {
  resolve: { alias },
  test: {
    ...shared,
    name: "quick",
    include: ["packages/**/*.test.ts", "{test,tools}/**/*.test.ts"],
    exclude: [
      "**/node_modules/**",
      // Time that leaps would not wait for a process, nor for a client that has a clock of its own turned by hand.
      "**/*-process.test.ts",
      "test/web-locks/machines.test.ts",
      ...Object.values(SLOW_GROUPS).flatMap(({ files, quickToo }) => (quickToo ? [] : files)),
    ],
    provide: { time: "virtual", programs: ["redis-server"], builds: [] },
    isolate: false,
    sequence: { groupOrder: 1 },
  },
};

const slowGroups = Object.entries(SLOW_GROUPS).map(
  (
    [name, { files, but = [], time = "real", quickToo, programs = ["redis-server"], builds = [] }],
    i,
    groups,
  ): TestProjectInlineConfiguration => ({
    resolve: { alias },
    test: {
      ...shared,
      name,
      include: [...files],
      exclude: ["**/node_modules/**", ...but, ...groups.slice(i + 1).flatMap(([, later]) => later.files)],
      provide: { time, programs, builds },
      retry: time === "real" ? SECOND_TRIES_IN_REAL_TIME : 0,
      isolate: !quickToo,
      sequence: { groupOrder: i + 2 },
    },
  }),
);

export default defineConfig({
  test: {
    projects: [quick, ...slowGroups],
    coverage: {
      include: ["packages/**/*.{ts,tsx}"],
      exclude: ["**/*.generated.ts", "**/test-*.ts"],
      reporter: ["text-summary", "html", "json"],
      reportOnFailure: true,
    },
  },
});

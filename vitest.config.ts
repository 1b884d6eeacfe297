import { readdirSync } from "node:fs";
import { join, relative } from "node:path";
import {
  configDefaults,
  mergeConfig,
  type Plugin,
  type TestProjectInlineConfiguration,
  type ViteUserConfig,
} from "vitest/config";
import { ENTRIES, PACKAGES } from "./scripts/package/entries.ts";
import { NIGHTLY_TAG } from "./test/support/all-tests.ts";
import { filePatterns } from "./test/support/group-patterns.ts";
import { GROUPS } from "./test/support/groups.mjs";
import { SlowFilesFirstSequencer } from "./test/support/slow-files-first-sequencer.ts";

const ROOT = import.meta.dirname;
const WITH_TESTS = [...readdirSync(PACKAGES).map((name) => `packages/${name}`), "test", "tools"];
const BUILT = /(?:^|[\\/])(?:dist|\.next|\.wrangler)(?:$|[\\/])|\.generated\.ts$/;

/** The examples import the package by name, so point those imports at the source. */
const alias = Object.entries(ENTRIES).map(([subpath, source]) => ({
  find: new RegExp(`^holdfast${subpath.slice(1)}$`),
  replacement: join(import.meta.dirname, `packages/${source}`),
}));

const shared = {
  globalSetup: ["test/support/prepare-group.ts"],
  setupFiles: [
    "test/support/require-fresh-build.ts",
    "test/support/fast-check-seed.ts",
    "test/support/isolate-test-attempts-hook.ts",
  ],
  tags: [NIGHTLY_TAG],
  // These timeouts only catch hangs. Tests shouldn't fail for being slow.
  hookTimeout: 120_000,
  testTimeout: 60_000,
};

/**
 * CI machines are shared, so real-time tests can stall. `.ci/run` lists the tests that needed a retry, and the
 * `nightly` workflow disables retries.
 */
const SECOND_TRIES_IN_REAL_TIME = process.env.CI && !process.env.HOLDFAST_NO_SECOND_TRY ? 1 : 0;

/** These groups' files share a process, and some of them reload or mock modules. */
const SHARED_PROCESS_GROUPS = ["quick", "timed"];

/** The clone itself may be inside a folder named `packages`. */
const ROOT_PATTERN = RegExp.escape(`${ROOT.replaceAll("\\", "/")}/`);

/**
 * Node loads and runs the source faster than Vitest's module runner does. This is only for CI, because watch mode can't
 * see those imports.
 */
const NATIVE_SOURCE = process.env.CI ? [new RegExp(`^${ROOT_PATTERN}packages/.*(?<!\\.test)\\.ts$`)] : [];

const projects = Object.entries(GROUPS).map(
  (
    [name, { time = "real", programs = ["redis-server"], builds = [], maxWorkers = 2 }],
    i,
  ): TestProjectInlineConfiguration => ({
    resolve: { alias },
    test: {
      ...shared,
      ...filePatterns(name),
      name,
      maxWorkers,
      provide: { time, programs, builds },
      retry: time === "real" ? SECOND_TRIES_IN_REAL_TIME : 0,
      isolate: !SHARED_PROCESS_GROUPS.includes(name),
      server: { deps: { external: SHARED_PROCESS_GROUPS.includes(name) ? [] : NATIVE_SOURCE } },
      setupFiles: [
        ...shared.setupFiles,
        ...(name === "quick" ? ["test/support/virtual-time/leftover-timers-hook.ts"] : []),
      ],
      sequence: { groupOrder: i + 1 },
    },
  }),
);

/** Works around Vitest not rerunning when a file is deleted, then ignoring the file even if git restores it. */
const deletedLua: Plugin = {
  name: "deleted-lua",
  configureServer({ watcher }) {
    watcher.prependListener("unlink", (path) => path.endsWith(".lua") && watcher.emit("change", path));
  },
};

/** Vitest only looks for a config in its starting directory, so each package with tests has one that calls this. */
export function configFor(folder: string): ViteUserConfig {
  const elsewhere = folder === "." ? [] : WITH_TESTS.filter((other) => other !== folder);
  return {
    root: ROOT,
    plugins: [deletedLua],
    // `prepare-group.ts` writes these files before each run, and that must not trigger another run.
    server: { watch: { ignored: (path: string) => BUILT.test(relative(ROOT, path)) } },
    test: {
      // No test imports Lua files, so watch mode and `--changed` would otherwise miss the affected tests.
      forceRerunTriggers: [...configDefaults.forceRerunTriggers, "**/*.lua"],
      sequence: { sequencer: SlowFilesFirstSequencer },
      reporters: ["./test/support/quiet-reporter.ts"],
      projects: projects.map((project) =>
        mergeConfig(project, { root: ROOT, test: { exclude: elsewhere.map((other) => `${other}/**`) } }),
      ),
      coverage: {
        include: ["packages/**/*.{ts,tsx}"],
        exclude: ["**/*.generated.ts", "**/test-*.ts", "**/*.config.ts"],
        reporter: ["text-summary", "html", "json"],
        reportOnFailure: true,
      },
    },
  };
}

export default configFor(".");

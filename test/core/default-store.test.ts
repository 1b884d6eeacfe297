import { Redis } from "@upstash/redis";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { Redlock } from "../../packages/sdk/compat/redlock/index.ts";
import { Lock } from "../../packages/sdk/compat/upstash-lock/index.ts";
import { createGuard, createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createMutexes } from "../../packages/sdk/core/mutex/index.ts";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { upstashStore } from "../../packages/sdk/stores/upstash/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

const VARIABLES = [
  "UPSTASH_REDIS_REST_URL",
  "UPSTASH_REDIS_REST_TOKEN",
  "KV_REST_API_URL",
  "KV_REST_API_TOKEN",
];

beforeEach(() => {
  for (const name of [...VARIABLES, "VERCEL", "AWS_LAMBDA_FUNCTION_NAME", "NEXT_RUNTIME"])
    vi.stubEnv(name, undefined);
  // `Redis.fromEnv()` warns of missing variables.
  vi.spyOn(console, "warn").mockImplementation(() => {});
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

function setVariables(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

onEveryEngine("the default store, configured from environment variables", (f) => {
  const upstash = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });
  const vercel = () => ({ KV_REST_API_URL: f.gateway.url, KV_REST_API_TOKEN: `${TOKEN}\r\n` });

  it.each([
    ["Upstash", upstash],
    ["Vercel", vercel],
  ])("uses the %s variables, even if they're set after createLocks() is called", async (_, variables) => {
    const [locks, name] = [createLocks(), f.name()];
    await expect(locks.tryAcquire(name)).rejects.toThrow("found no database");
    setVariables(variables());
    await locks.request(name, async () => {
      expect(await createMutexes().tryAcquire(name)).toBeNull();
      expect((await locks.list({ prefix: name })).locks).toHaveLength(1);
    });
  });

  it("ignores process.env if the env option is given", async () => {
    setVariables(upstash());
    await expect(createLocks({ env: {} }).acquire(f.name())).rejects.toThrow("found no database");
    setVariables({ UPSTASH_REDIS_REST_TOKEN: "of-another-database" });
    expect(await createLocks({ env: vercel() }).request(f.name(), () => "locked")).toBe("locked");
  });

  it("createCron() and createGuard() also read the env option", async () => {
    const env = upstash();
    expect(await createCron({ env }).history(f.name())).toEqual([]);
    expect(await createGuard({ env }).set(f.name(), "value", { fence: 1 })).toMatchObject({
      outcome: "written",
    });
  });

  it("doesn't combine UPSTASH_REDIS_REST_URL with KV_REST_API_TOKEN", async () => {
    const env = { ...vercel(), UPSTASH_REDIS_REST_URL: f.gateway.url };
    await expect(createLocks({ env }).acquire("a")).rejects.toThrow("but UPSTASH_REDIS_REST_TOKEN is not");
  });

  it("restStore() with an undefined url doesn't fall back to environment variables", async () => {
    setVariables(upstash());
    const locks = createLocks({ store: restStore({ url: undefined, token: undefined }) });
    await expect(locks.acquire("a")).rejects.toThrow("url is missing");
  });

  it("a malformed token makes the first call reject with an error that names the variable", async () => {
    const locks = createLocks({ env: { ...vercel(), KV_REST_API_TOKEN: `Bearer ${TOKEN}` } });
    await expect(locks.acquire("a")).rejects.toThrow("check KV_REST_API_TOKEN");
  });
});

describe("when the database environment variables are missing", () => {
  /** Each entry creates a client, as top-level module code would, and returns its first call. */
  const modules: Record<string, () => () => Promise<unknown>> = {
    createLocks: () => createLocks().acquire.bind(null, "a"),
    createCron: () => createCron().run.bind(null, { job: "a", occurrence: "1" }, () => {}),
    createOnce: () => createOnce().bind(null, "a", () => 1),
    createGuard: () => createGuard().set.bind(null, "a", "value", { fence: 1 }),
    upstashStore: () => createLocks({ store: upstashStore(Redis.fromEnv()) }).acquire.bind(null, "a"),
    Lock() {
      const lock = new Lock({ id: "a", redis: Redis.fromEnv() });
      return () => lock.acquire();
    },
    Redlock() {
      const redlock = new Redlock([Redis.fromEnv()]);
      return () => redlock.acquire(["a"], 1000);
    },
  };

  it.each(Object.entries(modules))(
    "%s doesn't throw during setup, and the first call rejects with the variable's name",
    async (_, load) => {
      const fetch = vi.fn();
      vi.stubGlobal("fetch", fetch);
      const firstCall = load();
      await expect(firstCall()).rejects.toMatchObject({
        code: "invalid-argument",
        message: expect.stringMatching(/UPSTASH_REDIS_REST_URL.*holdfast-gateway/),
      });
      expect(fetch).not.toHaveBeenCalled();
    },
  );

  it.each<[string, () => unknown, RegExp]>([
    ["Vercel", () => setVariables({ VERCEL: "1", AWS_LAMBDA_FUNCTION_NAME: "f" }), /Storage tab/],
    ["Lambda", () => setVariables({ AWS_LAMBDA_FUNCTION_NAME: "f" }), /function's configuration/],
    ["Next.js", () => setVariables({ NEXT_RUNTIME: "nodejs" }), /\.env\.local/],
    ["SvelteKit", () => {}, /as the env option/],
    ["Deno", () => vi.stubGlobal("Deno", {}), /--allow-env/],
    [
      "Workers",
      () =>
        vi.stubGlobal(
          "WebSocketPair",
          class {
            0 = {};
          },
        ),
      /createLocks\({ env }\).*wrangler secret put/,
    ],
  ])("the error includes setup advice for %s", async (_, enter, advice) => {
    enter();
    await expect(createLocks().acquire("a")).rejects.toThrow(advice);
  });
});

import { Redis } from "@upstash/redis";
import { afterEach, beforeEach, describe, expect, it, type MockInstance, vi } from "vitest";
import { withConnection } from "../../packages/cli/connect.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron, createOnce, storeCommands } from "../../packages/sdk/cron/index.ts";
import { cloudflareCron } from "../../packages/sdk/cron/platforms/index.ts";
import { upstashStore } from "../../packages/sdk/stores/upstash/index.ts";
import { lockService, optionsFromVariables } from "../../packages/service/server/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

let warn: MockInstance<typeof console.warn>;
beforeEach(() => {
  for (const name of Object.keys(process.env))
    if (/^HOLDFAST_(NAMESPACE|URL|API_KEY)|REDIS|KV_/.test(name)) vi.stubEnv(name, undefined);
  warn = vi.spyOn(console, "warn").mockImplementation(() => {});
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

function setVariables(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

onEveryEngine("configuration from environment variables", (f) => {
  const database = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });
  const store = () => restStore({ url: f.gateway.url, token: TOKEN });
  const isHeld = async (namespace: string, name: string) =>
    (await createLocks({ store: store(), namespace }).inspect(name)).holders.length > 0;

  it("storeCommands sees the jobs of a cron client that uses the same variables", async () => {
    const commands = storeCommands(restStore());
    setVariables({ ...database(), HOLDFAST_NAMESPACE: "shop" });
    const task = { job: f.name(), occurrence: "first" };
    await createCron().run(task, () => {});
    const { records } = await commands.look({ tasks: [task], results: false }, {});
    expect(records).toMatchObject([{ state: "succeeded" }]);
  });

  it("accepts a numeric HOLDFAST_NAMESPACE, which a Worker's vars can contain", async () => {
    const name = f.name();
    const locks = createLocks({ env: { ...database(), HOLDFAST_NAMESPACE: 2027 } });
    expect(await locks.request(name, () => isHeld("2027", name))).toBe(true);
  });

  it("uses Vercel's KV_REST_API_URL if HOLDFAST_REDIS_URL has the same host", async () => {
    const env = {
      HOLDFAST_REDIS_URL: `rediss://default:s3cret@${new URL(f.gateway.url).hostname}:6379`,
      KV_REST_API_URL: f.gateway.url,
      KV_REST_API_TOKEN: TOKEN,
    };
    const name = f.name();
    expect(await createLocks({ env }).request(name, () => isHeld("holdfast", name))).toBe(true);
  });

  it.each<[string, (url: string) => Record<string, string>]>([
    ["with the standard Upstash names", () => ({ ...database(), HOLDFAST_NAMESPACE: "shop" })],
    [
      "with the quotes that Docker leaves in their values",
      (url) => ({
        UPSTASH_REDIS_REST_URL: `"${url}"`,
        UPSTASH_REDIS_REST_TOKEN: `'${TOKEN}'`,
        HOLDFAST_NAMESPACE: '"shop"\r',
      }),
    ],
    ["with a leading byte-order mark", () => ({ "\u{feff}HOLDFAST_NAMESPACE": "shop", ...database() })],
    [
      "with Vercel's KV_REST_API names",
      (url) => ({ KV_REST_API_URL: url, KV_REST_API_TOKEN: TOKEN, HOLDFAST_NAMESPACE: "shop" }),
    ],
    [
      "with prefixed KV_REST_API names",
      (url) => ({ SHOP_KV_REST_API_URL: url, SHOP_KV_REST_API_TOKEN: TOKEN, HOLDFAST_NAMESPACE: "shop" }),
    ],
    [
      "without REST in their names",
      (url) => ({ UPSTASH_REDIS_URL: `"${url}"`, UPSTASH_REDIS_TOKEN: TOKEN, HOLDFAST_NAMESPACE: "shop" }),
    ],
    [
      "with the standard Upstash names, ignoring an invalid UPSTASH_REDIS_URL",
      () => ({
        ...database(),
        UPSTASH_REDIS_URL: "redis://default:s3cret@eu1-owl.upstash.io",
        UPSTASH_REDIS_TOKEN: "not a token",
        HOLDFAST_NAMESPACE: "shop",
      }),
    ],
    [
      "with prefixed names, ignoring an UPSTASH_REDIS_URL for another database",
      (url) => ({
        SHOP_KV_REST_API_URL: url,
        SHOP_KV_REST_API_TOKEN: TOKEN,
        UPSTASH_REDIS_URL: "http://127.0.0.1:1",
        UPSTASH_REDIS_TOKEN: "another",
        HOLDFAST_NAMESPACE: "shop",
      }),
    ],
  ])("the SDK, CLI, and service get the same settings from variables %s", async (_, variables) => {
    const [env, name] = [variables(f.gateway.url), f.name()];
    setVariables(env);
    await createLocks().request(name, async () => {
      expect(await isHeld("shop", name)).toBe(true);
      expect(await withConnection({}, ({ locks }) => locks.tryAcquire(name))).toBeNull();
    });
    expect(optionsFromVariables(env)).toMatchObject({
      redis: { url: f.gateway.url, token: TOKEN },
      namespace: "shop",
    });
    expect(warn).not.toHaveBeenCalled();
  });

  it("restStore() supplies HOLDFAST_NAMESPACE to the client, even through a store wrapper", async () => {
    const wrapped = { ...restStore({ env: { ...database(), HOLDFAST_NAMESPACE: "shop" } }) };
    const name = f.name();
    expect(await createLocks({ store: wrapped }).request(name, () => isHeld("shop", name))).toBe(true);
  });

  it("the namespace option overrides HOLDFAST_NAMESPACE", async () => {
    const locks = createLocks({ env: { ...database(), HOLDFAST_NAMESPACE: "staging" }, namespace: "shared" });
    const name = f.name();
    expect(await locks.request(name, () => isHeld("shared", name))).toBe(true);
  });

  it("clients use HOLDFAST_NAMESPACE even if they were created before the variables were set", async () => {
    const [locks, cron, once, name] = [createLocks(), createCron(), createOnce(), f.name()];
    await expect(locks.tryAcquire(name)).rejects.toThrow("found no database");
    setVariables({ ...database(), HOLDFAST_NAMESPACE: "shop" });
    const inShop = { store: store(), namespace: "shop" };

    expect(await locks.request(name, () => isHeld("shop", name))).toBe(true);
    await cron.run({ job: name, occurrence: "1" }, () => {});
    expect(await createCron(inShop).history(name)).toHaveLength(1);
    await once(name, () => "first");
    expect(await createOnce(inShop)(name, () => "second")).toMatchObject({ result: "first" });
  });

  it("a client ignores changes to HOLDFAST_NAMESPACE after it first connects", async () => {
    setVariables({ ...database(), HOLDFAST_NAMESPACE: "shop" });
    const lease = await createLocks().acquire(f.name());
    setVariables({ HOLDFAST_NAMESPACE: "other" });
    expect(await lease.release()).toBe("released");
  });

  it("staging and production Workers each run the same cron trigger if their namespaces differ", async () => {
    const ran: string[] = [];
    const scheduled = cloudflareCron<{ STAGE: string }>(f.name(), (_run, env) => void ran.push(env.STAGE));
    const trigger = { cron: "* * * * *", scheduledTime: Date.now() };
    for (const variables of [{ STAGE: "staging", HOLDFAST_NAMESPACE: "staging" }, { STAGE: "production" }])
      await scheduled(trigger, { ...database(), ...variables }, { waitUntil() {} });
    expect(ran).toEqual(["staging", "production"]);
  });

  it("outage errors include the database host in the SDK, but not in the service's responses", async () => {
    const { host } = new URL(f.gateway.url);
    const client = new Redis({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 } });
    f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    for (const one of [store(), upstashStore(client)])
      await expect(createLocks({ store: one }).inspect("a")).rejects.toThrow(host);

    const service = lockService({ redis: { url: f.gateway.url, token: TOKEN }, operatorKey: "key" });
    for (const path of ["/healthz", "/v1/locks/a"]) {
      const answer = await service.request(path, { headers: { authorization: "Bearer key" } });
      expect([answer.status, await answer.text()]).toEqual([503, expect.not.stringContaining(host)]);
    }
    f.gateway.faults.clear();
  });
});

describe("errors for misconfigured environment variables", () => {
  const rest = (url: string) => ({ UPSTASH_REDIS_REST_URL: url, UPSTASH_REDIS_REST_TOKEN: "s3cret" });
  const call = async (env: object) => createLocks({ env }).acquire("a");

  it.each<[string, object, RegExp]>([
    [
      "two prefixed variables specify different databases",
      { SHOP_KV_REST_API_URL: "https://a.example", CACHE_KV_REST_API_URL: "https://b.example" },
      /CACHE_KV_REST_API_URL and SHOP_KV_REST_API_URL each specify a database/,
    ],
    [
      "a prefixed URL has no matching token",
      { SHOP_KV_REST_API_URL: "https://a.example" },
      /SHOP_KV_REST_API_TOKEN is not/,
    ],
    [
      "the Upstash URL variable has a custom prefix",
      { PROD_UPSTASH_REDIS_REST_URL: "https://a.example" },
      /PROD_UPSTASH_REDIS_REST_URL, pass restStore/,
    ],
    [
      "only a TCP REDIS_URL is set",
      { REDIS_URL: "redis://:s3cret@a.example" },
      /REDIS_URL, pass ioredisStore/,
    ],
    [
      "HOLDFAST_REDIS_URL and KV_REST_API_URL have different hosts",
      {
        HOLDFAST_REDIS_URL: "rediss://:s3cret@a.example",
        KV_REST_API_URL: "http://127.0.0.1:1",
        KV_REST_API_TOKEN: "s3cret",
      },
      /HOLDFAST_REDIS_URL and KV_REST_API_URL point to different hosts/,
    ],
    ["REDIS_URL contains a REST URL", { REDIS_URL: "https://a.example" }, /REDIS_URL, pass restStore/],
    [
      "UPSTASH_REDIS_URL is set without its token",
      { UPSTASH_REDIS_URL: "https://a.example" },
      /UPSTASH_REDIS_URL, also set UPSTASH_REDIS_TOKEN/,
    ],
    [
      "UPSTASH_REDIS_URL contains a TCP URL",
      { UPSTASH_REDIS_URL: "rediss://:s3cret@a.example", UPSTASH_REDIS_TOKEN: "s3cret" },
      /UPSTASH_REDIS_URL, pass ioredisStore/,
    ],
    [
      "HOLDFAST_REDIS_URL and UPSTASH_REDIS_URL have different hosts",
      {
        HOLDFAST_REDIS_URL: "rediss://:s3cret@a.example",
        UPSTASH_REDIS_URL: "http://127.0.0.1:1",
        UPSTASH_REDIS_TOKEN: "s3cret",
      },
      /HOLDFAST_REDIS_URL and UPSTASH_REDIS_URL point to different hosts/,
    ],
    [
      "only the lock service's HOLDFAST_URL is set",
      { HOLDFAST_URL: "https://a.example" },
      /HOLDFAST_URL, call createClient/,
    ],
    [
      "the REST URL variable contains an Upstash TCP URL",
      rest("rediss://default:s3cret@eu1-owl.upstash.io:6379"),
      /rediss:\/\/ .* Set UPSTASH_REDIS_REST_URL to https:\/\/eu1-owl\.upstash\.io,/,
    ],
    [
      "the REST URL variable contains a non-Upstash TCP URL",
      rest("rediss://:s3cret@a.example"),
      /Set UPSTASH_REDIS_REST_URL to the database's REST URL\. .*ioredisStore.* from holdfast\/redis/,
    ],
    [
      "the namespace is invalid",
      { HOLDFAST_NAMESPACE: "feature/cart" },
      /HOLDFAST_NAMESPACE must be 1 to 64/,
    ],
  ])("name the variable without leaking secrets if %s", async (_, env, message) => {
    const error = await call(env).catch((thrown: Error) => thrown);
    expect(error).toMatchObject({ code: "invalid-argument", message: expect.stringMatching(message) });
    expect(String(error)).not.toContain("s3cret");
  });

  it("don't suggest ioredis when running in a Cloudflare Worker", async () => {
    vi.stubGlobal(
      "WebSocketPair",
      class {
        0 = {};
      },
    );
    for (const env of [rest("rediss://:s3cret@a.example"), { REDIS_URL: "redis://a.example" }])
      await expect(call(env)).rejects.toThrow(/^(?!.*ioredis).*(REST API|wrangler secret)/);
  });
});

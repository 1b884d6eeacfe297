import { Redis } from "@upstash/redis";
import { afterEach, beforeEach, describe, expect, it, type MockInstance, vi } from "vitest";
import { connected } from "../../packages/cli/connect.ts";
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

onEveryEngine("settings", (f) => {
  const database = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });
  const store = () => restStore({ url: f.gateway.url, token: TOKEN });
  const isHeld = async (namespace: string, name: string) =>
    (await createLocks({ store: store(), namespace }).inspect(name)).holders.length > 0;

  it("storeCommands sees the jobs of a client over the same variables", async () => {
    const commands = storeCommands(restStore());
    setVariables({ ...database(), HOLDFAST_NAMESPACE: "shop" });
    const task = { job: f.name(), occurrence: "first" };
    await createCron().run(task, () => {});
    const { records } = await commands.look({ tasks: [task], results: false }, {});
    expect(records).toMatchObject([{ state: "succeeded" }]);
  });

  it("a namespace may be a number, as a Worker's vars allow", async () => {
    const name = f.name();
    const locks = createLocks({ env: { ...database(), HOLDFAST_NAMESPACE: 2027 } });
    expect(await locks.request(name, () => isHeld("2027", name))).toBe(true);
  });

  it("Vercel's database is used beside a HOLDFAST_REDIS_URL with the same host", async () => {
    const env = {
      HOLDFAST_REDIS_URL: `rediss://default:s3cret@${new URL(f.gateway.url).hostname}:6379`,
      KV_REST_API_URL: f.gateway.url,
      KV_REST_API_TOKEN: TOKEN,
    };
    const name = f.name();
    expect(await createLocks({ env }).request(name, () => isHeld("holdfast", name))).toBe(true);
  });

  it.each<[string, (url: string) => Record<string, string>]>([
    ["plain", () => ({ ...database(), HOLDFAST_NAMESPACE: "shop" })],
    [
      "in the quotes that docker keeps",
      (url) => ({
        UPSTASH_REDIS_REST_URL: `"${url}"`,
        UPSTASH_REDIS_REST_TOKEN: `'${TOKEN}'`,
        HOLDFAST_NAMESPACE: '"shop"\r',
      }),
    ],
    ["after a byte-order mark", () => ({ "\u{feff}HOLDFAST_NAMESPACE": "shop", ...database() })],
    ["of Vercel", (url) => ({ KV_REST_API_URL: url, KV_REST_API_TOKEN: TOKEN, HOLDFAST_NAMESPACE: "shop" })],
    [
      "of Vercel, behind a prefix",
      (url) => ({ SHOP_KV_REST_API_URL: url, SHOP_KV_REST_API_TOKEN: TOKEN, HOLDFAST_NAMESPACE: "shop" }),
    ],
    [
      "without REST in their names",
      (url) => ({ UPSTASH_REDIS_URL: `"${url}"`, UPSTASH_REDIS_TOKEN: TOKEN, HOLDFAST_NAMESPACE: "shop" }),
    ],
    [
      "of Upstash, beside short ones that would be refused",
      () => ({
        ...database(),
        UPSTASH_REDIS_URL: "redis://default:s3cret@eu1-owl.upstash.io",
        UPSTASH_REDIS_TOKEN: "not a token",
        HOLDFAST_NAMESPACE: "shop",
      }),
    ],
    [
      "behind a prefix, beside short ones of another database",
      (url) => ({
        SHOP_KV_REST_API_URL: url,
        SHOP_KV_REST_API_TOKEN: TOKEN,
        UPSTASH_REDIS_URL: "http://127.0.0.1:1",
        UPSTASH_REDIS_TOKEN: "another",
        HOLDFAST_NAMESPACE: "shop",
      }),
    ],
  ])("the SDK, the command line and the service read the same from variables %s", async (_, variables) => {
    const [env, name] = [variables(f.gateway.url), f.name()];
    setVariables(env);
    await createLocks().request(name, async () => {
      expect(await isHeld("shop", name)).toBe(true);
      expect(await connected({}, ({ locks }) => locks.tryAcquire(name))).toBeNull();
    });
    expect(optionsFromVariables(env)).toMatchObject({
      redis: { url: f.gateway.url, token: TOKEN },
      namespace: "shop",
    });
    expect(warn).not.toHaveBeenCalled();
  });

  it("restStore() brings the namespace of its variables, also through a wrapper", async () => {
    const wrapped = { ...restStore({ env: { ...database(), HOLDFAST_NAMESPACE: "shop" } }) };
    const name = f.name();
    expect(await createLocks({ store: wrapped }).request(name, () => isHeld("shop", name))).toBe(true);
  });

  it("the option comes before the variable", async () => {
    const locks = createLocks({ env: { ...database(), HOLDFAST_NAMESPACE: "staging" }, namespace: "shared" });
    const name = f.name();
    expect(await locks.request(name, () => isHeld("shared", name))).toBe(true);
  });

  it("clients that were created before the variables were loaded use their namespace", async () => {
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

  it("a client keeps its namespace once it has found its database", async () => {
    setVariables({ ...database(), HOLDFAST_NAMESPACE: "shop" });
    const lease = await createLocks().acquire(f.name());
    setVariables({ HOLDFAST_NAMESPACE: "other" });
    expect(await lease.release()).toBe("released");
  });

  it("a staging Worker does not take the run of production", async () => {
    const ran: string[] = [];
    const scheduled = cloudflareCron<{ STAGE: string }>(f.name(), (_run, env) => void ran.push(env.STAGE));
    const trigger = { cron: "* * * * *", scheduledTime: Date.now() };
    for (const variables of [{ STAGE: "staging", HOLDFAST_NAMESPACE: "staging" }, { STAGE: "production" }])
      await scheduled(trigger, { ...database(), ...variables }, { waitUntil() {} });
    expect(ran).toEqual(["staging", "production"]);
  });

  it("an outage names the host, but the service does not tell it to its callers", async () => {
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

  it("a database that is given in code does not follow the variable", async () => {
    setVariables({ HOLDFAST_NAMESPACE: "shop" });
    const name = f.name();
    expect(await createLocks({ store: store() }).request(name, () => isHeld("holdfast", name))).toBe(true);
  });
});

it("a client with a store of its own warns once that it does not read HOLDFAST_NAMESPACE", () => {
  setVariables({ HOLDFAST_NAMESPACE: "shop" });
  const store = restStore({ url: "http://127.0.0.1:1", token: "t" });
  createOnce({ store, namespace: "holdfast" });
  expect(warn).not.toHaveBeenCalled();
  createOnce({ store });
  createOnce({ store });
  expect(warn.mock.calls).toEqual([
    [expect.stringMatching(/HOLDFAST_NAMESPACE is ignored.*namespace option/)],
  ]);
});

describe("an error names the variable, and no secret", () => {
  const rest = (url: string) => ({ UPSTASH_REDIS_REST_URL: url, UPSTASH_REDIS_REST_TOKEN: "s3cret" });
  const call = async (env: object) => createLocks({ env }).acquire("a");

  it.each<[string, object, RegExp]>([
    [
      "two databases with prefixes",
      { SHOP_KV_REST_API_URL: "https://a.example", CACHE_KV_REST_API_URL: "https://b.example" },
      /CACHE_KV_REST_API_URL and SHOP_KV_REST_API_URL each specify a database/,
    ],
    [
      "a prefix on the URL only",
      { SHOP_KV_REST_API_URL: "https://a.example" },
      /SHOP_KV_REST_API_TOKEN is not/,
    ],
    [
      "a name of the user's own",
      { PROD_UPSTASH_REDIS_REST_URL: "https://a.example" },
      /PROD_UPSTASH_REDIS_REST_URL, pass restStore/,
    ],
    ["only an address for TCP", { REDIS_URL: "redis://:s3cret@a.example" }, /REDIS_URL, pass ioredisStore/],
    [
      "Vercel's database beside another one that the command line would use",
      {
        HOLDFAST_REDIS_URL: "rediss://:s3cret@a.example",
        KV_REST_API_URL: "http://127.0.0.1:1",
        KV_REST_API_TOKEN: "s3cret",
      },
      /HOLDFAST_REDIS_URL and KV_REST_API_URL point to different hosts/,
    ],
    ["a REST address under a name for TCP", { REDIS_URL: "https://a.example" }, /REDIS_URL, pass restStore/],
    [
      "the short name without its token",
      { UPSTASH_REDIS_URL: "https://a.example" },
      /UPSTASH_REDIS_URL, also set UPSTASH_REDIS_TOKEN/,
    ],
    [
      "an address for TCP under the short name",
      { UPSTASH_REDIS_URL: "rediss://:s3cret@a.example", UPSTASH_REDIS_TOKEN: "s3cret" },
      /UPSTASH_REDIS_URL, pass ioredisStore/,
    ],
    [
      "the short names beside another database that the command line would use",
      {
        HOLDFAST_REDIS_URL: "rediss://:s3cret@a.example",
        UPSTASH_REDIS_URL: "http://127.0.0.1:1",
        UPSTASH_REDIS_TOKEN: "s3cret",
      },
      /HOLDFAST_REDIS_URL and UPSTASH_REDIS_URL point to different hosts/,
    ],
    ["only a lock service", { HOLDFAST_URL: "https://a.example" }, /HOLDFAST_URL, call createClient/],
    [
      "the TCP address of an Upstash database",
      rest("rediss://default:s3cret@eu1-owl.upstash.io:6379"),
      /rediss:\/\/ .* Set UPSTASH_REDIS_REST_URL to https:\/\/eu1-owl\.upstash\.io,/,
    ],
    [
      "the TCP address of another one",
      rest("rediss://:s3cret@a.example"),
      /Set UPSTASH_REDIS_REST_URL to the database's REST URL\. .*ioredisStore.* from holdfast\/redis/,
    ],
    ["an invalid namespace", { HOLDFAST_NAMESPACE: "feature/cart" }, /HOLDFAST_NAMESPACE must be 1 to 64/],
  ])("%s", async (_, env, message) => {
    const error = await call(env).catch((thrown: Error) => thrown);
    expect(error).toMatchObject({ code: "invalid-argument", message: expect.stringMatching(message) });
    expect(String(error)).not.toContain("s3cret");
  });

  it("a Worker is not sent to a TCP client", async () => {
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

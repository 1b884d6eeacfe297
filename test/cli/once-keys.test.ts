import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotent } from "../../packages/sdk/http/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { KEY, REDIS_TOKEN, type RunningService, startService } from "../client/start-lock-service.ts";
import { byAuthorization } from "../support/authorization-scope.ts";
import { setupCli, WAIT_OPTIONS } from "./cli.ts";

// Tests `inspect` and `break` on `once` keys and idempotent requests, directly and through the lock service.

let service: RunningService;
beforeAll(async () => {
  service = await startService();
});
afterAll(() => service[Symbol.asyncDispose]());

const cli = setupCli();
const store = () => restStore({ url: service.gateway.url, token: REDIS_TOKEN });
const once = () => createOnce({ store: store() });
const FORGET = ["break", "--reason", "run it again", "--yes", "--forget"];

const onDatabase = () => ({
  UPSTASH_REDIS_REST_URL: service.gateway.url,
  UPSTASH_REDIS_REST_TOKEN: REDIS_TOKEN,
});
const throughService = (key = KEY) => ({ HOLDFAST_URL: service.url, HOLDFAST_API_KEY: key });

describe.each([
  ["directly on the database", onDatabase],
  ["through the lock service", throughService],
])("CLI commands for once() keys and idempotent requests, %s", (_, env) => {
  function run(args: readonly string[], input = "") {
    const { child, ended } = cli.start(args, { env: env() });
    child.stdin?.end(input);
    return ended;
  }
  const json = async (args: readonly string[], input?: string) =>
    JSON.parse((await run([...args, "--json"], input)).out);

  it("inspect shows when a key ran and when it expires, and shows the result only with --result", async () => {
    const key = service.name();
    await expect(once()(key, () => Promise.reject(new Error("declined")))).rejects.toThrow();
    expect((await json(["inspect", key])).once).toMatchObject([
      { key, state: "failed", attempts: 1, error: "Error: declined" },
    ]);

    await once()(key, () => "card 4242", { keepForMs: 3_600_000 });
    const [shown] = (await json(["inspect", `once:${key}`])).once;
    expect(shown).toMatchObject({ key, state: "remembered", attempts: 2, error: null });
    expect(shown).not.toHaveProperty("result");
    expect(Math.round((Date.parse(shown.keptUntil) - Date.parse(shown.endedAt)) / 60_000)).toBe(60);
    const { out } = await run(["inspect", key]);
    expect(out).toMatch(/STATE +remembered/);
    expect(out).toContain(shown.startedAt);
    expect(out).not.toContain("card 4242");
    expect((await run(["inspect", key, "--result"])).out).toContain('"card 4242"');
  });

  it("inspect does not show a key with a stored result as free, and prints a response body as text", async () => {
    const key = service.name();
    await once()(key, () => Response.json({ error: "no such order" }, { status: 404 }), {
      remember: () => true,
    });
    const { out } = await run(["inspect", key, "--result"]);
    expect(out).not.toMatch(/\bfree\b/);
    expect(out).toMatch(/^BODY +\{"error":"no such order"\}$/m);
  });

  it("inspect --request shows that a retry will get 409 if the handler threw", async () => {
    const key = service.name();
    const handler = idempotent((_request: Request) => Promise.reject(new Error("no card reader")), {
      store: store(),
      scope: byAuthorization,
    });
    const headers = { authorization: "ann", "idempotency-key": key };
    await expect(handler(new Request("https://shop.test/", { method: "POST", headers }))).rejects.toThrow();
    expect((await run(["inspect", "--request", key], "ann")).out).toMatch(/STATE +interrupted.*409/);
    const { out } = await run(["inspect", "--request", key, "--json"], "ann");
    expect(out).toMatch(/"state": ?"remembered"/);
  });

  it("break deletes a key's stored result only with --forget", async () => {
    const key = service.name();
    await once()(key, () => 1);
    expect(await run(["break", `once:${key}`, "--reason", "stuck", "--yes"])).toMatchObject({
      code: 0,
      out: `"once:${key}" was not held.\n`,
      err: expect.stringContaining("--forget"),
    });
    expect(await once()(key, () => 2)).toEqual({ outcome: "remembered", result: 1 });
    expect(await json([...FORGET, key])).toEqual({ key, state: "forgotten" });
    expect(await json([...FORGET, key])).toEqual({ key, state: "free" });
    expect(await once()(key, () => 3)).toMatchObject({ outcome: "ran", result: 3 });
  });

  it("break --forget exits with code 1 and keeps the key if its function is still running", async () => {
    const key = service.name();
    const { result } = await once()(key, async () => ({
      shown: (await json(["inspect", key])).once,
      refusal: await run([...FORGET, key]),
    }));
    expect(result.shown).toMatchObject([{ state: "running", endedAt: null }]);
    expect(result.refusal).toMatchObject({ code: 1, err: expect.stringContaining("is running") });
    expect(await once().peek(key)).toMatchObject({ state: "remembered" });
  });

  it("inspect and break accept a key with special characters, and escape control characters in output", async () => {
    const key = `-${service.name()}/../{%41} ü\n\u001b[2J`.padEnd(400, "x");
    await once()(key, () => "\u009b2J\u202e");
    const { out } = await run(["inspect", `once:${key}`, "--result"]);
    expect(out).toContain("\\u{9b}2J\\u{202e}");
    expect(out.replaceAll("\n", "")).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    expect((await run([...FORGET, key])).out).toMatch(/^Forgotten: .*\\u\{1b\}\[2J/);
    expect(await once().peek(key)).toEqual({ state: "free" });
  });

  it.each([
    ["a string scope value", byAuthorization, "Bearer s3cret"],
    ["a numeric scope value", () => 42, "42"],
  ])(
    "inspect finds a request by %s, and break --forget-request lets it run again",
    async (_by, scope, caller) => {
      let runs = 0;
      const handler = idempotent((_request: Request) => Response.json(++runs), {
        store: store(),
        scope,
      });
      const key = `"${service.name()}"`;
      const headers = { authorization: "Bearer s3cret", "idempotency-key": key };
      const send = async () =>
        (await handler(new Request("https://shop.test/", { method: "POST", headers }))).json();
      expect([await send(), await send()]).toEqual([1, 1]);

      const { out } = await run(["inspect", "--request", key, "--result"], `${caller}\n`);
      expect(out).toMatch(/STATE +remembered[\s\S]*"status":200/);
      expect(out).not.toContain("s3cret");
      const forget = ["break", "--reason", "refunded", "--yes", "--forget-request", key];
      expect(await json(forget, "another caller")).toEqual({ key: null, state: "free" });
      expect(await json(forget, caller)).toMatchObject({ state: "forgotten" });
      expect(await send()).toBe(2);
    },
  );
});

it("break --forget-request finds a request handled by nested idempotent() wrappers", async () => {
  let runs = 0;
  const options = () => ({ store: store(), scope: () => "ann" });
  const handler = idempotent(
    idempotent((_request: Request) => Response.json(++runs), options()),
    options(),
  );
  const key = service.name();
  const init = { method: "POST", headers: { "idempotency-key": key } };
  const send = async () => (await handler(new Request("https://shop.test/", init))).json();
  expect([await send(), await send()]).toEqual([1, 1]);
  const { child, ended } = cli.start(["break", "--reason", "refunded", "-y", "--forget-request", key], {
    env: onDatabase(),
  });
  child.stdin?.end("ann");
  expect((await ended).out).toMatch(/^Forgotten: "http:\w+:inner"/);
  expect(await send()).toBe(2);
});

it.each([
  [["inspect"], "either a name or --request"],
  [["inspect", "name", "--request", "key"], "either a name or --request"],
  [["inspect", "--request", "key"], "stdin is empty. Pipe in the value"],
  [[...FORGET, "key", "name"], "exactly one"],
  [[...FORGET, "x".repeat(401)], "1 to 400"],
  [["break", "--reason", "why", "--forget", "key"], "Pass --yes"],
])(
  "inspect and break exit with code 64 for invalid arguments before connecting (case %#)",
  async (args, message) => {
    const { child, ended } = cli.start(args);
    child.stdin?.end();
    expect(await ended).toMatchObject({ code: 64, err: expect.stringContaining(message) });
  },
);

describe("API key permissions for once() keys", () => {
  async function call(path: string, body?: object, key = KEY) {
    const headers = { authorization: `Bearer ${key}`, "content-type": "application/json" };
    const init = body ? { method: "POST", headers, body: JSON.stringify(body) } : { headers };
    return (await (await fetch(service.url + path, init)).json()) as {
      id: string;
      key: string;
      entries: object[];
    };
  }
  const newKey = (scopes: string[], prefixes: string[]) =>
    call("/v1/keys", { label: "on call", scopes, prefixes });

  it("break --forget requires locks:admin, and is recorded in the audit log with its reason", async () => {
    const key = service.name();
    await once()(key, () => 1);
    const app = await newKey(["locks:acquire", "locks:read"], [`once:${key}`]);
    expect((await cli.run(["inspect", key], { env: throughService(app.key) })).out).toContain("remembered");
    expect((await cli.run([...FORGET, key], { env: throughService(app.key) })).code).toBe(77);

    const admin = await newKey(["locks:admin"], [`once:${key}`]);
    expect((await cli.run([...FORGET, key], { env: throughService(admin.key) })).out).toContain("Forgotten");
    const colleague = await newKey(["locks:admin"], [`once:${key}`]);
    await vi.waitFor(async () => {
      expect((await call("/v1/audit", undefined, colleague.key)).entries).toMatchObject([
        { action: "once-forgotten", actor: admin.id, target: `once:${key}`, reason: "run it again" },
      ]);
    }, WAIT_OPTIONS);
  });

  it("break --forget sends an Idempotency-Key, so that a proxy's resend is audited once", async () => {
    const key = service.name();
    await once()(key, () => 1);
    const countRecords = async () =>
      ((await service.gateway.command("KEYS", "*:svc:request:*")) as string[]).length;
    const before = await countRecords();
    await cli.run([...FORGET, key], { env: throughService() });
    expect(await countRecords()).toBe(before + 1);
  });

  it("inspect shows a key's state with only locks:read, but --result exits with code 77", async () => {
    const key = service.name();
    await once()(key, () => "card 4242");
    const env = throughService((await newKey(["locks:read"], [""])).key);
    expect((await cli.run(["inspect", key], { env })).out).toContain("remembered");
    expect(await cli.run(["inspect", key, "--result"], { env })).toMatchObject({
      code: 77,
      out: "",
      err: expect.stringContaining("locks:acquire or locks:admin"),
    });
  });

  it("inspect and break cause no 403 responses if the API key cannot read once() keys", async () => {
    const statuses: unknown[] = [];
    await using watched = await startService({
      onEvent: (event) => "status" in event && statuses.push(event.status),
    });
    const headers = { authorization: `Bearer ${KEY}`, "content-type": "application/json" };
    async function run(scope: string, prefix: string, args: string[]) {
      const body = JSON.stringify({ label: "script", scopes: [scope], prefixes: [prefix] });
      const made = await fetch(`${watched.url}/v1/keys`, { method: "POST", headers, body });
      const { key } = (await made.json()) as { key: string };
      return cli.run(args, { env: { HOLDFAST_URL: watched.url, HOLDFAST_API_KEY: key } });
    }
    expect(await run("locks:read", "deploy", ["inspect", "deploy", "--json"])).toMatchObject({
      code: 0,
      err: "",
    });
    expect(await run("locks:admin", "", ["break", "deploy", "--reason", "stuck", "-y"])).toMatchObject({
      code: 0,
      err: "",
    });
    expect(statuses).toContain(200);
    expect(statuses).not.toContain(403);
  });
});

import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { writePageModules } from "./write-snippet-modules.ts";

// Runs the guides' modules verbatim under virtual time. worker-recipes.test.ts covers the Workers modules.

const GUIDES = [
  "token-refresh",
  "queue-consumer",
  "without-the-lock",
  "leader",
  "sharing",
  "limit-concurrency",
  "update",
];
const { path } = writePageModules(GUIDES.map((guide) => `docs/guides/${guide}.md`));
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const LAMBDA_EXAMPLE = join(import.meta.dirname, "../../examples/aws-lambda/src/handler.ts");
const HOUR_MS = 3_600_000;

onEveryEngine("the guides' code samples", (f) => {
  let loads = 0;
  const load = (recipe: string) => loadFile(path(recipe));
  /** Loads a module as a separate process would, with database credentials in the environment. */
  function loadFile(file: string) {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    onTestFinished(() => void vi.unstubAllEnvs());
    return import(`${file}?process=${++loads}`);
  }

  /** Drops all requests until the returned function is called. */
  function startOutage(): () => void {
    f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    onTestFinished(() => f.gateway.faults.clear());
    return () => f.gateway.faults.clear();
  }

  it("an access token is fetched once for all callers and refreshed a minute before it expires", async () => {
    const processes = [await load("token.ts"), await load("token.ts")];
    let fetched = 0;
    const refresh = () => sleep(500).then(() => ({ access_token: `token-${++fetched}`, expires_in: 3600 }));
    const ask = () =>
      Promise.all([...processes, ...processes].map(({ accessToken }) => accessToken(refresh)));
    expect(await ask()).toEqual(Array(4).fill("token-1"));
    await sleep(HOUR_MS - 90_000);
    expect(await ask()).toEqual(Array(4).fill("token-1"));
    await sleep(60_000);
    expect(await ask()).toEqual(Array(4).fill("token-2"));
  });

  it("a revoked access token is refreshed only once, even if callers get their 401s at different times", async () => {
    const processes = [await load("token.ts"), await load("token.ts")];
    await f.gateway.command("DEL", "holdfast:{once:token:crm}:task");
    let [fetched, refused] = [0, 0];
    const refresh = async () => ({ access_token: `token-${++fetched}`, expires_in: 3600 });
    const toDatabase = fetch;
    vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
      if (url !== "https://crm.test") return toDatabase(url, init);
      if (new Headers(init.headers).get("authorization") !== "Bearer token-1") return new Response("ok");
      await sleep(++refused * 1000);
      return new Response(null, { status: 401 });
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    const calls = [0, 1, 0, 1, 0, 1].map((i) => processes[i].callApi("https://crm.test", refresh));
    expect((await Promise.all(calls)).map(({ status }) => status)).toEqual(Array(6).fill(200));
    expect({ refused, fetched }).toEqual({ refused: 6, fetched: 2 });
  });

  it("a server that shuts down during a token refresh still saves the access and refresh tokens", async () => {
    const [{ once, accessToken }, successor] = [await load("token.ts"), await load("token.ts")];
    await f.gateway.command("DEL", "holdfast:{once:token:crm}:task");
    const [{ locks }, key] = [f.client(), f.name()];
    const refresh = vi.fn(async () => {
      await sleep(2000);
      await locks.update(key, () => "new refresh token");
      return { access_token: "new access token", expires_in: 3600 };
    });
    const refreshing = accessToken(refresh);
    await vi.waitFor(() => expect(refresh).toHaveBeenCalled());
    for (const client of [once, locks]) await client.close();
    expect(await f.gateway.command("GET", key)).toBe("new refresh token");
    expect([await successor.accessToken(refresh), await refreshing]).toEqual(
      Array(2).fill("new access token"),
    );
    expect(refresh).toHaveBeenCalledOnce();
  });

  it("a server that shuts down during a slow refresh saves the rotated token, so the next server doesn't refresh", async () => {
    const [stopping, successor] = [await load("rotating-token.ts"), await load("rotating-token.ts")];
    await f.gateway.command("DEL", "holdfast:{once:token:crm:ann}:task");
    await f.gateway.command("SET", "crm:refresh-token:ann", "1");
    const exchange = vi.fn(async (token: string) => {
      await sleep(token === "1" ? 8000 : 0);
      return { access_token: `access ${token}`, refresh_token: String(Number(token) + 1), expires_in: 3600 };
    });
    const refreshing = stopping.accessToken("ann", exchange).catch(() => {});
    await vi.waitFor(() => expect(exchange).toHaveBeenCalled());
    const next = successor.accessToken("ann", exchange);
    await stopping.stop();
    expect(await f.gateway.command("GET", "crm:refresh-token:ann")).toBe("2");
    expect([await refreshing, await next, exchange.mock.calls.flat()]).toEqual([
      "access 1",
      "access 1",
      ["1"],
    ]);
  });

  it("a rotated refresh token is used for the next refresh even if the database failed to save it", async () => {
    const { accessToken } = await load("rotating-token.ts");
    await f.gateway.command("DEL", "holdfast:{once:token:crm:ann}:task");
    await f.gateway.command("SET", "crm:refresh-token:ann", "1");
    const exchange = async (token: string) => ({
      access_token: "access",
      refresh_token: String(Number(token) + 1),
      expires_in: 3600,
    });
    const refused = accessToken("ann", (token: string) => {
      const error = "ERR max requests limit exceeded";
      f.gateway.faults.inject({ action: "status", status: 400, error, times: Number.POSITIVE_INFINITY });
      return exchange(token);
    });
    await expect(refused).rejects.toMatchObject({ code: "refused" });
    f.gateway.faults.clear();
    await sleep(60_000);
    await accessToken("ann", exchange);
    expect(await f.gateway.command("GET", "crm:refresh-token:ann")).toBe("3");
  });

  it("the existing refresh token is reused if the provider doesn't return a new one", async () => {
    const { accessToken, once } = await load("rotating-token.ts");
    await f.gateway.command("SET", "crm:refresh-token:ann", "1");
    for (const _ of [1, 2]) {
      await once.forget("token:crm:ann");
      expect(
        await accessToken("ann", async (sent: string) => ({ access_token: `for ${sent}`, expires_in: 3600 })),
      ).toBe("for 1");
    }
  });

  it.each([
    ["token.ts", 60_000],
    ["rotating-token.ts", 600_000],
    ["cookie-token.ts", 600_000],
  ])("%s refreshes again %i ms after a refresh hangs, and no sooner", async (recipe, maxHoldMs) => {
    vi.stubEnv("HOLDFAST_NAMESPACE", f.name());
    const { accessToken, refreshSession } = await load(recipe);
    await f.gateway.command("SET", "crm:refresh-token:ann", "1");
    // Hashing takes real time, which virtual time doesn't wait for.
    const digest = vi.spyOn(crypto.subtle, "digest").mockResolvedValue(new ArrayBuffer(32));
    onTestFinished(() => digest.mockRestore());
    const refresh =
      recipe === "token.ts" ? accessToken : (accessToken ?? refreshSession).bind(undefined, "ann");
    refresh(() => new Promise(() => {})).catch(() => {});
    const exchange = vi.fn(async () => ({ access_token: "access", expires_in: 3600 }));
    await sleep(maxHoldMs - 15_000);
    await expect(refresh(exchange)).rejects.toMatchObject({ code: "timeout" });
    await sleep(5000);
    await refresh(exchange);
    expect(exchange).toHaveBeenCalledOnce();
  });

  it("each device's session is refreshed separately, and a request with the old cookie gets the new cookie", async () => {
    const processes = [await load("cookie-token.ts"), await load("cookie-token.ts")];
    // Hashing takes real time, which virtual time doesn't wait for.
    const digest = vi.spyOn(crypto.subtle, "digest");
    digest.mockImplementation(
      async (_, data) => Uint8Array.from(hash("sha256", data as Uint8Array, "buffer")).buffer,
    );
    onTestFinished(() => digest.mockRestore());
    const [laptop, phone] = [f.name(), f.name()];
    const valid = new Set([laptop, phone]);
    async function exchange(token: string) {
      await sleep(500);
      if (!valid.delete(token)) throw new Error("invalid_grant");
      return `${token}+`;
    }
    const visit = (cookie?: string) =>
      Promise.all(processes.map(({ refreshSession }) => refreshSession(cookie, exchange)));
    expect(await Promise.all([visit(laptop), visit(phone)])).toEqual([
      [`${laptop}+`, `${laptop}+`],
      [`${phone}+`, `${phone}+`],
    ]);
    await sleep(10_000);
    expect(await visit(phone)).toEqual([`${phone}+`, `${phone}+`]);
    expect(await f.gateway.command("KEYS", `*${phone}*`)).toEqual([]);
    await sleep(30_000);
    await expect(visit(phone)).rejects.toThrow("invalid_grant");
    await expect(visit(undefined)).rejects.toThrow("no session");
  });

  describe("a slot reserved during checkout", () => {
    it("is granted once for five concurrent calls by one user, and blocks other users until released", async () => {
      const [one, other] = [await load("slots.ts"), await load("slots.ts")];
      const [slot, second, ann, bob] = [f.name(), f.name(), f.name(), f.name()];
      const answers = await Promise.all([one, other, one, other, one].map(({ hold }) => hold(slot, ann)));
      expect(answers.sort()).toEqual([...Array(4).fill("already-yours"), "granted"]);
      expect([await one.hold(second, ann), await other.hold(slot, bob)]).toEqual(["granted", "taken"]);
      await other.freeAll(bob);
      expect(await other.hold(slot, bob)).toBe("taken");
      await other.free(second, ann);
      expect([await one.hold(slot, bob), await one.hold(second, ann)]).toEqual(["taken", "granted"]);
      await other.freeAll(ann);
      await expect(one.hold(slot, undefined)).rejects.toThrow("needs a slot and a user");
      expect([await one.hold(slot, bob), await one.hold(second, bob)]).toEqual(["granted", "granted"]);
    });

    it("expires even if its user asks again, and that user can't release the next holder's reservation", async () => {
      const [{ hold, freeAll }, slot, ann, bob] = [await load("slots.ts"), f.name(), f.name(), f.name()];
      await hold(slot, ann);
      await sleep(9 * 60_000);
      expect(await hold(slot, ann)).toBe("already-yours");
      await sleep(2 * 60_000);
      expect(await hold(slot, bob)).toBe("granted");
      await freeAll(ann);
      expect(await hold(slot, ann)).toBe("taken");
    });
  });

  it("the queue consumer retries for over 30 minutes during an outage and has a dead letter queue", async () => {
    vi.doMock("cloudflare:workers", () => ({ env: process.env, waitUntil() {} }));
    const logged = vi.spyOn(console, "error").mockImplementation(() => {});
    onTestFinished(() => {
      vi.doUnmock("cloudflare:workers");
      logged.mockRestore();
    });
    const [settings] = JSON.parse(`{${readFileSync(path("queues.jsonc"))}}`).queues.consumers;
    const message = { body: { id: "1", url: "https://mail.test" }, retry: vi.fn() };
    startOutage();
    await (await load("consumer.ts")).default.queue({ queue: "mail", messages: [message] });
    expect(settings.max_retries * message.retry.mock.lastCall?.[0].delaySeconds).toBeGreaterThan(30 * 60);
    expect(settings).toHaveProperty("dead_letter_queue");
  });

  it("the AWS Lambda example responds before its timeout if an outage begins while it's running", async () => {
    const toDatabase = fetch;
    vi.stubEnv("PAYMENTS_URL", "https://payments.test");
    vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
      if (!url.startsWith("https://payments.test")) return toDatabase(url, init);
      if (init.method === "POST") startOutage();
      return Response.json({ paid: false });
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    const { handler } = await loadFile(LAMBDA_EXAMPLE);
    const answer = handler({ pathParameters: { id: f.name() } }, { getRemainingTimeInMillis: () => 6000 });
    expect(await Promise.race([answer, sleep(6000)])).toMatchObject({ statusCode: 200 });
  });

  it("a cached page is rendered once for concurrent callers, but once per caller during an outage", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const processes = [await load("cached-page.ts"), await load("cached-page.ts")];
    const render = vi.fn(() => sleep(500).then(() => "<html>"));
    const getAll = (pages = new Map<string, string>(), key = f.name()) => {
      const cache = {
        get: async () => pages.get(key),
        set: async (_: string, html: string) => pages.set(key, html),
      };
      return Promise.all(processes.map(({ getPage }) => getPage(key, cache, render)));
    };
    expect(await getAll()).toEqual(["<html>", "<html>"]);
    expect(render).toHaveBeenCalledOnce();
    startOutage();
    expect(await getAll()).toEqual(["<html>", "<html>"]);
    expect(render).toHaveBeenCalledTimes(3);
  });

  it("leader election has one leader before a three-minute outage, none during it, and one after it", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const stop = new AbortController();
    const leading = new Set<number>();
    const work = async (signal: AbortSignal, fence: number) => {
      leading.add(fence);
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      leading.delete(fence);
    };
    const loops = [await load("leader.ts"), await load("leader.ts")].map(({ lead }) =>
      lead(work, stop.signal),
    );
    await sleep(5000);
    const before = [...leading];
    const endOutage = startOutage();
    await sleep(180_000);
    const during = [...leading];
    endOutage();
    await sleep(60_000);
    const after = [...leading];
    stop.abort();
    await Promise.all(loops);
    expect([before.length, during.length, after.length]).toEqual([1, 0, 1]);
    expect(after[0]).toBeGreaterThan(before[0] ?? Number.NaN);
  });

  it("debounce runs only the last call of each burst, even if the burst lasts longer than the debounce delay", async () => {
    const [processes, name] = [[await load("debounce.ts"), await load("debounce.ts")], f.name()];
    const ran: number[] = [];
    const calls = [0, 400, 800, 1200, 1600, 5000, 5300].map(async (atMs, i) => {
      await sleep(atMs);
      await processes[i % 3 === 0 ? 0 : 1].debounce(name, 1000, async () => void ran.push(atMs));
    });
    await Promise.all(calls);
    expect(ran).toEqual([1600, 5300]);
  });

  it("debounce runs only the last of 40 calls made within the debounce delay", async () => {
    const [{ debounce }, name] = [await load("debounce.ts"), f.name()];
    const ran: number[] = [];
    const calls = Array.from({ length: 40 }, async (_, i) => {
      await sleep(i * 100);
      await debounce(name, 10_000, async () => void ran.push(i));
    });
    await Promise.all(calls);
    expect(ran).toEqual([39]);
  });

  it("callPartner streams at most 5 response bodies at a time for 20 concurrent calls", async () => {
    const { callPartner } = await load("partner.ts");
    const [streaming, toDatabase] = [{ now: 0, most: 0 }, fetch];
    const slowBody = () =>
      new ReadableStream({
        async start(body) {
          streaming.most = Math.max(streaming.most, ++streaming.now);
          await sleep(1000);
          streaming.now--;
          body.close();
        },
      });
    vi.stubGlobal("fetch", (url: string, init: RequestInit) =>
      url === "https://partner.test" ? Promise.resolve(new Response(slowBody())) : toDatabase(url, init),
    );
    onTestFinished(() => void vi.unstubAllGlobals());
    await Promise.all(Array.from({ length: 20 }, () => callPartner("https://partner.test")));
    expect(streaming.most).toBe(5);
  });

  it("callPartner aborts a call that hangs for a minute", async () => {
    const { callPartner } = await load("partner.ts");
    const toDatabase = fetch;
    vi.stubGlobal("fetch", (url: string, init: RequestInit) => {
      if (url !== "https://partner.test") return toDatabase(url, init);
      return new Promise((_, reject) =>
        init.signal?.addEventListener("abort", () => reject(init.signal?.reason)),
      );
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    const call = Promise.race([callPartner("https://partner.test"), sleep(61_000)]);
    await expect(call).rejects.toMatchObject({ reason: "max-hold" });
  });

  it("forwardEvents releases its semaphore permit if the client disconnects before the upstream API responds", async () => {
    const { forwardEvents } = await load("partner.ts");
    const toDatabase = fetch;
    let client = new AbortController();
    vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
      if (url !== "https://partner.test") return toDatabase(url, init);
      client.abort();
      init.signal?.throwIfAborted();
      throw new Error("The disconnect didn't abort the request to the partner.");
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    // One more request than there are permits.
    for (let i = 0; i < 6; i++) {
      client = new AbortController();
      const request = new Request("https://app.test", { signal: client.signal });
      expect((await forwardEvents(request, "https://partner.test")).status).toBe(499);
    }
  });

  it("forwardEvents holds a semaphore permit until the client disconnects or the upstream request fails", async () => {
    const { forwardEvents } = await load("partner.ts");
    const [cancel, toDatabase] = [vi.fn(), fetch];
    vi.stubGlobal("fetch", async (url: string, init: RequestInit) => {
      if (url === "https://down.test") throw new TypeError("fetch failed");
      return url === "https://partner.test"
        ? new Response(new ReadableStream({ cancel }))
        : toDatabase(url, init);
    });
    onTestFinished(() => void vi.unstubAllGlobals());
    const open = async (signal: AbortSignal, url = "https://partner.test"): Promise<number> =>
      (await forwardEvents(new Request("https://app.test", { signal }), url)).status;

    for (const round of [1, 2]) {
      const clients = new AbortController();
      await expect(open(clients.signal, "https://down.test")).rejects.toThrow("fetch failed");
      const statuses: number[] = [];
      for (let i = 0; i < 6; i++) statuses.push(await open(clients.signal));
      expect(statuses).toEqual([200, 200, 200, 200, 200, 429]);
      clients.abort();
      expect(await open(clients.signal)).toBe(499);
      await sleep(1000);
      expect(cancel).toHaveBeenCalledTimes(5 * round);
    }
  });
});

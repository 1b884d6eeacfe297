import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createTimerCountingClock, type TimerCountingClock } from "../test-clock.ts";
import { restListen } from "./rest-protocol.ts";
import { type RestStoreOptions, restStore } from "./rest-store.ts";
import type { RetryInfo, RunOptions, Script } from "./store.ts";

const script: Script = { name: "test", source: "return 1", digest: "plain", keyLockingDigest: "flagged" };
const ok = (result: unknown, init?: ResponseInit) => Response.json({ result }, init);

let clock: TimerCountingClock;
beforeEach(() => {
  vi.useFakeTimers();
  clock = createTimerCountingClock();
});
afterEach(() => {
  expect(clock.pending, "timers left behind").toBe(0);
  vi.useRealTimers();
});

function storeOver(answers: (() => Response | Promise<Response>)[], options: Partial<RestStoreOptions> = {}) {
  const sent: { init: RequestInit; headers: Record<string, string>; command: string[] }[] = [];
  const retries: RetryInfo[] = [];
  const fetch: typeof globalThis.fetch = async (_, init = {}) => {
    const answer = answers[Math.min(sent.length, answers.length - 1)];
    const headers = init.headers as Record<string, string>;
    sent.push({ init, headers, command: JSON.parse(String(init.body)) });
    return (answer as () => Response)();
  };
  const store = restStore({ url: "https://store.invalid", token: "secret-token", fetch, clock, ...options });
  const run = async (runOptions: RunOptions = {}) => {
    const onRetry = (info: RetryInfo) => void retries.push(info);
    const running = store.run(script, ["key"], ["argument"], { onRetry, ...runOptions }).then(
      (value) => ({ value }),
      (error) => ({ error }),
    );
    await vi.advanceTimersByTimeAsync(120_000);
    return running;
  };
  return { run, sent, retries };
}

describe("restStore", () => {
  it("sends a command as an uncached POST with the bearer token and returns its result", async () => {
    const { run, sent } = storeOver([() => ok([1, "a", null])]);
    expect(await run()).toEqual({ value: [1, "a", null] });
    expect(sent).toMatchObject([
      {
        init: { method: "POST", redirect: "manual", cache: "no-store" },
        headers: { authorization: "Bearer secret-token" },
        command: ["EVALSHA", "flagged", "1", "key", "argument"],
      },
    ]);
  });

  it("sends the latest sync token it received, so replicas include its earlier writes", async () => {
    const { run, sent } = storeOver([() => ok(1, { headers: { "upstash-sync-token": "s1" } }), () => ok(1)]);
    await run();
    await run();
    await run();
    expect(sent.map(({ headers }) => headers["upstash-sync-token"])).toEqual(["", "s1", "s1"]);
  });

  it.each([429, 500, 503, 599])("retries after HTTP %i", async (status) => {
    const { run, sent, retries } = storeOver([() => new Response("busy", { status }), () => ok(1)]);
    expect(await run()).toEqual({ value: 1 });
    expect(retries).toMatchObject([{ attempt: 1, reason: "status" }]);
    expect(sent[1]?.command).toEqual(sent[0]?.command);
  });

  it.each([302, 400, 401, 403, 404, 405, 413])("does not retry after HTTP %i", async (status) => {
    const { run, sent } = storeOver([() => new Response("secret-argument", { status })]);
    const { error } = (await run()) as { error: Error };
    expect(error).toMatchObject({ name: "HoldfastError" });
    expect(error.message).not.toContain("secret");
    expect(sent).toHaveLength(1);
  });

  it.each([
    [201, "ERR failed"],
    [202, "ERR failed"],
    [302, "ERR failed"],
    [404, "Not Found"],
    [404, "API route not found"],
  ])("reports HTTP %i with the JSON error %j as refused", async (status, error) => {
    const { run } = storeOver([() => Response.json({ error }, { status })]);
    const message = expect.stringContaining("check that the URL is a Redis REST endpoint");
    expect(await run()).toMatchObject({ error: { code: "refused", message } });
  });

  it.each([
    [400, "read: connection reset by peer"],
    [409, "LOADING Redis is loading the dataset in memory"],
  ])("reports HTTP %i with the JSON error %j as unavailable", async (status, error) => {
    const { run } = storeOver([() => Response.json({ error }, { status })]);
    expect(await run()).toMatchObject({ error: { code: "unavailable" } });
  });

  describe.each([200, 400, 403, 429])("with HTTP %i", (status) => {
    it.each([
      "ERR This database has reached current Fixed plan limits.",
      "ERR This database has been suspended for exceeding the defined budget limit.",
      "ERR max requests limit exceeded. Limit: 500000, Usage: 500000.",
    ])("reports a quota error that includes the server's message: %s", async (error) => {
      const { run } = storeOver([() => Response.json({ error }, { status })]);
      const message = expect.stringContaining(error.replace("ERR ", ""));
      expect(await run()).toMatchObject({ error: { code: "refused", reason: "quota", message } });
    });
  });

  it.each([400, 401, 403, 413, 429])(
    "includes the server's message from an HTTP %i response, with secrets redacted",
    async (status) => {
      const line = "OOM ask support about Bearer secret-token and 'argument'";
      const { run } = storeOver([() => Response.json({ error: line }, { status })]);
      const { error } = (await run()) as { error: Error };
      expect(error.message).toContain("OOM ask support about Bearer … and …");
    },
  );

  describe.each([200, 400, 401, 403, 413, 429, 502])("with an HTTP %i response from a proxy", (status) => {
    it.each(["cannot connect to", "WRONGPASS for"])(
      "omits the password of a Redis URL that follows '%s' in the error",
      async (words) => {
        const error = `${words} redis://default:hunter2pw@db.internal:6379`;
        const { run } = storeOver([() => Response.json({ error }, { status })]);
        expect(await run()).toMatchObject({ error: { message: expect.not.stringContaining("hunter2pw") } });
      },
    );
  });

  describe.each([400, 401, 403, 413, 429])("with a WRONGPASS error in an HTTP %i response", (status) => {
    it.each([
      "redis://db:6379?password=hunter",
      "default:hunter@db",
      "host=db auth=hunter",
      "password hunter",
      '"a hunter b"',
    ])("redacts the credentials in %s from the error message", async (value) => {
      const { run } = storeOver([
        () => Response.json({ error: `WRONGPASS cannot use ${value}` }, { status }),
      ]);
      const { error } = (await run()) as { error: Error };
      expect(error.message).toContain("WRONGPASS cannot use …");
      expect(error.message).not.toContain("hunter");
    });
  });

  it.each([200, 400, 403, 429])(
    "retries a temporary rate limit error with HTTP %i after Retry-After, then rejects with unavailable",
    async (status) => {
      const error = "Your database has been temporarily rate-limited";
      const { run, retries } = storeOver([
        () => Response.json({ error }, { status, headers: { "retry-after": "1" } }),
      ]);
      expect(await run()).toMatchObject({
        error: { code: "unavailable", message: expect.stringContaining(error) },
      });
      expect(retries[0]).toMatchObject({ delayMs: 1000 });
    },
  );

  it("respects Retry-After in seconds and as a date", async () => {
    const later = new Date(Date.now() + 3000).toUTCString();
    const { run, retries } = storeOver([
      () => new Response("", { status: 429, headers: { "retry-after": "2" } }),
      () => new Response("", { status: 503, headers: { "retry-after": later } }),
      () => new Response("", { status: 503, headers: { "retry-after": "soon" } }),
      () => ok(1),
    ]);
    await run();
    const [seconds, date, neither] = retries.map(({ delayMs }) => delayMs);
    expect(seconds).toBe(2000);
    expect(date).toBeGreaterThan(0);
    expect(date).toBeLessThanOrEqual(1000);
    expect(neither).toBeLessThanOrEqual(200);
  });

  it("shares one time limit between EVALSHA and EVAL", async () => {
    const slowly = (answer: () => Response) => () =>
      new Promise<Response>((resolve) => setTimeout(() => resolve(answer()), 700));
    const { run } = storeOver([
      slowly(() => Response.json({ error: "NOSCRIPT No matching script." }, { status: 400 })),
      slowly(() => ok(1)),
    ]);
    expect(await run({ budgetMs: 1000 })).toMatchObject({ error: { code: "unavailable" } });
  });

  it("calls the global fetch without binding `this` to another object", async () => {
    const receivers: unknown[] = [];
    vi.stubGlobal("fetch", function (this: unknown) {
      receivers.push(this);
      return Promise.resolve(ok(1));
    });
    const store = restStore({ url: "https://store.invalid", token: "token" });
    expect(await store.run(script, [], [])).toBe(1);
    vi.unstubAllGlobals();
    expect(receivers.every((receiver) => receiver === undefined || receiver === globalThis)).toBe(true);
  });

  it("rethrows non-network errors from fetch without retrying", async () => {
    const dynamic = Object.assign(new Error("Dynamic server usage"), { digest: "DYNAMIC_SERVER_USAGE" });
    const { run, sent } = storeOver([() => Promise.reject(dynamic)]);
    expect(await run()).toEqual({ error: dynamic });
    expect(sent).toHaveLength(1);
  });

  it("rejects if there's no global fetch, and works once fetch is defined", async () => {
    vi.stubGlobal("fetch", undefined);
    try {
      const { run } = storeOver([], { fetch: undefined as never });
      expect(await run()).toMatchObject({
        error: { code: "invalid-argument", message: expect.stringContaining("there is no fetch here") },
      });
      vi.stubGlobal("fetch", async () => ok(1));
      expect(await run()).toEqual({ value: 1 });
    } finally {
      vi.unstubAllGlobals();
    }
  });

  it.each([
    "http://127.0.0.1:8079",
    "http://localhost:8079",
    "http://redis-http",
    "http://10.0.0.7",
    "http://srh.internal",
  ])("accepts the unencrypted local or private URL %s", (url) => {
    expect(() => restStore({ url, token: "token" })).not.toThrow();
  });
});

it("restListen opens at most 500 streams at a time, leaving connections free for other requests", async () => {
  const fetch = vi.fn<typeof globalThis.fetch>(async () => new Response(new ReadableStream({})));
  const listen = restListen(fetch, "https://store.invalid", "token");
  const events = { ready: vi.fn(), heard: vi.fn() };
  const callers = Array.from({ length: 500 }, () => new AbortController());
  const streams = callers.map(({ signal }, i) => listen(`latch:${i}`, events, signal));
  // A stream over the limit ends immediately, so its waiter polls.
  await listen("latch:500", events, new AbortController().signal);
  expect(fetch).toHaveBeenCalledTimes(500);
  callers[0]?.abort();
  await streams[0];
  void listen("latch:501", events, new AbortController().signal);
  expect(fetch).toHaveBeenCalledTimes(501);
});

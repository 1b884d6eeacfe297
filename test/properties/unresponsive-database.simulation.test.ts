import { readFileSync } from "node:fs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createGuard, createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { cloudflareCron, withVercelCron } from "../../packages/sdk/cron/platforms/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

// Verifies the timings in each row of "Timeouts when the database is down" in docs/guarantees.md.

const page = readFileSync(new URL("../../docs/guarantees.md", import.meta.url), "utf8");
/** Identifies a row by the inline code and numbers in its first cell. */
const keyOf = (cell = "") => cell.match(/`.+?`|\d+/g)?.join(" ");
const SECONDS = new Map(
  [...page.matchAll(/^\| (.+) \| ([\d.]+) \| ([\d.]+) \|/gm)].map(([, row, silent, failing]) => [
    keyOf(row),
    { silent: Number(silent), failing: Number(failing) },
  ]),
);
/** A call can finish this much earlier than documented because retry delays are random. */
const JITTER_MS = 400;
/** The same allowance for a call that's limited only by its retry count. */
const JITTER_OF_NINE_TRIES_MS = 2800;

const OUTAGES = [
  { name: "the database never responds", column: "silent", answer: () => new Promise<never>(() => {}) },
  {
    name: "the database resets connections",
    column: "failing",
    answer: () => Promise.reject(new TypeError("fetch failed", { cause: { code: "ECONNRESET" } })),
  },
  {
    name: "the database returns 503",
    column: "failing",
    answer: async () => new Response("", { status: 503 }),
  },
] as const;

/** Creates clients with default options. After `goDown`, `answer` handles their requests for `outageMs`. */
function connect(url: string, name: string, answer: typeof fetch, outageMs = Number.POSITIVE_INFINITY) {
  let downSince: number | undefined;
  const send = vi.fn<typeof fetch>((...request) =>
    downSince === undefined || Date.now() >= downSince + outageMs ? fetch(...request) : answer(...request),
  );
  const store = restStore({ url, token: TOKEN, fetch: send });
  return {
    name,
    store,
    send,
    job: { job: name, occurrence: "today" },
    locks: createLocks({ store }),
    guard: createGuard({ store }),
    once: createOnce({ store }),
    cron: createCron({ store }),
    goDown() {
      downSince = Date.now();
      return "done";
    },
    downForMs: () => Date.now() - (downSince ?? Number.NaN),
  };
}

type Call = (client: ReturnType<typeof connect>) => Promise<unknown>;

const work = () => "done";
const fromTheStart = (...calls: Call[]): Call[] =>
  calls.map((call) => (client) => {
    client.goDown();
    return call(client);
  });
const afterTheGrant =
  (method: "extend" | "release"): Call =>
  async ({ locks, name, goDown }) => {
    const lease = await locks.acquire(name);
    goDown();
    return lease[method]();
  };

const first: Call = ({ store, name }) => isFirst(name, { forMs: 60_000, store });
const trigger =
  (options = {}): Call =>
  ({ store, name }) => {
    const controller = { cron: "0 0 * * *", scheduledTime: new Date().setUTCHours(0, 0, 0, 0) };
    return cloudflareCron(name, work, { store, ...options })(controller, {}, { waitUntil() {} });
  };

const UNAVAILABLE = { reason: { code: "unavailable" } };

/** The expected outcome and the calls for each row, keyed by its first cell. */
const ROWS: Record<string, [object, Call[]]> = {
  "`tryAcquire`": [UNAVAILABLE, fromTheStart(({ locks, name }) => locks.tryAcquire(name))],
  "`isFirst`": [UNAVAILABLE, fromTheStart(first)],
  "`acquire`, `acquireAll`, `request`, `update`, `once`, a job": [
    UNAVAILABLE,
    fromTheStart(
      ({ locks, name }) => locks.acquire(name),
      ({ locks, name }) => locks.acquireAll([name, `${name}-2`]),
      ({ locks, name }) => locks.request(name, work),
      ({ locks, name }) => locks.update(name, work),
      ({ once, name }) => once(name, work),
      ({ cron, job }) => cron.run(job, work),
      ({ cron, job }) => cron.run({ ...job, maxRequests: 21 }, work),
      ({ once, name }) => once(name, work, { maxRequests: 21 }),
    ),
  ],
  "`acquire` with a `waitMs` of 1,000": [
    UNAVAILABLE,
    fromTheStart(({ locks, name }) => locks.acquire(name, { waitMs: 1000 })),
  ],
  "`acquire` or `once` with a `waitMs` above its `ttlMs`": [
    UNAVAILABLE,
    fromTheStart(
      ({ locks, name }) => locks.acquire(name, { waitMs: 120_000 }),
      ({ once, name }) => once(name, work, { waitMs: 120_000 }),
    ),
  ],
  "a job with `attempts: 1`": [
    UNAVAILABLE,
    fromTheStart(({ cron, job }) => cron.run({ ...job, attempts: 1 }, work)),
  ],
  "`cloudflareCron`": [UNAVAILABLE, fromTheStart(trigger())],
  "`withVercelCron`": [
    { value: { status: 503 } },
    fromTheStart(({ store, name }) => {
      const headers = { authorization: "Bearer secret", "x-vercel-cron-schedule": "0 0 * * *" };
      const route = withVercelCron(name, work, { store });
      vi.stubEnv("CRON_SECRET", "secret");
      onTestFinished(() => void vi.unstubAllEnvs());
      const logged = vi.spyOn(console, "error").mockImplementation(() => {});
      onTestFinished(() => logged.mockRestore());
      return route(new Request(`https://app.test/${name}`, { headers }));
    }),
  ],
  "`inspect`, `list`, `forceRelease`, `guard.set`": [
    UNAVAILABLE,
    fromTheStart(
      ({ locks, name }) => locks.inspect(name),
      ({ locks }) => locks.list(),
      ({ locks, name }) => locks.forceRelease(name),
      ({ guard, name }) => guard.set(name, "value", { fence: 7 }),
    ),
  ],
  "`extend()`": [UNAVAILABLE, [afterTheGrant("extend")]],
  "`release()`": [UNAVAILABLE, [afterTheGrant("release")]],
  "`request`, after your function": [
    { value: "done" },
    [({ locks, name, goDown }) => locks.request(name, goDown)],
  ],
  "`once` or a job, after your function": [
    { value: { result: "done", recorded: false } },
    [({ once, name, goDown }) => once(name, goDown), ({ cron, job, goDown }) => cron.run(job, goDown)],
  ],
  "`update`, after your function": [
    { reason: { code: "unknown-outcome" } },
    [({ locks, name, goDown }) => locks.update(name, goDown)],
  ],
};

it("every row of the timeout table in docs/guarantees.md has a test case", () => {
  expect(Object.keys(ROWS).map(keyOf)).toEqual([...SECONDS.keys()]);
});

onEveryEngine("timeouts during a database outage", (fixture) => {
  describe.each(OUTAGES)("$name", ({ column, answer }) => {
    it.each(Object.entries(ROWS))(
      "%s: settles in the time stated in docs/guarantees.md",
      async (row, [outcome, calls]) => {
        const statedMs = 1000 * (SECONDS.get(keyOf(row))?.[column] ?? Number.NaN);
        const jitterMs =
          row === "`cloudflareCron`" && column === "silent" ? JITTER_OF_NINE_TRIES_MS : JITTER_MS;
        for (const call of calls) {
          const client = connect(fixture.gateway.url, fixture.name(), answer);
          expect(await Promise.allSettled([call(client)])).toMatchObject([outcome]);
          expect(client.downForMs()).toBeLessThanOrEqual(statedMs);
          expect(client.downForMs()).toBeGreaterThan(statedMs - jitterMs);
        }
      },
    );
  });

  it.each([1, 4999])(
    "acquire with waitMs: %i rejects after about 5.5 seconds if the database never responds",
    async (waitMs) => {
      const client = connect(fixture.gateway.url, fixture.name(), OUTAGES[0].answer);
      client.goDown();
      await expect(client.locks.acquire(client.name, { waitMs })).rejects.toMatchObject(UNAVAILABLE.reason);
      expect(client.downForMs()).toSatisfy((ms: number) => ms > 5500 - JITTER_MS && ms <= 5500);
    },
  );

  describe.each([
    ["isFirst", first, 4400, 8],
    ["cloudflareCron", trigger(), 9900, 25],
    ["cloudflareCron with a waitMs", trigger({ waitMs: 60_000 }), 59_900, 25],
  ])("%s when the database resets connections", (_, call, longestMs, maxRequests) => {
    it.each([1, 1500, longestMs])("succeeds soon after an outage of %i ms ends", async (outageMs) => {
      const client = connect(fixture.gateway.url, fixture.name(), OUTAGES[1].answer, outageMs);
      client.goDown();
      await call(client);
      expect(client.downForMs()).toBeLessThan(3 * outageMs + 100);
    });

    it("rejects after at most half of a Cloudflare Worker's 50 allowed requests if the outage never ends", async () => {
      const client = connect(fixture.gateway.url, fixture.name(), OUTAGES[1].answer);
      client.goDown();
      await expect(call(client)).rejects.toMatchObject(UNAVAILABLE.reason);
      await new Promise((resolve) => setTimeout(resolve, 900_000));
      expect(client.send.mock.calls.length).toBeLessThanOrEqual(maxRequests);
    });
  });
});

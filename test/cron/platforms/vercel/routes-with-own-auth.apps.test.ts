import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createCron } from "../../../../packages/sdk/cron/index.ts";
import { vercelCron, withVercelCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../../support/event-order.ts";
import { distantHour } from "../../../support/stall-tolerance.ts";

// Tests routes that do their own authentication and are also called by a second scheduler.

/** Like `openssl rand -base64` output, with characters that a query string may or may not escape. */
const CRON_SECRET = "k3+Zq/0123456789ab==";
const NIGHTLY = `0 ${distantHour()} * * *`;

function delivery(query = "", headers: Record<string, string> = {}, method = "GET"): Request {
  return new Request(`https://app.example/api/cron${query}`, {
    method,
    headers: { authorization: `Bearer ${CRON_SECRET}`, "x-vercel-cron-schedule": NIGHTLY, ...headers },
  });
}

let options: { store: ReturnType<typeof memoryStore>; env: object };
const history = () => createCron({ store: options.store }).history("job");
const states = async () => (await history()).map(({ state }) => state).reverse();

beforeEach(() => {
  options = { store: memoryStore(), env: { CRON_SECRET } };
  for (const level of ["info", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.restoreAllMocks());

describe("a handler that refuses the backup trigger", () => {
  const fromVercel = { "user-agent": "vercel-cron/1.0" };
  const isFromVercel = (request: Request) => request.headers.get("user-agent") === "vercel-cron/1.0";

  it.each([401, 403])("with %i has not done its work, so Vercel's delivery runs", async (status) => {
    const handler = vi.fn((request: Request) =>
      isFromVercel(request) ? new Response("sent") : new Response("who are you?", { status }),
    );
    const route = withVercelCron("job", handler, { ...options, backoff: { firstMs: 1 } });
    const refused = await route(delivery());
    expect([refused.status, await refused.text()]).toEqual([status, "who are you?"]);
    // A retry would be rejected too.
    expect(handler).toHaveBeenCalledOnce();
    expect(await (await route(delivery("", fromVercel))).text()).toBe("sent");
    expect(await states()).toEqual(["failed", "succeeded"]);
  });

  it("has its answer passed on by vercelCron too", async () => {
    const refusal = new Response(null, { status: 401 });
    expect(await vercelCron("job", () => refusal, options)(delivery())).toBe(refusal);
    expect(await states()).toEqual(["failed"]);
  });

  it("may set the status on the response of its framework", async () => {
    const handler = (event: { req: Request; res: { status?: number } }) => {
      event.res.status = 401;
    };
    await withVercelCron("job", handler, options)({ req: delivery(), res: {} });
    expect(await states()).toEqual(["failed"]);
  });
});

it.each([409, 429, 503])(
  "a handler that is busy, and answers %i, gets its further attempts",
  async (status) => {
    const handler = vi.fn(() => new Response("sent")).mockReturnValueOnce(new Response(null, { status }));
    const route = withVercelCron("job", handler, { ...options, attempts: 3, backoff: { firstMs: 1 } });
    expect(await (await route(delivery())).text()).toBe("sent");
    expect(await states()).toEqual(["failed", "succeeded"]);
  },
);

it("a refusal on the response of the framework leaves the only attempt to the next delivery", async () => {
  const statuses = [429, 200];
  const handler = (event: { req: Request; res: { status?: number } }) => {
    event.res.status = statuses.shift() ?? 500;
  };
  const route = withVercelCron("job", handler, { ...options, attempts: 1 });
  for (let i = 0; i < 2; i++) await route({ req: delivery(), res: {} });
  expect(await states()).toEqual(["failed", "succeeded"]);
});

it("a handler that answers 404 because it has found nothing to do has succeeded", async () => {
  await withVercelCron("job", () => new Response("no subscribers", { status: 404 }), options)(delivery());
  expect(await states()).toEqual(["succeeded"]);
});

describe.each([
  ["as it is", CRON_SECRET],
  ["escaped", encodeURIComponent(CRON_SECRET)],
])("the secret in the query, %s,", (_, key) => {
  it("does not make a backup trigger a schedule of its own", async () => {
    const handler = vi.fn(() => new Response());
    const route = withVercelCron("job", handler, options);
    for (const query of ["", `?key=${key}`]) await route(delivery(query));
    expect(handler).toHaveBeenCalledOnce();
  });

  it("is not in the name of an occurrence, which still has the rest of the query", async () => {
    const route = vercelCron("job", () => {}, options);
    await route(delivery());
    const answer = await route(delivery(`?key=${key}&full=1`));
    expect(await answer.json()).toMatchObject({
      outcome: "ran",
      occurrence: expect.stringContaining(`(/api/cron?full=1 ${NIGHTLY})`),
    });
    expect(JSON.stringify(await history())).not.toContain("0123456789");
  });
});

it("a SvelteKit route that takes GET and POST, and only parts of its event, runs once for both", async () => {
  const handler = vi.fn(({ request, url }: { request: Request; url: URL }) =>
    Response.json({ method: request.method, origin: url.origin }),
  );
  const route = withVercelCron("job", handler, options);
  const call = (request: Request) => route({ request, url: new URL(request.url) });
  expect(await (await call(delivery("", {}, "POST"))).json()).toEqual({
    method: "POST",
    origin: "https://app.example",
  });
  expect(await (await call(delivery())).json()).toMatchObject({ outcome: "skipped" });
  expect(handler).toHaveBeenCalledOnce();
});

it("a handler without parameters runs once for three deliveries at once, and each gets a 200", async () => {
  const [began, mayEnd] = [gate(), gate()];
  const handler = vi.fn(async () => {
    began.open();
    await mayEnd.opened;
    return new Response("sent");
  });
  const route = withVercelCron("job", handler, options);
  const answers = Promise.all([1, 2, 3].map(() => route(delivery())));
  await began.opened;
  mayEnd.open();
  expect((await answers).map(({ status }) => status)).toEqual([200, 200, 200]);
  expect(handler).toHaveBeenCalledOnce();
});

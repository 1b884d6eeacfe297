import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createCron } from "../../../../packages/sdk/cron/index.ts";
import { vercelCron, withVercelCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../../support/event-order.ts";
import { distantPastHour } from "../../../support/timing-tolerance.ts";

// Tests routes that do their own authentication and are also called by a second scheduler.

/** Like `openssl rand -base64` output, with characters that a query string may or may not escape. */
const CRON_SECRET = "k3+Zq/0123456789ab==";
const NIGHTLY = `0 ${distantPastHour()} * * *`;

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

describe("a cron handler whose own authentication rejects a request", () => {
  const fromVercel = { "user-agent": "vercel-cron/1.0" };
  const isFromVercel = (request: Request) => request.headers.get("user-agent") === "vercel-cron/1.0";

  it.each([401, 403])(
    "runs again for Vercel's delivery after returning %i to a backup scheduler",
    async (status) => {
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
    },
  );

  it("has its 401 response returned by vercelCron, and the run is recorded as failed", async () => {
    const refusal = new Response(null, { status: 401 });
    expect(await vercelCron("job", () => refusal, options)(delivery())).toBe(refusal);
    expect(await states()).toEqual(["failed"]);
  });

  it("is recorded as failed if it sets status 401 on the framework's response object", async () => {
    const handler = (event: { req: Request; res: { status?: number } }) => {
      event.res.status = 401;
    };
    await withVercelCron("job", handler, options)({ req: delivery(), res: {} });
    expect(await states()).toEqual(["failed"]);
  });
});

it.each([409, 429, 503])(
  "withVercelCron retries a handler that returns %i if attempts remain",
  async (status) => {
    const handler = vi.fn(() => new Response("sent")).mockReturnValueOnce(new Response(null, { status }));
    const route = withVercelCron("job", handler, { ...options, attempts: 3, backoff: { firstMs: 1 } });
    expect(await (await route(delivery())).text()).toBe("sent");
    expect(await states()).toEqual(["failed", "succeeded"]);
  },
);

it("withVercelCron counts a 429 set on the framework's response object against attempts", async () => {
  const statuses = [429, 200];
  const handler = (event: { req: Request; res: { status?: number } }) => {
    event.res.status = statuses.shift() ?? 500;
  };
  const route = withVercelCron("job", handler, { ...options, attempts: 1 });
  for (let i = 0; i < 2; i++) await route({ req: delivery(), res: {} });
  expect(await states()).toEqual(["failed", "skipped"]);
});

it("withVercelCron records a run as failed if the handler returns 404", async () => {
  await withVercelCron("job", () => new Response("no subscribers", { status: 404 }), options)(delivery());
  expect(await states()).toEqual(["failed"]);
});

describe.each([
  ["unescaped", CRON_SECRET],
  ["URL-encoded", encodeURIComponent(CRON_SECRET)],
])("CRON_SECRET in the query string (%s)", (_, key) => {
  it("is ignored when detecting duplicate deliveries", async () => {
    const handler = vi.fn(() => new Response());
    const route = withVercelCron("job", handler, options);
    for (const query of ["", `?key=${key}`]) await route(delivery(query));
    expect(handler).toHaveBeenCalledOnce();
  });

  it("is omitted from the occurrence ID and the history, while other query parameters are kept", async () => {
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

it("withVercelCron runs a SvelteKit handler once for a POST and a GET of the same occurrence", async () => {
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

it("withVercelCron runs a parameterless handler once for three concurrent deliveries, and all get 200", async () => {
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

import type { IncomingMessage, ServerResponse } from "node:http";
import express, { type ErrorRequestHandler, type RequestHandler } from "express";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { createCron, step } from "../../../../packages/sdk/cron/index.ts";
import { vercelCron, withVercelCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../../support/event-order.ts";
import { serve } from "../../../support/http-server.ts";
import { distantPastHour } from "../../../support/timing-tolerance.ts";

// Tests `(req, res)` routes, as in the Next.js Pages Router, Vercel's api folder, and Express.

const CRON_SECRET = "0123456789abcdef";
const HEADERS = {
  authorization: `Bearer ${CRON_SECRET}`,
  "x-vercel-cron-schedule": `0 ${distantPastHour()} * * *`,
};

let options: { store: ReturnType<typeof memoryStore>; env: object };
beforeEach(() => {
  options = { store: memoryStore(), env: { CRON_SECRET } };
  for (const level of ["info", "warn", "error"] as const)
    vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Serves the route. `states` waits for all requests to finish and returns the runs, oldest first. */
async function start(route: (req: IncomingMessage, res: ServerResponse) => Promise<unknown>) {
  const handled: Promise<unknown>[] = [];
  const server = await serve((req, res) => void handled.push(route(req, res)));
  onTestFinished(() => server[Symbol.asyncDispose]());
  return {
    call: (init: RequestInit = {}) => fetch(`${server.url}/api/cron`, { headers: HEADERS, ...init }),
    async states() {
      await Promise.all(handled);
      return (await createCron({ store: options.store }).history("job")).map(({ state }) => state).reverse();
    },
  };
}

it("vercelCron writes the response to res for a completed run, a skipped run, and a 401", async () => {
  const { call } = await start(vercelCron("job", () => ({ sent: 3 }), options));
  expect(await (await call()).json()).toMatchObject({ outcome: "ran", result: { sent: 3 } });
  expect(await (await call()).json()).toMatchObject({ outcome: "skipped" });
  expect((await call({ headers: {} })).status).toBe(401);
});

it("vercelCron doesn't retry an unfinished step once the job has used the response", async () => {
  const route = vercelCron(
    "job",
    async (run, _: IncomingMessage, res: ServerResponse) => {
      await step(run, "charge", () => new Error("declined")).catch(() => {});
      res.end();
    },
    { ...options, attempts: 2, backoff: { firstMs: 0 } },
  );
  const { call, states } = await start(route);
  await call();
  expect(await states()).toEqual(["failed"]);
});

it("vercelCron sends a returned Response with all its cookies", async () => {
  const headers = [
    ["set-cookie", "a=1"],
    ["set-cookie", "b=2"],
  ] as [string, string][];
  const { call } = await start(
    vercelCron("job", () => new Response("mine", { status: 202, headers }), options),
  );
  const answer = await call();
  expect([answer.status, await answer.text(), answer.headers.getSetCookie()]).toEqual([
    202,
    "mine",
    ["a=1", "b=2"],
  ]);
});

it("vercelCron keeps a 500 response that the job wrote to res and doesn't retry", async () => {
  const { call, states } = await start(
    vercelCron("job", (_run, _req, res) => res.writeHead(500).end("mine"), {
      ...options,
      backoff: { firstMs: 1 },
    }),
  );
  expect(await (await call()).text()).toBe("mine");
  expect(await states()).toEqual(["failed"]);
});

it("withVercelCron waits for a response sent after the handler returns, and records a 500 as a failure", async () => {
  const statuses = [500, 200];
  function handler(_req: IncomingMessage, res: ServerResponse): void {
    setTimeout(() => res.writeHead(statuses.shift() ?? 404).end("mine"), 20);
  }
  const { call, states } = await start(withVercelCron("job", handler, options));
  for (const status of [500, 200]) {
    const answer = await call();
    expect([answer.status, await answer.text()]).toEqual([status, "mine"]);
    await states();
  }
  expect(await (await call()).json()).toMatchObject({ outcome: "skipped" });
  expect(await states()).toEqual(["failed", "succeeded", "skipped"]);
});

it.each([
  ["succeeded", (res: ServerResponse) => res.end()],
  ["failed", (res: ServerResponse) => res.destroy()],
])(
  "withVercelCron holds the lock after the client disconnects, until the handler has %s",
  async (state, finish) => {
    const closed = Promise.withResolvers<ServerResponse>();
    const leaving = new AbortController();
    const handler = vi.fn((_req: IncomingMessage, res: ServerResponse) => {
      res.once("close", () => closed.resolve(res));
      leaving.abort();
    });
    const { call, states } = await start(withVercelCron("job", handler, { ...options, waitMs: 0 }));
    await call({ signal: leaving.signal }).catch(() => {});
    const res = await closed.promise;
    await call();
    expect(handler).toHaveBeenCalledTimes(1);
    finish(res);
    expect(await states()).toContain(state);
  },
);

it.each([408, 503])(
  "withVercelCron counts an attempt if a timeout sends %i while the handler is still running",
  async (status) => {
    const working = gate();
    const rest = gate();
    const handler = vi.fn((_req: IncomingMessage, _res: ServerResponse) => {
      working.open();
      return rest.opened;
    });
    const route = withVercelCron("job", handler, { ...options, attempts: 1 });
    const { call, states } = await start((req, res) => {
      void working.opened.then(() => res.headersSent || res.writeHead(status).end());
      return route(req, res).catch(() => {});
    });
    expect((await call()).status).toBe(status);
    rest.open();
    await states();
    await call();
    await states();
    expect(handler).toHaveBeenCalledTimes(1);
  },
);

it("withVercelCron records a failure if the handler starts a response and then calls next(error)", async () => {
  const error = new Error("no");
  function handler(_req: IncomingMessage, res: ServerResponse, next: (error: Error) => void): void {
    res.write("begun", () => next(error));
  }
  const route = withVercelCron("job", handler, options);
  const next = vi.fn();
  // In this case, Express closes the connection without ending the response.
  const { call, states } = await start((req, res) =>
    route(
      req,
      res,
      next.mockImplementation(() => req.socket.destroy()),
    ),
  );
  await expect(call().then((answer) => answer.text())).rejects.toThrow();
  expect(await states()).toEqual(["failed"]);
  expect(next.mock.calls).toEqual([[error]]);
});

/** Serves the route in Express. The error handler responds asynchronously, without an error status. */
function startInExpress(route: RequestHandler) {
  const onError: ErrorRequestHandler = (error, _req, res, next) =>
    res.headersSent ? next(error) : void setImmediate(() => res.send("sorry"));
  return start(
    (req, res) =>
      new Promise((resolve) => {
        const app = express().get("/api/cron", (...args) => resolve(route(...args)));
        app.use((_req, res) => res.send("the next route")).use(onError)(req, res);
      }),
  );
}

const PASSING_ON: Readonly<Record<string, RequestHandler>> = {
  "before responding": (_req, _res, next) => next(new Error("no")),
  "through req.next": (req) => req.next?.(new Error("no")),
  "through res.sendFile": (_req, res) => res.sendFile(`${import.meta.dirname}/no-such-file`),
  "from a callback": (_req, _res, next) => void setImmediate(() => next(new Error("no"))),
  "as a string, after starting the response": (_req, res, next) => void res.write("begun", () => next("no")),
  "as an object, after ending the response": (_req, res, next) => {
    res.end("done");
    next({ reason: "no" });
  },
};

it.each(Object.entries(PASSING_ON))(
  "withVercelCron records a failure and doesn't retry if the handler passes an error to Express %s",
  async (_, passOn) => {
    const handler = vi.fn(passOn);
    const { call, states } = await startInExpress(
      withVercelCron("job", handler, { ...options, attempts: 3 }),
    );
    await Promise.allSettled([call().then((answer) => answer.text())]);
    expect(await states()).toEqual(["failed"]);
    expect(handler).toHaveBeenCalledTimes(1);
  },
);

it("vercelCron records a failure and lets the app's error handler respond if the job calls next(error)", async () => {
  const route = vercelCron("job", (_run, ...[, , next]: Parameters<RequestHandler>) => next("no"), options);
  const { call, states } = await startInExpress(route);
  expect(await (await call()).text()).toBe("sorry");
  expect(await states()).toEqual(["failed"]);
});

it("vercelCron returns 500 and records a failure if the job returns an Error", async () => {
  const { call, states } = await start(vercelCron("job", () => new Error("no"), options));
  expect((await call()).status).toBe(500);
  expect(await states()).toEqual(["failed"]);
});

it.each([undefined, null, "route"])(
  "withVercelCron records a success and continues to the next route if the handler calls next(%s)",
  async (value) => {
    const handler: RequestHandler = (_req, _res, next) => next(value);
    const { call, states } = await startInExpress(withVercelCron("job", handler, options));
    expect(await (await call()).text()).toBe("the next route");
    expect(await states()).toEqual(["succeeded"]);
  },
);

it("withVercelCron records a failure if a Nuxt-style handler returns an Error", async () => {
  const error = new Error("no");
  const route = withVercelCron("job", (_event: { node: { req: IncomingMessage } }) => error, options);
  const { call, states } = await start(async (req, res) => {
    const event = { node: { req, res } };
    res.end(String((await route(event)) === error));
  });
  expect(await (await call()).text()).toBe("true");
  expect(await states()).toEqual(["failed"]);
});

it.each(["the client disconnects", "its time limit expires"])(
  "withVercelCron warns about a handler that returned without ending its response when %s",
  async (moment) => {
    const caller = new AbortController();
    let end = () => {};
    function handler(_req: IncomingMessage, res: ServerResponse): void {
      end = () => void res.end();
      if (moment === "the client disconnects") caller.abort();
    }
    const limit = moment === "its time limit expires" && { lockAtMostForMs: 1000 };
    const { call, states } = await start(withVercelCron("job", handler, { ...options, ...limit }));
    const answered = call({ signal: caller.signal }).catch(() => {});
    const logged = [[expect.stringMatching(/handler for job .* without ending its response/)]];
    await expect.poll(() => vi.mocked(console.warn).mock.calls, { timeout: 10_000 }).toEqual(logged);
    end();
    await answered;
    if (!limit) expect(await states()).toEqual(["succeeded"]);
  },
);

it("withVercelCron doesn't warn if the handler ends its response and returns after the connection closes", async () => {
  const { call, states } = await start(
    withVercelCron("job", (_req, res) => new Promise((resolve) => res.end().once("close", resolve)), options),
  );
  await call();
  expect(await states()).toEqual(["succeeded"]);
  expect(console.warn).not.toHaveBeenCalled();
});

it("withVercelCron uses Vercel's waitUntil to record a run that continues after the response is sent", async () => {
  const kept: Promise<unknown>[] = [];
  vi.stubGlobal(Symbol.for("@vercel/request-context"), {
    get: () => ({ waitUntil: (work: Promise<unknown>) => void kept.push(work) }),
  });
  const rest = gate();
  const { call } = await start(withVercelCron("job", (_req, res) => res.end() && rest.opened, options));
  await call();
  const recorded = Promise.all(kept).then(() => createCron({ store: options.store }).history("job"));
  setTimeout(rest.open, 20);
  expect(await recorded).toMatchObject([{ state: "succeeded" }]);
});

it("withVercelCron records a failure if an h3 v1 handler sets status 500 and returns data", async () => {
  const handler = ({ node }: { node: { req: IncomingMessage; res: ServerResponse } }) => {
    node.res.statusCode = 500;
    return "mine";
  };
  const route = withVercelCron("job", handler, options);
  const { call, states } = await start(async (req, res) => res.end(await route({ node: { req, res } })));
  expect(await (await call()).text()).toBe("mine");
  expect(await states()).toEqual(["failed"]);
});

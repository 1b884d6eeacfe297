import { gunzipSync, gzipSync } from "node:zlib";
import { type Context, Hono, type MiddlewareHandler } from "hono";
import { describe, expect, it } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn } from "./payment-app.ts";

// Tests app-wide middleware that wraps `c.json`, when the handler calls it after the client has received a 504.

const USER = { id: 7, passwordHash: "private" };
type Json = (user: Partial<typeof USER>, status?: 201) => Response;
type JsonWrapper = (c: Context, json: Json) => (...args: Parameters<Json>) => Response | Promise<Response>;

const redact: JsonWrapper = (_, json) => (user, status) => json({ id: user.id ?? 0 }, status);

const WRAPPERS: Readonly<Record<string, JsonWrapper>> = {
  "removes a field": redact,
  "removes a field asynchronously": (c, json) => async (user, status) => redact(c, json)(user, status),
  "also assigns c.res": (c, json) => (user, status) => {
    const response = json(user, status);
    c.res = response;
    return response;
  },
  "reads c.res.status": (c) => (user) => c.text(`user ${user.id}`, c.res.status < 400 ? 201 : 500),
  "sets a header and reads it back": (c, json) => (_, status) => {
    c.header("x-api-version", "2");
    return json({ id: Number(c.res.headers.get("x-api-version")) }, status);
  },
  "changes the status": (c) => (user) => c.text(`user ${user.id}`, 202),
  "sends XML": (c) => (user, status) =>
    c.body(`<id>${user.id}</id>`, status, { "content-type": "application/xml" }),
  "compresses the body": (c) => (user, status) =>
    c.body(new Uint8Array(gzipSync(JSON.stringify(user))), status, {
      "content-type": "application/json",
      "content-encoding": "gzip",
    }),
};

function wrapJson(wrapper: JsonWrapper): MiddlewareHandler {
  return (c, next) => {
    Object.defineProperty(c, "json", {
      value: wrapper(c, c.json as Json),
      configurable: true,
      writable: true,
    });
    return next();
  };
}

function respondAfterSettingStatus(c: Context): Response {
  c.status(201);
  return c.json(USER);
}

/** Decodes the body as a client would, because a replay may be stored decompressed. */
async function describeResponse(response: Response): Promise<unknown[]> {
  const bytes = Buffer.from(await response.arrayBuffer());
  const body = response.headers.get("content-encoding") === "gzip" ? gunzipSync(bytes) : bytes;
  return [response.status, response.headers.get("content-type"), String(body)];
}

onEveryEngine("Hono's idempotency() when middleware wraps c.json()", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });

  describe.each(Object.entries(WRAPPERS))("with a wrapper that %s", (_, wrapper) => {
    it.each([
      ["c.json()", (c: Context) => c.json(USER, 201)],
      ["c.status()", respondAfterSettingStatus],
    ])("replays the wrapper's late response if the status is set by %s", async (_, respond) => {
      const timedOut = gate();
      const createApp = () => new Hono().use(wrapJson(wrapper));
      const app = createApp().post(
        "/users",
        idempotency({ store: store(), timeoutMs: 50, waitMs: 10_000 }),
        lockRoute(fixture.name(), { store: store() }),
        (c) => timedOut.opened.then(() => respond(c)),
      );
      const request = { method: "POST", headers: headersForAnn() };
      expect((await app.request("/users", request)).status).toBe(504);
      timedOut.open();
      const retried = await app.request("/users", request);
      const plain = await createApp().post("/users", respond).request("/users", request);
      expect(retried.headers.has("idempotent-replayed")).toBe(true);
      expect(await describeResponse(retried)).toEqual(await describeResponse(plain));
    });
  });
});

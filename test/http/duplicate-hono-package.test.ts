import { createRequire } from "node:module";
import type { Hono } from "hono";
import { expect, it } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { lockService, type RequestEvent } from "../../packages/service/server/index.ts";
import { OPERATOR_KEY, OPERATOR_REQUEST_INIT } from "../../packages/service/server/test-service.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { byToken, headersForAnn } from "./payment-app.ts";

/** A second copy of the same Hono version. The CommonJS build has its own classes and symbols. */
const other = createRequire(import.meta.url)("hono") as { Hono: new () => Hono };
const { validator } = createRequire(import.meta.url)("hono/validator") as typeof import("hono/validator");

onEveryEngine("an app that uses a different copy of Hono than Holdfast does", (fixture) => {
  const redis = () => ({ url: fixture.gateway.url, token: TOKEN });

  it("replays responses, accepts a corrected request, and returns 400 or 422 for key errors", async () => {
    let runs = 0;
    const app = new other.Hono();
    app.post(
      "/orders",
      validator("json", (order, c) => (order === "bad" ? c.text("bad", 400) : order)),
      idempotency({ store: restStore(redis()), scope: byToken }),
      (c) => c.json({ run: ++runs }, 201),
    );
    const headers = headersForAnn();
    const send = async (order: string) => {
      const body = JSON.stringify(order);
      const response = await app.request("/orders", { method: "POST", headers, body });
      return `${response.status} ${response.headers.get("idempotent-replayed") ?? "new"}`;
    };
    expect([await send("bad"), await send("good"), await send("good"), await send("other")]).toEqual([
      "400 new",
      "201 new",
      "201 true",
      "422 new",
    ]);
    expect((await app.request("/orders", { method: "POST" })).status).toBe(400);
  });

  it("exposes the lockRoute lease as c.var.lease", async () => {
    const app = new other.Hono();
    app.post(
      "/alone",
      lockRoute("alone", { store: restStore(redis()) }, (c) => c.json(c.var.lease.name)),
    );
    expect(await (await app.request("/alone", { method: "POST" })).json()).toBe("alone");
  });

  it("sends a redirect through idempotency() if c.header is a getter, as in Hono 5", async () => {
    const app = new other.Hono().use((c, next) => {
      const { header } = c;
      Object.defineProperty(c, "header", { get: () => header });
      return next();
    });
    app.post("/orders", idempotency({ store: restStore(redis()), scope: byToken }), (c) =>
      c.redirect("/orders/1", 303),
    );
    const { status, headers } = await app.request("/orders", { method: "POST", headers: headersForAnn() });
    expect([status, headers.get("location")]).toEqual([303, "/orders/1"]);
  });

  it("can mount the lock service, whose request events include the full route pattern", async () => {
    const routes: string[] = [];
    const onEvent = (event: { type: string }) =>
      event.type === "request" && routes.push((event as RequestEvent).route);
    const app = new other.Hono();
    app.route("/locks", lockService({ redis: redis(), operatorKey: OPERATOR_KEY, onEvent, history: false }));
    expect((await app.request("/locks/v1/locks/a", OPERATOR_REQUEST_INIT)).status).toBe(200);
    expect(routes).toEqual(["/locks/v1/locks/{name}"]);
  });
});

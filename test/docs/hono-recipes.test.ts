import { HTTPException } from "hono/http-exception";
import { expect, it, vi } from "vitest";
import { MINUTE_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { countRunsWithSecondOrder, DAY_LONG_LOCK, post, startSlowOrders } from "./hono-orders-app.ts";
import { loadSample, useNewNamespace } from "./recipe-helpers.ts";

/** Replaces the placeholder authentication with one that gives each tenant its own host name. */
const tenantFromHost = { "await next();": 'c.set("tenantId", new URL(c.req.url).hostname); await next();' };
const startOrders = await loadSample("service-hono-timeout", tenantFromHost);
onEveryEngine("the Hono guide's samples", (f) => {
  useNewNamespace(f);

  it("/orders runs once per tenant if a user sends two tenants the same key", async () => {
    const { app } = await startOrders({ modules: {}, globals: {} });
    const send = async (tenant: string) => {
      const { status, headers } = await post(app, `https://${tenant}.test/orders`);
      return headers.has("idempotent-replayed") ? "replayed" : status;
    };
    expect([await send("acme"), await send("globex"), await send("acme")]).toEqual([201, 201, "replayed"]);
  });

  it.each([
    ["keeps", 4.9, {}, 1],
    ["loses", 5.1, {}, 2],
    ["keeps", 5.1, DAY_LONG_LOCK, 1],
  ])("a handler %s its lock after %d minutes with the options %j", async (_, minutes, lockOptions, runs) => {
    expect(await countRunsWithSecondOrder(minutes, lockOptions)).toBe(runs);
  });

  it("a retry gets in-progress until a six-minute handler ends if both time limits are raised", async () => {
    const work = vi.fn(() => sleep(6 * MINUTE_MS));
    const lockOptions = { maxHoldMs: 30 * MINUTE_MS };
    const { app } = await startSlowOrders({ modules: {}, globals: { work, lockOptions } });
    const send = async () => (await post(app, "/orders")).json();
    expect(await send()).toMatchObject({ status: 504 });
    await sleep(5.5 * MINUTE_MS);
    expect(await send()).toMatchObject({ status: 409, code: "in-progress" });
    await sleep(MINUTE_MS);
    expect(await send()).toMatchObject({ status: 409, code: "answer-not-kept" });
    expect(work).toHaveBeenCalledOnce();
  });

  it("/orders accepts a corrected request with the same key after the validator's 400", async () => {
    const { app } = await startOrders({ modules: {}, globals: {} });
    expect((await post(app, "/orders", "order-42", {})).status).toBe(400);
    expect(await (await post(app, "/orders")).json()).toEqual({ ordered: "book" });
  });

  it("/orders accepts a retry with the same key if the first request found the lock held", async () => {
    const work = vi.fn(() => sleep(2000));
    const { app } = await startSlowOrders({ modules: {}, globals: { work, lockOptions: {} } });
    const holder = post(app, "/orders", "order-41");
    await vi.waitFor(() => expect(work).toHaveBeenCalled());
    expect(await (await post(app, "/orders")).json()).toMatchObject({ code: "held" });
    await holder;
    expect((await post(app, "/orders")).status).toBe(201);
  });

  it("/orders doesn't run again if it throws a 429 after its work", async () => {
    const work = vi.fn().mockRejectedValueOnce(new HTTPException(429));
    const { app } = await startSlowOrders({ modules: {}, globals: { work, lockOptions: {} } });
    expect([(await post(app, "/orders")).status, (await post(app, "/orders")).status]).toEqual([429, 429]);
    expect(work).toHaveBeenCalledOnce();
  });
});

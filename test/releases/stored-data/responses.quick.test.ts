import { expect, it } from "vitest";
import type { Store } from "../../../packages/sdk/core/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { BINARY_BODY, FORM, paymentRequest, scope } from "./inputs.ts";
import { forEachFixture } from "./open-fixture.ts";

/** No recorded response has this status, so it shows that the handler ran. */
const HANDLER_RAN = 202;

function pay(store: Store, request: Request): Promise<Response> {
  return idempotent((_: Request) => new Response(null, { status: HANDLER_RAN }), { store, scope })(request);
}

forEachFixture("responses", "stored responses", (f) => {
  it("a response is replayed for the same request, and a different request gets a 422", async () => {
    const response = await pay(f.store, paymentRequest("json"));
    expect([response.status, await response.json()]).toEqual([201, { id: "ch_1" }]);
    expect(response.headers.get("content-type")).toBe("application/json");
    expect(response.headers.get("idempotent-replayed")).toBe("true");
    expect((await pay(f.store, paymentRequest("json", { body: "421" }))).status).toBe(422);
  });

  it("a replay omits Next.js's copy of a cookie, even if it was stored", async () => {
    const { headers } = await pay(f.store, paymentRequest("json"));
    expect([headers.get("location"), headers.get("x-middleware-set-cookie")]).toEqual(["/payments/1", null]);
  });

  it("a binary body is replayed unchanged", async () => {
    const response = await pay(f.store, paymentRequest("binary"));
    expect(new Uint8Array(await response.arrayBuffer())).toEqual(BINARY_BODY);
  });

  it("a form's response is replayed, even if its fingerprint covers the raw bytes", async () => {
    expect(await (await pay(f.store, paymentRequest("form", FORM))).text()).toBe("paid");
  });

  it("a request whose response was too large to store gets a 409", async () => {
    expect((await pay(f.store, paymentRequest("large"))).status).toBe(409);
  });
});

forEachFixture("reusedKeys", "keys of rejected requests", (f) => {
  const correction = { body: "421" };

  // Builds before 9f9c896a never let another request use the key.
  if (f.expected.afterForbidden === 201)
    it("a request that got a 403 gets a 422 once another request has used its key", async () => {
      expect((await pay(f.store, paymentRequest("forbidden"))).status).toBe(422);
    });

  it("a 400 is replayed, and a different request gets a 422", async () => {
    expect(await (await pay(f.store, paymentRequest("invalid"))).text()).toBe("no such card");
    expect((await pay(f.store, paymentRequest("invalid", correction))).status).toBe(422);
  });

  if (f.expected.afterInvalid === 201)
    it("both responses are replayed if a corrected request took the key", async () => {
      expect(await (await pay(f.store, paymentRequest("probe"))).text()).toBe("no such card");
      expect(await (await pay(f.store, paymentRequest("probe", correction))).text()).toBe("paid");
    });
});

import { expect, it, vi } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { compileSample, useNewNamespace } from "./recipe-helpers.ts";

const startRoute = await compileSample("idempotency-tenant-scope");

onEveryEngine("the idempotency guide's tenant scope", (f) => {
  useNewNamespace(f);

  async function startShop() {
    const tenantOf = (request: Request) => request.headers.get("tenant");
    const placeOrder = vi.fn((request: Request) => new Response(tenantOf(request), { status: 201 }));
    const authenticate = async (request: Request) => ({ tenantId: tenantOf(request), userId: "ann" });
    const { POST } = await startRoute({ authenticate, placeOrder });
    const order = (tenant?: string, authorization = "Bearer first"): Promise<Response> => {
      const headers = { authorization, "idempotency-key": "1", ...(tenant && { tenant }) };
      return POST(new Request("https://shop.test/orders", { method: "POST", headers, body: "book" }));
    };
    return { order, placeOrder };
  }

  it("places one order per tenant if a user sends the same request to two tenants", async () => {
    const { order, placeOrder } = await startShop();
    for (const tenant of ["acme", "globex", "acme", "globex"])
      expect(await (await order(tenant)).text()).toBe(tenant);
    expect(placeOrder).toHaveBeenCalledTimes(2);
  });

  it("places one order if the user's token is refreshed before the retry", async () => {
    const { order, placeOrder } = await startShop();
    expect([(await order("acme")).status, (await order("acme", "Bearer second")).status]).toEqual([201, 201]);
    expect(placeOrder).toHaveBeenCalledOnce();
  });

  it("returns 401 if the tenant is missing", async () => {
    const { order } = await startShop();
    expect([(await order()).status, (await order("acme")).status]).toEqual([401, 201]);
  });
});

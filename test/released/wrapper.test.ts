import { Hono } from "hono";
import { expect, it, vi } from "vitest";
import { idempotent } from "../../packages/sdk/http/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { current, releases, storeOf } from "../support/releases.ts";

const FORM = '--edge\r\ncontent-disposition: form-data; name="amount"\r\n\r\n420\r\n--edge--\r\n';

onEveryEngine("the wrapper replays what a released middleware has stored", (f) => {
  const cases = releases.flatMap((release) => [
    { name: release.name, release, type: "application/json", body: '{"amount":420}' },
    { name: release.name, release, type: "multipart/form-data; boundary=edge", body: FORM },
  ]);

  it.each(cases)("$name, for $type", async ({ release, type, body }) => {
    const headers = { authorization: "Bearer ann", "content-type": type, "idempotency-key": f.name() };
    const request = () => new Request("http://app/payments?now", { method: "POST", headers, body });
    const pay = vi.fn(() => Response.json({ id: "ch_1" }, { status: 201 }));
    await new Hono()
      .post("/payments", release.hono.idempotency({ store: storeOf(release, f) }), pay)
      .request(request());
    const again = await idempotent((_: Request) => pay(), { store: storeOf(current, f) })(request());
    expect([again.status, await again.json()]).toEqual([201, { id: "ch_1" }]);
    expect(pay).toHaveBeenCalledOnce();
  });
});

import { Hono } from "hono";
import { expect, it, vi } from "vitest";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { current, releases, storeOf } from "../../support/mixed-versions.ts";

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

  it.each(releases.filter(({ name }) => name.includes("9f9c896")))(
    "$name, but not to a refused request whose key another request has used since",
    async (release) => {
      const headers = { authorization: "Bearer ann", "idempotency-key": f.name() };
      const request = (body: string) => new Request("http://app/payments", { method: "POST", headers, body });
      const pay = vi.fn(() => new Response("paid", { status: 201 }));
      pay.mockReturnValueOnce(new Response("not your card", { status: 403 }));
      const app = new Hono().post("/payments", release.hono.idempotency({ store: storeOf(release, f) }), pay);
      expect((await app.request(request("wrong card"))).status).toBe(403);
      expect((await app.request(request("right card"))).status).toBe(201);
      const handle = idempotent((_: Request) => pay(), { store: storeOf(current, f) });
      expect((await handle(request("wrong card"))).status).toBe(422);
      expect(pay).toHaveBeenCalledTimes(2);
    },
  );
});

onEveryEngine("a released middleware replays what the wrapper has stored", (f) => {
  it.each(releases)("$name, before and after a correction", async (release) => {
    const type = "application/json; charset=UTF-8";
    const headers = { authorization: "Bearer ann", "content-type": type, "idempotency-key": f.name() };
    const request = (body: string) => new Request("http://app/payments", { method: "POST", headers, body });
    const pay = vi.fn(() => new Response("paid", { status: 201, headers: { etag: '"v1"' } }));
    pay.mockReturnValueOnce(new Response("no such card", { status: 400 }));
    const handle = idempotent((_: Request) => pay(), { store: storeOf(current, f) });
    const app = new Hono().post("/payments", release.hono.idempotency({ store: storeOf(release, f) }), pay);
    await handle(request("wrong card"));
    expect(await (await app.request(request("wrong card"))).text()).toBe("no such card");
    await handle(request("right card"));
    const again = await app.request(request("right card"));
    expect([again.status, await again.text(), again.headers.get("etag")]).toEqual([201, "paid", '"v1"']);
    expect(pay).toHaveBeenCalledTimes(2);
  });
});

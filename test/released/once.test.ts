import { randomBytes } from "node:crypto";
import { expect, it, vi } from "vitest";
import { slowly } from "../once/clients.ts";
import { gate } from "../support/order.ts";
import { storeOf, whereVersionsContend } from "../support/releases.ts";

whereVersionsContend("a released version beside the current `once`", (f, versions) => {
  function connect() {
    const [release, current] = versions;
    return {
      released: release.cron.createOnce({ store: storeOf(release, f) }),
      current: current.cron.createOnce({ store: storeOf(current, f) }),
    };
  }

  it.each<[string, () => unknown]>([
    ["a Response", () => new Response("done")],
    ["an ArrayBuffer", () => ({ pdf: new ArrayBuffer(3) })],
    ["300 kB of bytes", () => randomBytes(300_000)],
  ])("takes %s for a result that was dropped, and does not run again", async (_, create) => {
    const [{ released, current }, key, again] = [connect(), f.name(), vi.fn()];
    await current(key, create);
    // The first releases reject for such a result.
    const answer = await released(key, again).catch((error) => ({ resultDropped: error.message }));
    expect(answer.resultDropped).toMatch(/too long/);
    expect(again).not.toHaveBeenCalled();
    expect((await current(key, again)).result).toBeDefined();
  });

  it("reads small bytes as it reads its own, and the current one reads those", async () => {
    const [{ released, current }, ours, theirs] = [connect(), f.name(), f.name()];
    await current(ours, () => Buffer.from("pdf"));
    await released(theirs, () => Buffer.from("pdf"));
    const own = await released(theirs, vi.fn());
    expect(await released(ours, vi.fn())).toEqual(own);
    expect(await current(theirs, vi.fn())).toEqual(own);
  });

  it("runs again after a result that was not kept, and after a response from 500 on", async () => {
    const [{ released, current }, unkept, failed] = [connect(), f.name(), f.name()];
    await current(unkept, () => "shared", { keepForMs: 0 });
    await current(failed, () => new Response("down", { status: 503 }));
    for (const key of [unkept, failed]) {
      expect(await released(key, () => "own")).toMatchObject({ outcome: "ran", result: "own" });
      expect(await current(key, () => "next")).toEqual({ outcome: "remembered", result: "own" });
    }
  });

  it("has its failure shared without the details of an earlier one", async () => {
    const [{ released, current }, key, began] = [connect(), f.name(), gate()];
    await current(key, () => Promise.reject({ code: "earlier" })).catch(() => {});
    const fail = slowly(() => Promise.reject(new TypeError("down")));
    const failing = released(key, () => {
      began.open();
      return fail();
    }).catch(String);
    await began.opened;
    const shared = await current(key, vi.fn(), { shareFailure: true }).catch((error) => error);
    expect([String(shared), shared.code]).toEqual([await failing, undefined]);
  });
});

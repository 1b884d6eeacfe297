import { expect, it, vi } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { atHour, binaryResult, typedResult } from "./inputs.ts";
import { forEachFixture } from "./open-fixture.ts";

const rerun = (): unknown => expect.unreachable("completed work ran again");

forEachFixture("results", "once keys", (f) => {
  it("a result is returned for the same fingerprint, and another fingerprint is rejected", async () => {
    const once = createOnce({ store: f.store });
    const result = { id: "ch_1", euro: "€" };
    expect(await once("charge", rerun, { fingerprint: "420" })).toEqual({ outcome: "remembered", result });
    await expect(once("charge", rerun, { fingerprint: "421" })).rejects.toMatchObject({
      code: "kind-mismatch",
    });
  });

  it("work without a stored result doesn't run again, and a dropped result is reported", async () => {
    const once = createOnce({ store: f.store });
    expect(await once("nothing", rerun)).toEqual({ outcome: "remembered" });
    expect(await once("too large", rerun)).toEqual({
      outcome: "remembered",
      resultDropped: expect.any(String),
    });
  });
});

forEachFixture("typedResults", "results that JSON can't hold", (f) => {
  it("a once result keeps its types", async () => {
    expect((await createOnce({ store: f.store })("typed", rerun)).result).toStrictEqual(typedResult());
  });

  it("a job's result keeps its types", async () => {
    const outcome = await createCron({ store: f.store }).run(
      { job: "typed", occurrence: atHour(0) },
      vi.fn(),
    );
    expect("result" in outcome && outcome.result).toStrictEqual(typedResult());
  });
});

forEachFixture("binaryResults", "results that are marked as not remembered but have types", (f) => {
  it("binary data keeps its types", async () => {
    expect((await createOnce({ store: f.store })("binary", rerun)).result).toStrictEqual(binaryResult());
  });

  it("a Response keeps its status, headers, and body", async () => {
    const response = (await createOnce({ store: f.store })("response", rerun)).result as Response;
    expect([response.status, response.headers.get("etag"), await response.text()]).toEqual([
      201,
      '"v1"',
      "paid",
    ]);
  });
});

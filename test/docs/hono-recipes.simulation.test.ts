import { expect, it } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { countRunsWithSecondOrder, DAY_LONG_LOCK } from "./hono-orders-app.ts";
import { useNewNamespace } from "./recipe-helpers.ts";

onEveryEngine("the Hono guide's samples", (f) => {
  useNewNamespace(f);

  it("a handler keeps its lock for almost a day if its time limits allow that", async () => {
    expect(await countRunsWithSecondOrder(23.9 * 60, DAY_LONG_LOCK)).toBe(1);
  });
});

import { afterAll, beforeAll, describe } from "vitest";
import { storeContract } from "../../../packages/dev/testing/contract/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { startVirtualTime } from "../../support/virtual-time/fake-timers.ts";

describe("under fake timers", () => {
  let stopTime = () => {};
  beforeAll(() => {
    stopTime = startVirtualTime();
  });
  afterAll(() => stopTime());

  const store = memoryStore();
  storeContract({ name: "memoryStore", makeStore: () => store, runsLua: false });
});

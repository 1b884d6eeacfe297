import { describe } from "vitest";
import { storeContract } from "../../packages/dev/testing/contract/index.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

describe.concurrent("over REST", () => {
  onEveryEngine("on", (f) => {
    storeContract({ name: "restStore", makeStore: () => restStore({ url: f.gateway.url, token: TOKEN }) });
  });
});

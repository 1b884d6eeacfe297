import { describe } from "vitest";
import { storeContract } from "../../packages/dev/testing/contract/index.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

describe.concurrent("the REST store", () => {
  onEveryEngine("through the test gateway", (f) => {
    storeContract({ name: "restStore", makeStore: () => restStore({ url: f.gateway.url, token: TOKEN }) });
  });
});

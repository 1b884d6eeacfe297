import { isFirst } from "holdfast/first";
import { equal, type Scenario } from "./scenario.ts";

export const first: Scenario = {
  name: "holdfast/first",
  async run({ name, namespace, gatewayUrl, token }) {
    const env = { UPSTASH_REDIS_REST_URL: gatewayUrl, UPSTASH_REDIS_REST_TOKEN: token };
    const call = () => isFirst(name, { forMs: 600_000, env, namespace });
    equal((await Promise.all([call(), call()])).sort(), [false, true], "two calls at once");
  },
};

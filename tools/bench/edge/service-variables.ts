import { lockService } from "../../../packages/service/server/index.ts";
import type { Network } from "../start-simulated-network.ts";

/** Creates an API key in the benchmark's database, and returns the variables for `workers/lock-service.ts`. */
export async function createServiceVariables({ url, token }: Network): Promise<Record<string, string>> {
  const operatorKey = crypto.randomUUID();
  const response = await lockService({ redis: { url, token }, operatorKey }).request("/v1/keys", {
    method: "POST",
    headers: { authorization: `Bearer ${operatorKey}`, "content-type": "application/json" },
    body: JSON.stringify({ label: "bench", prefixes: ["bench-"], scopes: ["locks:acquire"] }),
  });
  if (!response.ok) throw new Error(`the API key wasn't created: ${await response.text()}`);
  const { key } = (await response.json()) as { key: string };
  return { HOLDFAST_API_KEY: operatorKey, apiKey: key };
}

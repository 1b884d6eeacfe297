import { createLocks } from "holdfast";
import { createStore, type SendOutcome } from "holdfast/store";

// Sends one command per request to a REST endpoint. Replace the URL and token with your own.
const store = createStore({
  async send([command], signal) {
    const response = await fetch("http://127.0.0.1:8079", {
      method: "POST",
      headers: { authorization: "Bearer local-token", "content-type": "application/json" },
      body: JSON.stringify(command),
      signal: signal(),
    }).catch(() => undefined);
    if (!response || response.status === 429 || response.status >= 500) return [{ retry: "network" }];
    return [(await response.json().catch(() => ({ retry: "network" }))) as SendOutcome];
  },
});
export const locks = createLocks({ store, namespace: process.env.HOLDFAST_NAMESPACE || "holdfast" });

import { createClient } from "../../../../packages/sdk/client/index.ts";

// A worker that holds one lock and waits for another until terminated.

addEventListener("message", async ({ data: { service, key, port, name, wanted } }) => {
  try {
    const client = createClient({ url: service, token: key, releasePort: port });
    await client.acquire(name, { ttlMs: 60_000 });
    if (wanted) {
      const queueOptions = { onPlace: () => postMessage("taken") };
      await client.acquire(wanted, { ttlMs: 60_000, waitMs: Number.POSITIVE_INFINITY, ...queueOptions });
    } else postMessage("taken");
  } catch (error) {
    postMessage(String(error));
  }
});

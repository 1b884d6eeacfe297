import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { createLocks, restStore } from "holdfast";

// A user's test under `deno test`. The server is slow, so the second call avoids the first one's connection.

declare const Deno: { test(name: string, options: object, test: () => Promise<void>): void };

Deno.test("inspects a lock", { sanitizeResources: true, sanitizeOps: true }, async () => {
  const [url, token] = process.argv.slice(2);
  const inspect = () => createLocks({ store: restStore({ url, token }) }).inspect("report");
  await Promise.all([inspect(), sleep(1200).then(inspect)]);
});

import { randomBytes } from "node:crypto";
import { serve } from "@hono/node-server";
import { serveStatic } from "@hono/node-server/serve-static";
import { startGateway } from "holdfast/gateway";

const { env } = process;

// By default, the example uses a temporary database and secrets that last until it stops.
env.LOCK_OPERATOR_KEY ??= randomBytes(32).toString("base64");
env.LOCK_TOKEN_SECRET ??= randomBytes(32).toString("base64");
if (!env.UPSTASH_REDIS_REST_URL) {
  env.UPSTASH_REDIS_REST_TOKEN = randomBytes(32).toString("hex");
  const gateway = await startGateway({ port: 0, tokens: env.UPSTASH_REDIS_REST_TOKEN });
  env.UPSTASH_REDIS_REST_URL = gateway.url;
  for (const signal of ["SIGINT", "SIGTERM"])
    process.once(signal, () => gateway.close().finally(() => process.exit()));
}

// Import the app last, because it reads the environment variables on load.
const { app } = await import("./app.ts");
const folder = `${import.meta.dirname}/..`;
app.get("/", serveStatic({ root: folder, path: "page/index.html" }));
app.get("/style.css", serveStatic({ root: folder, path: "page/style.css" }));
app.get("/main.js", serveStatic({ root: folder, path: "dist/main.js" }));

// Listen only on this machine, because anyone can claim to be any user.
serve({ fetch: app.fetch, hostname: "127.0.0.1", port: Number(env.PORT ?? 3000) }, ({ port }) => {
  console.log("Open these two pages side by side, and choose the same document in both:");
  for (const user of ["Ann", "Bob"]) console.log(`  http://127.0.0.1:${port}/?user=${user}`);
});

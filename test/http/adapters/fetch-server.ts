import { env } from "node:process";
import { serve } from "@hono/node-server";
import app from "./fetch-apps.ts";

// Serves fetch-apps.ts with the current runtime's usual server.

type Fetch = (request: Request) => Promise<Response>;

interface Runtimes {
  readonly Bun?: { serve(options: object): unknown };
  readonly Deno?: { serve(options: object, fetch: Fetch): unknown };
}

const { Bun, Deno } = globalThis as Runtimes;
const address = { hostname: "127.0.0.1", port: Number(env.PORT) };
const fetch: Fetch = (request) => app.fetch(request, env as never);

if (Bun) Bun.serve({ ...address, fetch });
else if (Deno) Deno.serve(address, fetch);
else serve({ ...address, fetch });

import { serve } from "@hono/node-server";
import type { Hono } from "hono";

interface Runtimes {
  readonly Bun?: { serve(options: object): { readonly port: number } };
  readonly Deno?: { serve(options: object, fetch: Hono["fetch"]): unknown };
}

const { Bun, Deno } = globalThis as Runtimes;
const address = { hostname: "127.0.0.1", port: 0 };
const printPort = ({ port }: { readonly port: number }) => console.log(String(port));

/** Serves the app with this runtime's usual server, and prints the port. */
export function listen(app: Pick<Hono, "fetch">): void {
  if (Bun) printPort(Bun.serve({ ...address, fetch: app.fetch }));
  else if (Deno) Deno.serve({ ...address, onListen: printPort }, app.fetch);
  else serve({ ...address, fetch: app.fetch }, printPort);
}

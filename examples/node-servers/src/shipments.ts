// An Express server that shuts down gracefully, although its handler uses three clients.
import { setTimeout as sleep } from "node:timers/promises";
import express from "express";
import { createLocks } from "holdfast";
import { idempotent, idempotentRun } from "holdfast/idempotency/express";
import { createOnce } from "holdfast/once";

/** The `idempotent` wrapper gets its own client, so that shutdown can wait for its handlers first. */
const requests = createOnce();
export const once = createOnce();
export const locks = createLocks();
const namespace = process.env.HOLDFAST_NAMESPACE || "holdfast";
const prefix = namespace === "holdfast" ? "" : `${namespace}:`; // Staging gets its own keys.

/** A placeholder for your authentication, which would verify the token. */
const userIdOf = (request: express.Request) =>
  ["ann", "bob"].find((user) => request.headers.authorization === `Bearer ${user}`);

/**
 * @param drainMs - How long open requests get to finish. The default suits a platform that kills the process 30 seconds
 * after SIGTERM.
 */
export function serve(
  port: number,
  bookParcel: (order: string, user: string) => Promise<string>,
  drainMs = 24_000,
) {
  const ship = idempotent(
    async (request, response) => {
      const user = userIdOf(request);
      const order: unknown = request.body?.order;
      if (!user || typeof order !== "string" || !/^[\w-]{1,100}$/.test(order)) {
        idempotentRun(request)?.release();
        return void response.status(400).json({ error: "Invalid order." });
      }
      // Without the user in both keys, someone who sent another user's order number would get that user's parcel.
      const { result: parcel } = await once(`parcel:${user}:${order}`, () => bookParcel(order, user), {
        keepForMs: 30 * 86_400_000,
      });
      await locks.update(`${prefix}parcel-of:${user}:${order}`, () => parcel);
      response.status(201).json({ parcel });
    },
    { once: () => requests, scope: userIdOf },
  );

  // A closed server still takes requests on its open keep-alive connections. Clients can retry them on the next server,
  // as they can the requests whose handlers haven't started when `requests` closes, which also get a 503.
  let stopping = false;
  const app = express().use((_request, response, next) => {
    if (!stopping) return next();
    response.status(503).set("connection", "close").json({ error: "Shutting down." });
  });
  const server = app.post("/shipments", express.json(), ship).listen(port);

  process.once("SIGTERM", async () => {
    stopping = true;
    const until = AbortSignal.timeout(drainMs + 1000);
    const drained = new Promise((resolve) => server.close(resolve));
    setInterval(() => server.closeIdleConnections(), 100);
    await Promise.race([drained, sleep(drainMs)]);
    // `server.close` doesn't wait for handlers whose clients have disconnected, but `requests.close` does. It goes
    // first because those handlers still call the other two clients.
    for (const client of [requests, once, locks]) await client.close({ until }).catch(console.error);
    process.exit();
  });
  return server;
}

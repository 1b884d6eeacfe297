import { once } from "node:events";
import { createServer, request as forward } from "node:http";
import type { AddressInfo } from "node:net";

/**
 * Starts a proxy that can close the connection after the service has handled a write. Unlike Playwright's routes, this
 * makes Chromium resend the request automatically.
 */
export async function startLossyProxy(serviceUrl: string) {
  const state = { responsesToLose: 0, lostCount: 0 };
  // Chromium only resends on a reused connection, so keep idle ones open however long the page takes to load.
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    const { method, headers } = request;
    const upstream = forward(`${serviceUrl}${request.url}`, { method, headers, agent: false }, (reply) => {
      if (method !== "GET" && state.lostCount < state.responsesToLose) {
        state.lostCount++;
        reply.resume().on("end", () => request.socket.destroy());
      } else reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers));
    });
    request.pipe(upstream.on("error", () => response.destroy()));
    response.on("close", () => upstream.destroy());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return Object.assign(state, {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  });
}

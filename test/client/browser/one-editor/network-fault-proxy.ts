import { request as send } from "node:http";
import { text as textOf } from "node:stream/consumers";
import { serve } from "../../../support/http-server.ts";

export type Network = Awaited<ReturnType<typeof startNetwork>>;

/** Proxies one user's requests. Reports each text the server stores, even if the response is lost. */
export async function startNetwork(appUrl: string, onStored: (text: string) => void) {
  const connections = new Set<{ destroy(): void }>();
  let isOnline = true;
  let delayedResponses: (() => void)[] | undefined;
  let savesInFlight = 0;

  const server = await serve(async (request, response) => {
    const body = await textOf(request).catch(() => undefined);
    if (!isOnline || body === undefined) return response.destroy();
    const { method, url = "", headers } = request;
    const isSave = method === "PUT" && url.startsWith("/api/documents/");
    if (isSave) savesInFlight++;
    const upstream = send(appUrl + url, { method, headers, agent: false }, (upstreamResponse) => {
      const forward = () => {
        response.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers).flushHeaders();
        upstreamResponse.on("error", () => response.destroy()).pipe(response);
      };
      if (!isSave) return forward();
      savesInFlight--;
      if (upstreamResponse.statusCode === 204) onStored(JSON.parse(body).text);
      if (delayedResponses) delayedResponses.push(forward);
      else forward();
    });
    upstream.on("error", () => response.destroy()).end(body);
    connections.add(response);
    response.on("close", () => {
      connections.delete(response);
      if (!isSave) upstream.destroy();
    });
  });

  return {
    ...server,
    isOnline: () => isOnline,
    hasSaveInFlight: () => savesInFlight > 0,
    setOnline(online: boolean) {
      isOnline = online;
      if (!online) for (const connection of connections) connection.destroy();
    },
    /** Delays save responses until the returned function is called. */
    delayResponses(): () => void {
      const pending: (() => void)[] = [];
      delayedResponses = pending;
      return () => {
        delayedResponses = undefined;
        for (const forward of pending) forward();
      };
    },
  };
}

import { request as send } from "node:http";
import { text as textOf } from "node:stream/consumers";
import { serve } from "../../../support/serve.ts";

export type Network = Awaited<ReturnType<typeof startNetwork>>;

/** Proxies one user's requests. Reports each text the server stores, even if the response is lost. */
export async function startNetwork(appUrl: string, onStored: (text: string) => void) {
  const connections = new Set<{ destroy(): void }>();
  let isOnline = true;
  let heldAnswers: (() => void)[] | undefined;
  let savesAtServer = 0;

  const serving = await serve(async (request, response) => {
    const body = await textOf(request).catch(() => undefined);
    if (!isOnline || body === undefined) return response.destroy();
    const { method, url = "", headers } = request;
    const isSave = method === "PUT" && url.startsWith("/api/documents/");
    if (isSave) savesAtServer++;
    const upstream = send(appUrl + url, { method, headers, agent: false }, (answer) => {
      const pass = () => {
        response.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
        answer.on("error", () => response.destroy()).pipe(response);
      };
      if (!isSave) return pass();
      savesAtServer--;
      if (answer.statusCode === 204) onStored(JSON.parse(body).text);
      if (heldAnswers) heldAnswers.push(pass);
      else pass();
    });
    upstream.on("error", () => response.destroy()).end(body);
    connections.add(response);
    response.on("close", () => {
      connections.delete(response);
      if (!isSave) upstream.destroy();
    });
  });

  return {
    ...serving,
    isOnline: () => isOnline,
    hasSaveAtServer: () => savesAtServer > 0,
    setOnline(online: boolean) {
      isOnline = online;
      if (!online) for (const connection of connections) connection.destroy();
    },
    /** Delays save responses until the returned function is called. */
    holdAnswers(): () => void {
      const held: (() => void)[] = [];
      heldAnswers = held;
      return () => {
        heldAnswers = undefined;
        for (const pass of held) pass();
      };
    },
  };
}

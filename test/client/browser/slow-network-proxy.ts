import { request as sendRequest } from "node:http";
import { type RunningServer, serve } from "../../support/http-server.ts";

export interface SlowNetwork extends RunningServer {
  /** Holds back new requests until `action` has finished, like a service that's slower than a navigation. */
  delayDuring(action: () => Promise<unknown>): Promise<void>;
}

/** Each proxy is a new origin, so the browser has no cached CORS preflights for it. */
export async function startSlowNetwork(serviceUrl: string): Promise<SlowNetwork> {
  let delay: Promise<unknown> | undefined;
  const server = await serve(async (request, response) => {
    await delay;
    const { method, headers } = request;
    const forwarded = sendRequest(serviceUrl + request.url, { method, headers }, (reply) =>
      reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
    );
    request.pipe(forwarded.on("error", () => response.destroy()));
    response.on("close", () => forwarded.destroy());
  });
  return {
    ...server,
    async delayDuring(action) {
      const actionPromise = action();
      delay = actionPromise.catch(() => {});
      await actionPromise;
    },
  };
}

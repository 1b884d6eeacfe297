import { once } from "node:events";
import { type IncomingHttpHeaders, request as sendRequest } from "node:http";
import { createSecureServer, type Http2ServerRequest, type Http2ServerResponse } from "node:http2";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { CERTIFICATE } from "./loopback-certificate.ts";
import { startTcpProxy, type TcpProxy } from "./tcp-proxy.ts";

/** A load balancer in front of a plain HTTP server, as in production. It ends TLS and offers HTTP/2. */
export interface TlsFront extends AsyncDisposable {
  readonly url: string;
  /** The network between the clients and the front. */
  readonly network: TcpProxy;
  /** The requests that have arrived. */
  readonly requests: readonly { readonly httpVersion: string; readonly isEventStream: boolean }[];
  /** Leaves the next request unanswered, without closing its connection. */
  ignoreNextRequest(): void;
}

/** @param delayMs - How long each request waits before it's forwarded. */
export async function startTlsFront(targetUrl: string, delayMs = 0): Promise<TlsFront> {
  const requests: TlsFront["requests"][number][] = [];
  let ignoredRequestNumber = 0;
  const options = { key: CERTIFICATE, cert: CERTIFICATE, allowHTTP1: true };
  const server = createSecureServer(options, async (request, response) => {
    const { httpVersion, headers } = request;
    requests.push({ httpVersion, isEventStream: headers.accept === "text/event-stream" });
    if (requests.length === ignoredRequestNumber) return;
    if (delayMs > 0) await sleep(delayMs);
    forward(targetUrl, request, response);
  });
  // Like a load balancer, give clients no Keep-Alive hint.
  Object.assign(server, { keepAliveTimeout: 0 });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const network = await startTcpProxy((server.address() as AddressInfo).port);
  return {
    url: `https://127.0.0.1:${network.port}`,
    network,
    requests,
    ignoreNextRequest() {
      ignoredRequestNumber = requests.length + 1;
    },
    async [Symbol.asyncDispose]() {
      await network[Symbol.asyncDispose]();
      server.close();
    },
  };
}

function forward(targetUrl: string, request: Http2ServerRequest, response: Http2ServerResponse): void {
  const options = { method: request.method, headers: endToEndHeaders(request.headers) };
  const upstream = sendRequest(targetUrl + request.url, options, (reply) => {
    response.writeHead(reply.statusCode ?? 502, endToEndHeaders(reply.headers));
    reply.on("error", () => response.destroy()).pipe(response);
  });
  upstream.on("error", () => response.destroy());
  response.on("close", () => response.writableEnded || upstream.destroy());
  request.pipe(upstream);
}

/** Omits HTTP/2's pseudo-headers, and the headers that describe one HTTP/1.1 connection. */
function endToEndHeaders(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  return Object.fromEntries(
    Object.entries(headers).filter(([name]) => !/^(:|(connection|keep-alive|transfer-encoding)$)/.test(name)),
  );
}

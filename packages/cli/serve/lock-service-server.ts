import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import type { Server, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { pages } from "@holdfast/service/dashboard";
import { lockService, optionsFromVariables, Problem, type ServiceVariables } from "@holdfast/service/hono";
import { createAdaptorServer, type HttpBindings } from "@hono/node-server";
import { Hono } from "hono";
import { trackBackgroundWork, waitAtMost } from "../background-work.ts";

/**
 * Load balancers keep idle connections open for 60 s. If this server closed one sooner, a request sent on it could be
 * dropped.
 */
const KEEP_ALIVE_MS = 65_000;
/** Keeps the whole shutdown under the 10 s that `docker stop` allows. */
const SHUTDOWN_GRACE_MS = 7000;
/** Alerts are also checked at this interval, in case no requests arrive. */
const ALERT_CHECK_INTERVAL_MS = 60_000;
/**
 * How long shutdown waits for background work, such as leaving a lock's queue. It's short so that a server with no
 * in-flight requests stops within a second.
 */
const BACKGROUND_TIMEOUT_MS = 600;

export interface ServerOptions {
  readonly host: string;
  /** 0 selects a free port. */
  readonly port: number;
  readonly variables: ServiceVariables;
  /** The built dashboard's directory. */
  readonly site: URL;
  /** How long shutdown waits for in-flight requests, in milliseconds. Default: 7000. */
  readonly graceMs?: number;
}

export interface RunningServer {
  /** The server's URL, without a trailing slash. */
  readonly url: string;
  /** Returns the reason the database is unusable, if any. */
  findDatabaseProblem(): Promise<string | undefined>;
  /**
   * Stops accepting connections and waits for in-flight requests and their background work. Requests waiting for a lock
   * are rejected immediately, and their clients retry on another instance.
   */
  stop(): Promise<void>;
}

/**
 * Runs the lock service and its dashboard on Node.
 *
 * @throws Problem `misconfigured` if environment variables are invalid.
 * @throws the system's error (`code` "EADDRINUSE") if the port is in use.
 */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const { host, port, variables, site, graceMs = SHUTDOWN_GRACE_MS } = options;
  const shutdownController = new AbortController();
  const app = createApp(variables, site, shutdownController.signal);
  /** Open event streams, tracked so that shutdown can close them. Their clients then reconnect. */
  const openEventStreams = new Set<ServerResponse>();
  const { keep, waitForAll } = trackBackgroundWork();
  const executionContext = {
    waitUntil: keep,
    passThroughOnException() {},
    props: {},
  };
  const server = createAdaptorServer({
    async fetch(request, bindings) {
      const response = await app.fetch(request, bindings, executionContext);
      const { outgoing } = bindings as HttpBindings;
      // If the client has already disconnected, no `close` event will remove the response from the set.
      if (!outgoing.closed && response.headers.get("content-type")?.startsWith("text/event-stream")) {
        openEventStreams.add(outgoing);
        outgoing.once("close", () => openEventStreams.delete(outgoing));
      }
      return response;
    },
    overrideGlobalObjects: false,
  }) as Server;
  server.keepAliveTimeout = KEEP_ALIVE_MS;
  server.listen(port, host);
  await once(server, "listening");
  const alertTimer = setInterval(() => {
    if (variables.HOLDFAST_ALERTS) void app.request("/healthz", undefined, {}, executionContext);
  }, ALERT_CHECK_INTERVAL_MS);

  const stop = async () => {
    clearInterval(alertTimer);
    const serverClosed = once(server, "close");
    server.close();
    shutdownController.abort();
    for (const stream of openEventStreams) stream.end();
    // A keep-alive connection stays open after its last response, so keep closing idle ones as requests finish.
    const idleSweepTimer = setInterval(() => server.closeIdleConnections(), 20);
    await waitAtMost(graceMs, serverClosed);
    clearInterval(idleSweepTimer);
    // The service cancels remaining requests when their connections close.
    server.closeAllConnections();
    await serverClosed;
    await waitAtMost(BACKGROUND_TIMEOUT_MS, waitForAll());
  };
  let stopPromise: Promise<void> | undefined;
  return {
    url: formatUrl(server.address() as AddressInfo),
    async findDatabaseProblem() {
      const response = await app.request("/healthz", undefined, {}, executionContext);
      return response.ok ? undefined : ((await response.json()) as { detail: string }).detail;
    },
    stop: () => {
      stopPromise ??= stop();
      return stopPromise;
    },
  };
}

function formatUrl({ address, port }: AddressInfo): string {
  return `http://${address.includes(":") ? `[${address}]` : address}:${port}`;
}

/**
 * Creates the lock service and dashboard, as the Worker does.
 *
 * @param dashboardDirectory - The built dashboard's directory.
 * @param stopping - Aborts when the server stops.
 * @throws Problem `misconfigured` at startup if environment variables are invalid.
 */
function createApp(variables: ServiceVariables, dashboardDirectory: URL, stopping: AbortSignal): Hono {
  const app = new Hono();
  const { alerts, ...options } = optionsFromVariables(variables);
  const alertOptions = alerts && { alerts: { ...alerts, resolve: resolveAddresses } };
  app.route("/", lockService({ ...options, ...alertOptions, stopping }));
  app.route(
    "/",
    pages(({ url }) => serveFile(new URL(`.${new URL(url).pathname}`, dashboardDirectory))),
  );
  app.notFound(() => new Problem("not-found", "GET /openapi.json lists all routes.").toResponse());
  return app;
}

async function resolveAddresses(host: string): Promise<string[]> {
  return (await lookup(host, { all: true })).map(({ address }) => address);
}

async function serveFile(file: URL): Promise<Response> {
  const bytes = await readFile(file).catch(() => null);
  return new Response(bytes, { status: bytes === null ? 404 : 200 });
}

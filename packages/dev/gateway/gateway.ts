import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { toPlainValue } from "./encode-reply.ts";
import { Engine } from "./engine/engine.ts";
import { CommandExecutor, readServerInfo } from "./execution/command-executor.ts";
import { type FaultControl, FaultRegistry } from "./execution/fault-registry.ts";
import { type MeterReading, UsageMeter } from "./execution/usage-meter.ts";
import { createTokenChecker } from "./http/request-context-and-auth.ts";
import { createApp } from "./http/request-handler.ts";
import { type GatewayOptions, parseOptions } from "./options.ts";

/** A running gateway. */
export interface Gateway {
  /** The base URL, without a trailing slash. */
  readonly url: string;
  readonly host: string;
  readonly port: number;
  /** Injects faults. Its methods throw unless the gateway was started with `faults: true`. */
  readonly faults: FaultControl;
  /** Reads or resets the client usage counters. */
  readonly meter: { read(): Promise<MeterReading>; reset(): Promise<void> };
  /** The backing database server and its origin, such as "Redis 7.0.15 (/usr/bin/redis-server)". */
  readonly database: string;
  readonly engine: {
    readonly kind: "embedded" | "redis";
    /** Replaces an embedded engine with an empty one. With `redisUrl`, closes all connections and reconnects. */
    restart(): Promise<void>;
  };
  /**
   * Runs a command directly on the engine, bypassing authentication, faults, and metering.
   *
   * @throws Error with the engine's message if it replies with an error.
   */
  command(...args: (string | number)[]): Promise<unknown>;
  /** Closes all requests, streams, connections, and the engine. Calling it again has no effect. */
  close(): Promise<void>;
}

/**
 * Starts an Upstash-compatible REST server, backed by an embedded database or any Redis server.
 *
 * It supports Upstash's request formats, pipelines, transactions, event streams, and headers, and browsers can call it
 * from any origin. Like Upstash, it rejects blocking commands and connection-level commands such as `SELECT`, `MULTI`,
 * and `WATCH`. `WAIT` waits for all earlier writes to replicate. A failed command returns 400. A 503 means that the
 * database was down or didn't respond, so the command may or may not have run.
 *
 * Unlike Upstash, it has no read regions, `ACL RESTTOKEN`, or JSON and search modules. It also lacks any commands that
 * its server lacks, such as `DELEX` on Valkey 9 and `SET … IFEQ` on Redis 7. If a published message contains line
 * breaks, an `@upstash/redis` subscriber receives only the first line. The gateway honors a `SCAN` `COUNT` above 1,000,
 * which has no effect on Upstash.
 *
 * The embedded database listens on a random loopback port without a password. If it crashes, pending requests get a 503
 * and it's replaced with an empty one.
 *
 * @throws TypeError for an invalid option, EngineUnavailableError if the engine is unreachable, or the system error
 * (`code` "EADDRINUSE") if the port is in use.
 * @example
 * ```ts
 * const gateway = await startGateway({ port: 0 });
 * const redis = new Redis({ url: gateway.url, token: "local-token" });
 * ```
 */
export const startGateway = async (options: GatewayOptions = {}): Promise<Gateway> => {
  const settings = parseOptions(options);
  const { adminToken } = settings;
  const closeController = new AbortController();
  const engine = new Engine(settings);
  const faults = new FaultRegistry(settings.faults, settings.latencyMs);
  const meter = new UsageMeter(engine);
  let server: Server | undefined;
  let database = "";

  const shutDown = async (): Promise<void> => {
    closeController.abort();
    await engine.close();
    if (!server?.listening) return;
    const serverClosed = once(server, "close");
    server.close();
    server.closeAllConnections();
    await serverClosed;
  };

  try {
    const serverInfo = await readServerInfo(engine);
    database = `${serverInfo.name} (${engine.origin})`;
    await meter.reset();
    const app = createApp({
      engine,
      faults,
      meter,
      executor: new CommandExecutor(engine, serverInfo, settings),
      checkToken: createTokenChecker(settings.tokens),
      checkAdminToken:
        adminToken === undefined ? undefined : createTokenChecker([{ token: adminToken, access: "full" }]),
      maxRequestBytes: settings.maxRequestBytes,
      closeSignal: closeController.signal,
    });
    server = createServer(app);
    server.listen(settings.port, settings.host);
    await once(server, "listening");
  } catch (error) {
    await shutDown();
    throw error;
  }

  const { address, port } = server.address() as AddressInfo;
  let closePromise: Promise<void> | undefined;
  return {
    url: `http://${address.includes(":") ? `[${address}]` : address}:${port}`,
    host: settings.host,
    port,
    faults,
    meter: { read: () => meter.read(), reset: () => meter.reset() },
    database,
    engine: {
      kind: engine.kind,
      async restart() {
        // Read the statistics first, because a restart resets them.
        await meter.look().catch(() => {});
        await engine.restart();
      },
    },
    async command(...args) {
      const reply = await meter.runUnmetered(args.map(String));
      if (reply instanceof Error) throw new Error(reply.message);
      return toPlainValue(reply);
    },
    close: () => {
      closePromise ??= shutDown();
      return closePromise;
    },
  };
};

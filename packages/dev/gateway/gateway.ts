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

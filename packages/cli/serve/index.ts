import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { startGateway } from "@holdfast/dev/gateway";
import type { ServiceVariables } from "@holdfast/service/hono";

/** Implements `holdfast serve`. Loaded on demand, and bundled with its dependencies in the `holdfast` package. */
export { type RunningServer, type ServerOptions, startServer } from "./lock-service-server.ts";

/** Origins of local development servers, for when the service also runs locally. */
export const LOOPBACK_ORIGINS = "http://localhost:* http://127.0.0.1:* http://[::1]:*";

/** The built dashboard's directory, resolved from the installed package or the source tree. */
export const SITE: URL =
  ["./site/", "../../../dist/site/"]
    .map((path) => new URL(path, import.meta.url))
    .find((folder) => existsSync(new URL("index.html", folder))) ?? new URL("./site/", import.meta.url);

export interface GatewayDatabase {
  readonly variables: Required<Pick<ServiceVariables, "UPSTASH_REDIS_REST_URL" | "UPSTASH_REDIS_REST_TOKEN">>;
  close(): Promise<void>;
}

/**
 * Starts an in-process gateway, backed by a Redis server or by an embedded engine that loses its data on exit.
 *
 * @throws EngineUnavailableError if the Redis server is unreachable.
 */
export async function openDatabase(redisUrl?: string): Promise<GatewayDatabase> {
  // Other local processes can connect to the port, so the token must be secret.
  const token = randomBytes(32).toString("base64url");
  const gateway = await startGateway({ port: 0, tokens: token, ...(redisUrl && { redisUrl }) });
  return {
    variables: { UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: token },
    close: () => gateway.close(),
  };
}

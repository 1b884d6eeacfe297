import { createHash, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import { errorBody, type GatewayResponse, JSON_HEADERS } from "../encode-reply.ts";
import type { Engine } from "../engine/engine.ts";
import type { CommandExecutor } from "../execution/command-executor.ts";
import type { FaultRegistry } from "../execution/fault-registry.ts";
import type { FaultTransport } from "../execution/inject-fault.ts";
import type { UsageMeter } from "../execution/usage-meter.ts";
import type { GatewayToken, TokenAccess } from "../options.ts";
import { HttpError } from "./http-error.ts";
import type { ParsedRequestUrl } from "./parse-request.ts";

export interface GatewayDeps {
  engine: Engine;
  executor: CommandExecutor;
  faults: FaultRegistry;
  meter: UsageMeter;
  checkToken: TokenChecker;
  checkAdminToken: TokenChecker | undefined;
  maxRequestBytes: number;
  /** Aborts when the gateway closes. */
  closeSignal: AbortSignal;
}

export interface RequestContext {
  incoming: IncomingMessage;
  outgoing: ServerResponse;
  target: ParsedRequestUrl;
}

export interface AuthorizedContext extends RequestContext {
  access: TokenAccess;
}

/** Any origin can read responses. This is safe because browsers don't send the token automatically. */
export const CORS_HEADERS: Readonly<Record<string, string>> = {
  "access-control-allow-origin": "*",
  "access-control-expose-headers": "upstash-sync-token",
};

/** Allows all requested headers, since clients add their own (telemetry, sync token). */
export const handlePreflight = (context: RequestContext): void => {
  const requestedHeaders = context.incoming.headers["access-control-request-headers"];
  const headers: OutgoingHttpHeaders = {
    ...CORS_HEADERS,
    "access-control-allow-methods": "GET,HEAD,POST,PUT",
    "access-control-max-age": "86400",
    ...(requestedHeaders && {
      "access-control-allow-headers": requestedHeaders,
      vary: "access-control-request-headers",
    }),
  };
  context.outgoing.writeHead(204, headers).end();
};

const ALLOWED_METHODS = new Set(["GET", "HEAD", "POST", "PUT"]);

/** Applies the network delay, then validates the method and token before anything else. */
export const authorize = async (
  { faults, meter, checkToken, closeSignal }: GatewayDeps,
  context: RequestContext,
): Promise<AuthorizedContext> => {
  meter.used.requests++;
  if (faults.requestMs > 0) await delay(faults.requestMs, undefined, { signal: closeSignal });
  if (!ALLOWED_METHODS.has(context.incoming.method ?? "")) throw new HttpError("ERR method not allowed", 405);
  const access = checkToken(context.incoming.headers.authorization, context.target.token);
  if (access === undefined) throw new HttpError("Unauthorized", 401);
  return { ...context, access };
};

const hashToken = (token: string): Buffer => createHash("sha256").update(token).digest();

const BEARER_PATTERN = /^Bearer +([^ ].*)$/i;

/**
 * Returns a token's access level, or `undefined` if the token is invalid or missing. The query token is used only if
 * there's no Authorization header.
 */
export type TokenChecker = (
  authorization: string | undefined,
  queryToken?: string,
) => TokenAccess | undefined;

/** Compares tokens in constant time. */
export const createTokenChecker = (
  tokens: readonly Pick<GatewayToken, "token" | "access">[],
): TokenChecker => {
  const knownTokens = tokens.map(({ token, access }) => ({ digest: hashToken(token), access }));
  return (authorization, queryToken) => {
    const token = authorization === undefined ? queryToken : BEARER_PATTERN.exec(authorization)?.[1];
    if (token === undefined) return undefined;
    const sentDigest = hashToken(token);
    return knownTokens.filter((candidate) => timingSafeEqual(candidate.digest, sentDigest))[0]?.access;
  };
};

export const destroySocket = ({ incoming }: RequestContext): undefined => {
  incoming.socket.destroy();
  return undefined;
};

/**
 * Implements the fault operations for an HTTP request. An `undefined` result means that there's nothing left to send:
 * the response was already sent, or the connection was dropped.
 */
export const httpFaultTransport = (
  context: RequestContext,
  { closeSignal, engine }: GatewayDeps,
): FaultTransport<GatewayResponse | undefined> => ({
  flushScripts: async () => engine.sendInternal(await engine.shared(), ["SCRIPT", "FLUSH"]),
  async pause(ms) {
    if (ms > 0) await delay(ms, undefined, { signal: closeSignal });
  },
  cut: () => destroySocket(context),
  async hang() {
    if (!context.outgoing.closed)
      await once(context.outgoing, "close", { signal: closeSignal }).catch(() => {});
    return destroySocket(context);
  },
  fail(status, error, headers) {
    const lowercaseHeaders = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]);
    return {
      status,
      body: errorBody(error),
      headers: { ...JSON_HEADERS, ...Object.fromEntries(lowercaseHeaders) },
    };
  },
});

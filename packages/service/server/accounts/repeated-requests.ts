import { systemClock } from "@holdfast/sdk";
import { raceTimeout, sha256, sleep } from "@holdfast/sdk/internal";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { token } from "../../protocol/index.ts";
import { inBackground } from "../background-tasks.ts";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import type { Service } from "../instance/service-state.ts";
import { getMatchedRouterEntries } from "../matched-route-entries.ts";
import { Problem } from "../problem-response.ts";
import { randomToken } from "../tokens-and-hashes.ts";
import { parseOrThrow } from "../validate-input.ts";

/**
 * Recognizes repeated admin requests. Clients can't prevent them, because browsers and proxies resend a request by
 * themselves when a reused connection closes.
 */

const RESPONSE_RETENTION_MS = 3_600_000;
/** How long a request blocks its repeats if it can neither finish nor remove its claim. */
const CLAIM_TTL_MS = 10_000;
/** A repeat checks for the first request's response after each delay, and then gives up. */
const POLL_DELAYS_MS = [50, 100, 200, 400, 800, 1600];
/** The action doesn't wait longer than this for each read or write of its record. */
const RECORD_TIMEOUT_MS = 1000;

interface StoredResponse {
  readonly status: ContentfulStatusCode;
  readonly text: string;
}

/**
 * Reads the `Idempotency-Key` header, with or without quotes. The spec (draft-ietf-httpapi-idempotency-key-header)
 * requires them, but many clients omit them.
 */
export function idempotencyKey(c: ServiceContext): string | undefined {
  const header = c.req.header("idempotency-key");
  if (header === undefined) return undefined;
  return parseOrThrow(token, /^"(.*)"$/.exec(header)?.[1] ?? header, "Idempotency-Key");
}

/** Includes the principal, so that a caller who guesses an ID can't reach another's request. */
export async function requestRecordKey(c: ServiceContext, ...identity: readonly unknown[]): Promise<string> {
  const { service, principal } = c.var;
  const digest = await sha256(JSON.stringify([principal.via, principal.id, ...identity]));
  return `${service.namespaceOf(principal)}:svc:request:${digest}`;
}

/** Returns the stored value. Unlike the reply to SET NX, that's still right if the Redis client resent the command. */
export async function setIfAbsent(
  service: Service,
  key: string,
  value: string,
  ttlMs: number,
): Promise<unknown> {
  const pipeline = service.redis.pipeline().set(key, value, { nx: true, px: ttlMs }).get(key);
  return (await awaitReply(pipeline.exec()))[1];
}

/**
 * Wraps a handler so that a request with the same `Idempotency-Key` and input gets the first successful response instead of running
 * again. The response is stored, so it must not contain secrets.
 *
 * If the record can't be written, the handler runs anyway. Operators must be able to revoke a key when the database is
 * full, and to force release a quorum's lock when it's down.
 */
export function oncePerRequest<Input extends { readonly body: object | undefined }>(
  handler: (c: ServiceContext, input: Input) => Response | Promise<Response>,
): typeof handler {
  return async (c, input) => {
    // Editing the reason before a retry doesn't make it another action.
    const { reason: _, ...body } = (input.body ?? {}) as Record<string, unknown>;
    const requestId = idempotencyKey(c);
    if (requestId === undefined) return handler(c, input);
    const { service } = c.var;
    const route = c.get("route") ?? getMatchedRouterEntries(c)[c.req.routeIndex]?.[1].path;
    const key = await requestRecordKey(c, requestId, c.req.method, route, { ...input, body });
    const pendingResponse = claimOrAwaitResponse(service, key).then((stored) =>
      stored ? replay(c, stored) : runAndStore(service, key, async () => handler(c, input)),
    );
    // A Worker would otherwise stop halfway when the connection closes.
    inBackground(c)(pendingResponse);
    return pendingResponse;
  };
}

/** Returns `undefined` if this request should run. */
async function claimOrAwaitResponse(service: Service, key: string): Promise<StoredResponse | undefined> {
  const claim = randomToken();
  for (const delayMs of [0, ...POLL_DELAYS_MS]) {
    if (delayMs > 0) await sleep(systemClock, delayMs);
    const value = await bestEffort(setIfAbsent(service, key, claim, CLAIM_TTL_MS));
    // Once another request is known to be running, a failed read isn't a reason to run too.
    if (value === claim || (value === undefined && delayMs === 0)) return undefined;
    const stored = readStoredObject<StoredResponse>(value);
    if (stored) return stored as StoredResponse;
  }
  throw new Problem("unavailable", "An earlier request with this ID is still running. Retry the request.");
}

async function runAndStore(service: Service, key: string, run: () => Promise<Response>): Promise<Response> {
  const response = await run().catch(async (error) => {
    await bestEffort(service.redis.del(key));
    throw error;
  });
  const stored = JSON.stringify({ status: response.status, text: await response.clone().text() });
  await bestEffort(service.redis.set(key, stored, { px: RESPONSE_RETENTION_MS }));
  return response;
}

function replay(c: ServiceContext, { status, text }: StoredResponse): Response {
  return text === "" ? c.body(null, status) : c.body(text, status, { "content-type": "application/json" });
}

function bestEffort(reply: Promise<unknown>): Promise<unknown> {
  return raceTimeout(systemClock, RECORD_TIMEOUT_MS, reply, undefined).catch(() => undefined);
}

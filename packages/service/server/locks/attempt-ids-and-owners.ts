import type { Claim } from "@holdfast/sdk/commands";
import { hash } from "@holdfast/sdk/internal";
import { base64url } from "jose";
import { idempotencyKey } from "../accounts/repeated-requests.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { stripRetrySuffix } from "../instance/quorum-nodes.ts";
import { isElectionAttempt } from "../inventory/lock-snapshot.ts";
import type { Principal } from "../options/options.ts";
import { validationProblem } from "../problem-response.ts";
import { randomToken } from "../tokens-and-hashes.ts";

/** A claim consists of the secret owner token and the attempt ID, which is bound to the principal. */

interface OwnerAndAttemptId {
  readonly owner?: string | undefined;
  readonly attemptId?: string | undefined;
}

export async function newClaim(c: ServiceContext, input: OwnerAndAttemptId): Promise<Claim> {
  const { owner = randomToken() } = input;
  const attemptId = reconcileAttemptIds(input.attemptId, idempotencyKey(c)) ?? owner;
  return { attempt: await scopeAttemptToPrincipal(c.get("principal"), attemptId), owner };
}

/** For clients that retry and cancel requests. These clients must send both the attempt ID and the owner token. */
export async function requireFullClaim(c: ServiceContext, input: OwnerAndAttemptId): Promise<Claim> {
  const missingFields = [
    ...(hasAttemptId(c, input) ? [] : ["attemptId"]),
    ...(input.owner === undefined ? ["owner"] : []),
  ];
  if (missingFields.length > 0)
    throw validationProblem(missingFields.map((field) => ({ field, detail: "is required." })));
  return newClaim(c, input);
}

/** The store verifies the claim. */
export async function claimForHeldLease(
  c: ServiceContext,
  { owner, attemptId }: { readonly owner: string; readonly attemptId?: string | undefined },
): Promise<Claim> {
  const { principal, service } = c.var;
  const attempt = attemptId ?? (service.nodes ? stripRetrySuffix(owner) : owner);
  // Accept an already bound ID as is, even if another principal acquired the lease. The ID and owner token together
  // grant access to it.
  return {
    attempt: SCOPED_ATTEMPT_ID_PATTERN.test(attempt)
      ? attempt
      : await scopeAttemptToPrincipal(principal, attempt),
    owner,
  };
}

/**
 * Returns the attempt ID for an operation that has no lease, such as a force release. Retries with the same ID are
 * idempotent.
 */
export async function operationAttemptId(c: ServiceContext, attemptId: string | undefined): Promise<string> {
  const id = attemptId ?? idempotencyKey(c);
  return id === undefined ? randomToken() : scopeAttemptToPrincipal(c.get("principal"), id);
}

/** Whether the client can retry and get the same lease. */
export function hasAttemptId(c: ServiceContext, { attemptId }: OwnerAndAttemptId): boolean {
  return attemptId !== undefined || c.req.header("idempotency-key") !== undefined;
}

/** Whether the client can repeat the attempt. Its owner token doubles as the attempt ID if there's no other. */
export function isRepeatable(c: ServiceContext, input: OwnerAndAttemptId): boolean {
  return hasAttemptId(c, input) || input.owner !== undefined;
}

function reconcileAttemptIds(
  bodyAttemptId: string | undefined,
  headerAttemptId: string | undefined,
): string | undefined {
  if (bodyAttemptId !== undefined && headerAttemptId !== undefined && bodyAttemptId !== headerAttemptId)
    throw validationProblem([{ field: "attemptId", detail: "does not match the Idempotency-Key header." }]);
  return bodyAttemptId ?? headerAttemptId;
}

/**
 * Stored attempt IDs are bound to the principal that chose them. A retried acquire returns its attempt's lease,
 * including the owner token, and IDs such as `order-42` are guessable. Binding prevents anyone from getting another
 * principal's lease. Responses contain the bound ID, `hf.<principal>.<attempt>`, which isn't secret. Only the
 * operator's IDs are stored unchanged.
 */
const SCOPED_ATTEMPT_ID_PATTERN = /^hf\.[\w-]{16}\.[\w-]{22}$/;

/** Binds an attempt ID to the principal, for requests that need no owner token (acquire, withdraw, count down). */
async function scopeAttemptToPrincipal(principal: Principal, attemptId: string): Promise<string> {
  if (principal.via === "operator") return attemptId;
  const prefix = await attemptIdPrefix(principal);
  if (!SCOPED_ATTEMPT_ID_PATTERN.test(attemptId))
    return (
      prefix +
      (isElectionAttempt(attemptId)
        ? `election-${await shortHash(attemptId, 13)}`
        : await shortHash(attemptId, 22))
    );
  if (attemptId.startsWith(prefix)) return attemptId;
  throw validationProblem([{ field: "attemptId", detail: "belongs to a different API key or user." }]);
}

/** Whether a user or API key made the attempt, rather than the operator or an SDK. */
export function isPrincipalScopedAttempt(attempt: string): boolean {
  return SCOPED_ATTEMPT_ID_PATTERN.test(attempt);
}

export async function isOwnAttempt(principal: Principal, attempt: string): Promise<boolean> {
  return attempt.startsWith(await attemptIdPrefix(principal));
}

async function attemptIdPrefix({ via, tenant, id }: Principal): Promise<string> {
  // JSON delimits the parts unambiguously.
  return `hf.${await shortHash(JSON.stringify([via, tenant ?? null, id]), 16)}.`;
}

async function shortHash(text: string, length: number): Promise<string> {
  return base64url.encode(await hash("SHA-256", text)).slice(0, length);
}

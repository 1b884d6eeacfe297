import { invalid } from "../core/errors.ts";
import { checkName } from "../core/lock-names-and-keys.ts";
import { checkKnown } from "../core/validate-arguments.ts";
import type { Client } from "./client-interface.ts";
import { clientInternals } from "./client-internals.ts";
import { lockPath } from "./transport/build-requests.ts";
import type { InspectionBody } from "./transport/protocol-types.ts";

/** The holder that `isHeldBy` checks for. */
export interface ExpectedHolder {
  /** The user ID from your own session, which your server puts in the JWT's `sub` claim. */
  readonly user: string;
  /** The fencing token (`lease.fence`) sent by the page. */
  readonly fence: number;
  /**
   * The JWT's `iss` claim. Required if the tenant has multiple issuers, because each could have a user with this `sub`.
   */
  readonly issuer?: string | undefined;
}

/**
 * Checks whether a user currently holds a lock with the given fencing token. Use it on your server before saving. It
 * sends one request and requires the `locks:read` scope for the lock. Only exclusive leases count, because read locks
 * and semaphore permits don't exclude other editors.
 *
 * The lease can still end between the check and your write. To guard against that, store the token with the data and
 * reject lower tokens.
 *
 * @throws HoldfastError `invalid-argument` if `user` isn't a string, `fence` isn't a number, or a required `issuer` is
 * missing; `unavailable` if the service doesn't respond.
 * @example
 * ```ts
 * if (!(await isHeldBy(client, `document:${id}`, { user: session.userId, fence }))) return new Response(null, { status: 409 });
 * ```
 */
export async function isHeldBy(client: Client, name: string, expected: ExpectedHolder): Promise<boolean> {
  const internals = clientInternals.get(client);
  if (!internals) throw invalid("isHeldBy needs a client created by createClient.");
  if (internals.isClosed()) throw invalid("this client is closed.");
  checkName(name);
  const { user, fence, issuer } = checkKnown(expected, ["user", "fence", "issuer"], "isHeldBy option");
  if (typeof user !== "string" || user === "")
    throw invalid("isHeldBy: user must be a string, the sub claim of the user's token.");
  if (typeof fence !== "number")
    throw invalid("isHeldBy: fence must be a number, the lease's fencing token.");
  const { holders, hasSeveralIssuers } = await internals.transport.call(
    { method: "GET", path: lockPath(name), name },
    {},
    ({ body }) => (Array.isArray(body.holders) ? (body as InspectionBody) : undefined),
  );
  if (hasSeveralIssuers && issuer === undefined)
    throw invalid(
      "isHeldBy: the service has multiple issuers, so set issuer to the iss claim of the user's token.",
    );
  const holder = holders.find((candidate) => candidate.fence === fence && candidate.mode === "exclusive");
  return holder?.user === user && (issuer === undefined || holder.issuer === issuer);
}

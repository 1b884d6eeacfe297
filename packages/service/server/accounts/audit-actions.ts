import type { RunOptions } from "@holdfast/sdk";
import { UnacknowledgedError } from "@holdfast/sdk/commands";
import type { AuditEntry } from "../../protocol/index.ts";
import { inBackground } from "../background-tasks.ts";
import { toProblem } from "../instance/error-to-problem-details.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import type { KeyRecord } from "./api-key-records.ts";
import { toActor, writeAuditEntry } from "./audit-log.ts";

// Decides which privileged actions get an audit entry: those that took effect, and those that may have. The second kind
// can't be left to the caller's retry, which may never come or may find nothing left to do.

/** `tenant` says whose log gets the entry. Default: the caller's tenant. */
type ActionEntry = Pick<AuditEntry, "action" | "target" | "reason"> & {
  readonly tenant?: string | undefined;
};

interface Outcomes<Result> {
  /** Default: every result means that it did. */
  tookEffect?(result: Result): boolean;
  /** Whether a resent command could get this result because its first copy took effect. */
  mayHideEffect?(result: Result): boolean;
  /** Set it if `run` can resend its command without calling `onRetry`. */
  readonly mayBeResent?: boolean;
}

const UNCONFIRMED_REASON = "Unconfirmed, because the database didn't acknowledge it.";

/** Runs a privileged action and records it. `run` must pass `options` to the store, which reports retries through them. */
export function runAudited<Result>(
  c: ServiceContext,
  entry: ActionEntry,
  run: (options: Pick<RunOptions, "onRetry">) => Promise<Result>,
  { tookEffect = () => true, mayHideEffect, mayBeResent = false }: Outcomes<Result> = {},
): Promise<Result> {
  const unconfirmedEntry = { ...entry, reason: `${UNCONFIRMED_REASON} ${entry.reason ?? ""}`.trim() };
  const pendingResult = run({ onRetry: () => (mayBeResent = true) }).then(
    (result) => {
      if (tookEffect(result)) recordAction(c, entry);
      else if (mayBeResent && mayHideEffect?.(result)) recordAction(c, unconfirmedEntry);
      return result;
    },
    (error: unknown) => {
      const isUnknown =
        error instanceof UnacknowledgedError || ["unavailable", "internal"].includes(toProblem(error).code);
      // A rejection only rules out the copy that it answers.
      if (isUnknown || mayBeResent) recordAction(c, unconfirmedEntry);
      throw error;
    },
  );
  // A Worker would otherwise stop before the entry if the client disconnects, or if another action in the request fails.
  inBackground(c)(pendingResult);
  return pendingResult;
}

/** Never delays the response or throws, because the action has already happened. */
export function recordAction(c: ServiceContext, { tenant, ...entry }: ActionEntry): void {
  const { service, principal } = c.var;
  const namespace = service.namespaceOf({ tenant: tenant ?? principal.tenant });
  inBackground(c)(writeAuditEntry(c, namespace, { ...toActor(principal), ...entry }));
}

/** Describes the key in the entry, because its ID means nothing once it's revoked. */
export function keyChangeEntry(
  action: "key-created" | "key-revoked",
  { id, label, scopes, prefixes, tenant }: KeyRecord,
): ActionEntry {
  const names = prefixes.includes("")
    ? "all names"
    : prefixes.map((prefix) => JSON.stringify(prefix)).join(", ");
  return { action, target: id, reason: `${label}: ${scopes.join(" ")} on ${names}`, tenant };
}

import {
  checkHistory,
  type HistoryEvent,
  type Invoked,
  type Violation,
} from "../../../packages/dev/testing/history/index.ts";
import type { SimulatedServer, Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import { FAULT_AFTERMATH_MS, NAMESPACE, PROMPT_RESPONSE_MS } from "../code-under-test.ts";
import type { Recorder } from "../history-recorder.ts";
import { parseStoredLock } from "../parse-stored-lock.ts";

/** The `checkHistory` checks that need only client events. A quorum's waiter order is best effort. */
const CHECKS = [
  "well-formed",
  "exclusion",
  "fences",
  "effects",
  "answers",
  "once",
  "lasting",
  "loss",
  "liveness",
] as const;

/** Checks what the clients saw and what the resource accepted. */
export function checkQuorum(history: readonly HistoryEvent[]): Violation[] {
  const options = { checks: CHECKS, promptMs: PROMPT_RESPONSE_MS, aftermathMs: FAULT_AFTERMATH_MS };
  return [...checkHistory(history, options), ...findStaleWrites(history)];
}

/**
 * Finds writes that the resource accepted after a write from a later lease. Leases are ordered by time here, not by
 * fencing token.
 */
function findStaleWrites(history: readonly HistoryEvent[]): Violation[] {
  const requestTimes = new Map<string, number>();
  const grantTimes = new Map<string, number>();
  const latestWrites = new Map<string, { op: string; requestedAt: number }>();
  const violations: Violation[] = [];
  for (const event of history) {
    if (event.type === "invoked") requestTimes.set(event.op, event.at);
    else if (event.type === "granted") grantTimes.set(event.op, event.at);
    else if (event.type === "effect" && event.accepted) {
      const { at, op, name } = event;
      const previousWrite = latestWrites.get(name);
      const requestedAt = requestTimes.get(op) ?? 0;
      if (previousWrite && (grantTimes.get(op) ?? 0) < previousWrite.requestedAt)
        violations.push({
          promise: "writes",
          at,
          ops: [op, previousWrite.op],
          text: `a write of op ${op} to "${name}" was taken after one of op ${previousWrite.op}, which was asked for when op ${op} had been granted`,
        });
      if (!previousWrite || requestedAt > previousWrite.requestedAt)
        latestWrites.set(name, { op, requestedAt });
    }
  }
  return violations;
}

/** Returns the operation that holds a node's vote for a lock, and the time remaining. */
function voteOf(server: SimulatedServer, name: string): { op: string; leftMs: number } | undefined {
  const record = server.command("GET", `${NAMESPACE}:{${name}}`) as string | null;
  const [holder] = parseStoredLock({ record: record ?? undefined, holders: [], queue: [] }).holders;
  const leftMs = Math.round((holder?.until ?? 0) - server.wallMs());
  return holder && leftMs > 0 ? { op: holder.op, leftMs } : undefined;
}

/**
 * Checks for votes left behind by finished attempts. A leftover vote delays other callers until it expires, and enough
 * of them block the lock.
 */
export function watchLeftovers({ time, servers, onFault }: Simulation, names: readonly string[]) {
  const violations: Violation[] = [];
  const invocations = new Map<string, { at: number; client: string }>();
  const completions = new Map<string, { at: number; description: string }>();
  const deadClients = new Set<string>();
  const reportedOperations = new Set<string>();
  onFault(({ kind, client }) => {
    if (kind === "kill" && client !== undefined) deadClients.add(client);
  });

  function checkVotes(fromMs: number): void {
    for (const [i, server] of servers.entries())
      for (const name of names) {
        const vote = voteOf(server, name);
        if (!vote) continue;
        const { op, leftMs } = vote;
        const [invocation, completion] = [invocations.get(op), completions.get(op)];
        if (
          !invocation ||
          invocation.at < fromMs ||
          deadClients.has(invocation.client) ||
          reportedOperations.has(op)
        )
          continue;
        if (!completion || completion.at + PROMPT_RESPONSE_MS > time.nowMs) continue;
        reportedOperations.add(op);
        const text = `op ${op} ${completion.description} at ${completion.at.toFixed(1)}, and redis-${i + 1} has its vote for "${name}" for ${leftMs} ms to come`;
        violations.push({ promise: "leftovers", at: time.nowMs, ops: [op], text });
      }
  }

  return {
    violations,
    onEvent(event: HistoryEvent) {
      if (event.type === "invoked") invocations.set(event.op, event);
      else if (event.type === "failed" || event.type === "unknown" || event.type === "released") {
        const description =
          event.type === "released" ? `ended its lease (${event.outcome})` : `ended as ${event.type}`;
        completions.set(event.op, { at: event.at, description });
      }
    },
    /** Checks at `atMs` that no finished attempt that started at or after `fromMs` still holds a vote. */
    scheduleCheck(atMs: number, fromMs: number) {
      time.at(atMs, () => checkVotes(fromMs));
    },
  };
}

/**
 * For calls started at or after `fromMs`, checks that a majority holds each granted lease for its full TTL, minus the
 * voting time.
 */
export function watchGrants({ servers }: Simulation, fromMs: number, report: Recorder["report"]) {
  const calls = new Map<string, Invoked>();
  return (event: HistoryEvent): void => {
    if (event.type === "invoked" && event.at >= fromMs) calls.set(event.op, event);
    const call = event.type === "granted" ? calls.get(event.op) : undefined;
    if (!call) return;
    const { op, names, ttlMs = 0 } = call;
    const minMs = ttlMs - PROMPT_RESPONSE_MS;
    for (const name of names) {
      const votes = servers.map((server) => voteOf(server, name));
      const fullTtlVotes = votes.filter((vote) => vote?.op === op && vote.leftMs >= minMs).length;
      if (fullTtlVotes > servers.length / 2) continue;
      report(
        "whole-lease",
        `op ${op} asked for ${ttlMs} ms of "${name}", and only ${fullTtlVotes} nodes hold it so long`,
        [op],
      );
    }
  };
}

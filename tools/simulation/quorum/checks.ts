import {
  checkHistory,
  type HistoryEvent,
  type Invoked,
  type Violation,
} from "../../../packages/dev/testing/history/index.ts";
import type { SimulatedServer, Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import { FELT_MS, NAMESPACE, PROMPT_MS } from "../code-under-test.ts";
import type { Recorder } from "../recorder.ts";
import { readName } from "../stored-lock.ts";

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
  const options = { checks: CHECKS, promptMs: PROMPT_MS, aftermathMs: FELT_MS };
  return [...checkHistory(history, options), ...writesOfOlderGrants(history)];
}

/**
 * Finds writes that the resource accepted after a write from a later lease. Leases are ordered by time here, not by
 * fencing token.
 */
function writesOfOlderGrants(history: readonly HistoryEvent[]): Violation[] {
  const asked = new Map<string, number>();
  const granted = new Map<string, number>();
  const newest = new Map<string, { op: string; askedAt: number }>();
  const found: Violation[] = [];
  for (const event of history) {
    if (event.type === "invoked") asked.set(event.op, event.at);
    else if (event.type === "granted") granted.set(event.op, event.at);
    else if (event.type === "effect" && event.accepted) {
      const { at, op, name } = event;
      const before = newest.get(name);
      const askedAt = asked.get(op) ?? 0;
      if (before && (granted.get(op) ?? 0) < before.askedAt)
        found.push({
          promise: "writes",
          at,
          ops: [op, before.op],
          text: `a write of op ${op} to "${name}" was taken after one of op ${before.op}, which was asked for when op ${op} had been granted`,
        });
      if (!before || askedAt > before.askedAt) newest.set(name, { op, askedAt });
    }
  }
  return found;
}

/** Returns the operation that holds a node's vote for a lock, and the time remaining. */
function voteOf(server: SimulatedServer, name: string): { op: string; leftMs: number } | undefined {
  const record = server.command("GET", `${NAMESPACE}:{${name}}`) as string | null;
  const [holder] = readName({ record: record ?? undefined, holders: [], queue: [] }).holders;
  const leftMs = Math.round((holder?.until ?? 0) - server.wallMs());
  return holder && leftMs > 0 ? { op: holder.op, leftMs } : undefined;
}

/**
 * Checks for votes left behind by finished attempts. A leftover vote delays other callers until it expires, and enough
 * of them block the lock.
 */
export function watchLeftovers({ time, servers, onFault }: Simulation, names: readonly string[]) {
  const violations: Violation[] = [];
  const asked = new Map<string, { at: number; client: string }>();
  const over = new Map<string, { at: number; how: string }>();
  const dead = new Set<string>();
  const reported = new Set<string>();
  onFault(({ kind, client }) => {
    if (kind === "kill" && client !== undefined) dead.add(client);
  });

  function look(fromMs: number): void {
    for (const [i, server] of servers.entries())
      for (const name of names) {
        const vote = voteOf(server, name);
        if (!vote) continue;
        const { op, leftMs } = vote;
        const [begun, ended] = [asked.get(op), over.get(op)];
        if (!begun || begun.at < fromMs || dead.has(begun.client) || reported.has(op)) continue;
        if (!ended || ended.at + PROMPT_MS > time.nowMs) continue;
        reported.add(op);
        const text = `op ${op} ${ended.how} at ${ended.at.toFixed(1)}, and redis-${i + 1} has its vote for "${name}" for ${leftMs} ms to come`;
        violations.push({ promise: "leftovers", at: time.nowMs, ops: [op], text });
      }
  }

  return {
    violations,
    hear(event: HistoryEvent) {
      if (event.type === "invoked") asked.set(event.op, event);
      else if (event.type === "failed" || event.type === "unknown" || event.type === "released") {
        const how =
          event.type === "released" ? `ended its lease (${event.outcome})` : `ended as ${event.type}`;
        over.set(event.op, { at: event.at, how });
      }
    },
    /** Checks at `atMs` that no finished attempt that started at or after `fromMs` still holds a vote. */
    lookAt(atMs: number, fromMs: number) {
      time.at(atMs, () => look(fromMs));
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
    const minMs = ttlMs - PROMPT_MS;
    for (const name of names) {
      const votes = servers.map((server) => voteOf(server, name));
      const whole = votes.filter((vote) => vote?.op === op && vote.leftMs >= minMs).length;
      if (whole > servers.length / 2) continue;
      report(
        "whole-lease",
        `op ${op} asked for ${ttlMs} ms of "${name}", and only ${whole} nodes hold it so long`,
        [op],
      );
    }
  };
}

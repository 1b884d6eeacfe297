import type { Holder, Inspection, Waiter } from "@holdfast/sdk";
import { moment, span, table } from "./text.ts";

/** Formats a lock for the stable `--json` output. Times are ISO 8601, from the local clock. */
export function lockJson(lock: Inspection): object {
  const { name, kind = null, held, capacity, used, waiting, lastFence } = lock;
  return {
    name,
    kind,
    held,
    capacity: kind === null || kind === "readwrite" ? null : capacity,
    used,
    waiting,
    lastFence,
    holders: lock.holders.map((holder) => {
      const { fence, expiresAt } = holder;
      const renewedAt = holder.renewedAt;
      const times = {
        renewedAt: renewedAt === undefined ? null : moment(renewedAt),
        expiresAt: moment(expiresAt),
      };
      return { ...contender(holder), fence, ...times };
    }),
    waiters: lock.waiters.map((waiter) => ({
      ...contender(waiter),
      position: waiter.position,
      gone: waiter.gone ?? false,
    })),
  };
}

function contender({ hash, mode, weight, since, metadata = null }: Holder | Waiter): object {
  return { hash, mode, weight, since: moment(since), metadata };
}

export function locksText(locks: readonly Inspection[]): string {
  if (locks.length === 0) return "No locks.";
  const rows = locks.map((lock) => {
    const { name, kind = "-", holders } = lock;
    const [first] = holders;
    const lastEnd = Math.max(...holders.map(({ expiresAt }) => expiresAt));
    const held = first ? [ago(first.since), until(lastEnd), describeHolder(first.metadata)] : ["-", "-", "-"];
    return [name, kind, state(lock), queue(lock), ...held];
  });
  return table(["NAME", "KIND", "STATE", "WAITING", "HELD FOR", "FREE IN", "BY"], rows);
}

export function lockText(lock: Inspection): string {
  const { name, kind = "-", lastFence, holders, waiters, waiting } = lock;
  const parts = [
    table(["NAME", "KIND", "STATE", "LAST FENCE"], [[name, kind, state(lock), lastFence || "-"]]),
  ];
  if (holders.length > 0)
    parts.push(
      table(
        ["HOLDER", "MODE", "WEIGHT", "FENCE", "HELD FOR", "FREE IN", "RENEWED", "METADATA"],
        holders.map((holder) => {
          const { hash, mode, weight, fence, since, expiresAt, metadata } = holder;
          const renewedAt = holder.renewedAt;
          const renewed = renewedAt === undefined ? "never" : `${ago(renewedAt)} ago`;
          return [short(hash), mode, weight, fence, ago(since), until(expiresAt), renewed, data(metadata)];
        }),
      ),
    );
  if (waiters.length > 0)
    parts.push(
      table(
        ["WAITER", "PLACE", "MODE", "WEIGHT", "WAITS FOR", "METADATA"],
        waiters.map(({ hash, position, mode, weight, since, metadata, gone }) => {
          return [
            short(hash),
            gone ? `${position} (gone)` : position,
            mode,
            weight,
            ago(since),
            data(metadata),
          ];
        }),
      ),
    );
  if (waiting > waiters.length) parts.push(`and ${waiting - waiters.length} more waiters`);
  return parts.join("\n\n");
}

/** Waiters that disconnected or timed out (`gone`) stay queued until their turn, so they're counted separately. */
function queue({ waiting, waiters }: Inspection): string {
  const gone = waiters.filter((waiter) => waiter.gone).length;
  return gone === 0 ? String(waiting) : `${waiting - gone} (+${gone} gone)`;
}

function state({ held, kind, used, capacity, holders }: Inspection): string {
  if (!held) return "free";
  if (kind === "semaphore") return `${used} of ${capacity}`;
  if (kind === "readwrite" && holders[0]?.mode === "shared") return `${used} reading`;
  return kind === "readwrite" ? "writing" : "held";
}

/** Formats the host and PID that the CLI stores in lease metadata. */
function describeHolder(metadata: unknown): string {
  const { host, pid } = (metadata ?? {}) as { host?: unknown; pid?: unknown };
  return typeof host === "string" ? `${host}${typeof pid === "number" ? `:${pid}` : ""}` : "-";
}

function short(hash: string): string {
  return hash.slice(0, 10);
}

function data(metadata: unknown): string {
  return metadata === undefined || metadata === null ? "-" : JSON.stringify(metadata);
}

function ago(ms: number): string {
  return span(Date.now() - ms);
}

function until(ms: number): string {
  return span(ms - Date.now());
}

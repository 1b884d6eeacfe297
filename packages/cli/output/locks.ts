import type { Holder, Inspection, Waiter } from "@holdfast/sdk";
import { formatDuration, formatTable, formatTimestamp } from "./terminal-text.ts";

/** Formats a lock for the stable `--json` output. Times are ISO 8601, from the local clock. */
export function lockToJson(lock: Inspection): object {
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
      const formattedTimes = {
        renewedAt: renewedAt === undefined ? null : formatTimestamp(renewedAt),
        expiresAt: formatTimestamp(expiresAt),
      };
      return { ...holderOrWaiterToJson(holder), fence, ...formattedTimes };
    }),
    waiters: lock.waiters.map((waiter) => ({
      ...holderOrWaiterToJson(waiter),
      position: waiter.position,
      gone: waiter.gone ?? false,
    })),
  };
}

function holderOrWaiterToJson({ hash, mode, weight, since, metadata = null }: Holder | Waiter): object {
  return { hash, mode, weight, since: formatTimestamp(since), metadata };
}

export function formatLocks(locks: readonly Inspection[]): string {
  if (locks.length === 0) return "No locks.";
  const heldFirst = locks.toSorted((a, b) => Number(b.held) - Number(a.held));
  const rows = heldFirst.map((lock) => {
    const { name, kind = "-", holders } = lock;
    const [firstHolder] = holders;
    const latestExpiry = Math.max(...holders.map(({ expiresAt }) => expiresAt));
    const holderColumns = firstHolder
      ? [timeSince(firstHolder.since), timeUntil(latestExpiry), describeHolder(firstHolder.metadata)]
      : ["-", "-", "-"];
    return [name, kind, formatLockState(lock), formatWaiterCount(lock), ...holderColumns];
  });
  return formatTable(["NAME", "KIND", "STATE", "WAITING", "HELD FOR", "FREE IN", "BY"], rows);
}

export function formatLock(lock: Inspection): string {
  const { name, kind = "-", lastFence, holders, waiters, waiting } = lock;
  const sections = [
    formatTable(
      ["NAME", "KIND", "STATE", "LAST FENCE"],
      [[name, kind, formatLockState(lock), lastFence || "-"]],
    ),
  ];
  if (holders.length > 0)
    sections.push(
      formatTable(
        ["HOLDER", "MODE", "WEIGHT", "FENCE", "HELD FOR", "FREE IN", "RENEWED", "METADATA"],
        holders.map((holder) => {
          const { hash, mode, weight, fence, since, expiresAt, metadata } = holder;
          const renewedAt = holder.renewedAt;
          const renewedText = renewedAt === undefined ? "never" : `${timeSince(renewedAt)} ago`;
          return [
            shortHash(hash),
            mode,
            weight,
            fence,
            timeSince(since),
            timeUntil(expiresAt),
            renewedText,
            formatMetadata(metadata),
          ];
        }),
      ),
    );
  if (waiters.length > 0)
    sections.push(
      formatTable(
        ["WAITER", "PLACE", "MODE", "WEIGHT", "WAITS FOR", "METADATA"],
        waiters.map(({ hash, position, mode, weight, since, metadata, gone }) => {
          return [
            shortHash(hash),
            gone ? `${position} (gone)` : position,
            mode,
            weight,
            timeSince(since),
            formatMetadata(metadata),
          ];
        }),
      ),
    );
  if (waiting > waiters.length) sections.push(`and ${waiting - waiters.length} more waiters`);
  return sections.join("\n\n");
}

/** Waiters that disconnected or timed out (`gone`) stay queued until their turn, so they're counted separately. */
function formatWaiterCount({ waiting, waiters }: Inspection): string {
  const departedWaiterCount = waiters.filter((waiter) => waiter.gone).length;
  return departedWaiterCount === 0
    ? String(waiting)
    : `${waiting - departedWaiterCount} (+${departedWaiterCount} gone)`;
}

function formatLockState({ held, kind, used, capacity, holders }: Inspection): string {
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

function shortHash(hash: string): string {
  return hash.slice(0, 10);
}

function formatMetadata(metadata: unknown): string {
  return metadata === undefined || metadata === null ? "-" : JSON.stringify(metadata);
}

function timeSince(timestampMs: number): string {
  return formatDuration(Date.now() - timestampMs);
}

function timeUntil(timestampMs: number): string {
  return formatDuration(timestampMs - Date.now());
}

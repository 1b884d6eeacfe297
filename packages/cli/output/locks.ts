import type { Holder, Inspection, Waiter } from "@holdfast/sdk";
import { hasUnlistedHolders } from "@holdfast/sdk/internal";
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
      ? [
          timeSince(firstHolder.since),
          // Unlisted holders expire last.
          `${hasUnlistedHolders(lock) ? "at least " : ""}${timeUntil(latestExpiry)}`,
          describeHolders(holders),
        ]
      : ["-", "-", "-"];
    return [name, kind, formatLockState(lock), formatWaiterCount(lock), ...holderColumns];
  });
  return formatTable(["NAME", "KIND", "STATE", "WAITING", "HELD FOR", "FREE IN", "BY"], rows);
}

export function formatLock(lock: Inspection): string {
  const { name, kind = "-", lastFence, holders, waiters, waiting } = lock;
  // A writer's weight is the lock's whole capacity, which would only confuse.
  const modeColumns = ({ mode, weight }: Holder | Waiter) =>
    kind === "readwrite" ? [mode === "shared" ? "reader" : "writer", "-"] : [mode, weight];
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
          const { hash, fence, since, expiresAt, metadata } = holder;
          const renewedAt = holder.renewedAt;
          const renewedText = renewedAt === undefined ? "never" : `${timeSince(renewedAt)} ago`;
          return [
            shortHash(hash),
            ...modeColumns(holder),
            fence,
            timeSince(since),
            timeUntil(expiresAt),
            renewedText,
            formatMetadata(metadata),
          ];
        }),
      ),
    );
  if (hasUnlistedHolders(lock)) sections.push(describeUnlistedHolders(lock));
  if (waiters.length > 0)
    sections.push(
      formatTable(
        ["WAITER", "PLACE", "MODE", "WEIGHT", "WAITS FOR", "METADATA"],
        waiters.map((waiter) => {
          const { hash, position, since, metadata, gone } = waiter;
          return [
            shortHash(hash),
            gone ? `${position} (gone)` : position,
            ...modeColumns(waiter),
            timeSince(since),
            formatMetadata(metadata),
          ];
        }),
      ),
    );
  if (waiting > waiters.length) sections.push(`and ${waiting - waiters.length} more waiters`);
  return sections.join("\n\n");
}

/** An inspection has the unlisted holders' total weight, but not their number. */
function describeUnlistedHolders({ kind, used, holders }: Inspection): string {
  const weight = holders.reduce((rest, holder) => rest - holder.weight, used);
  const plural = weight === 1 ? "" : "s";
  return `and ${weight} more ${kind === "readwrite" ? `reader${plural}` : `permit${plural} in use by unlisted holders`}`;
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
function describeHolders(holders: readonly Holder[]): string {
  const { host, pid } = (holders[0]?.metadata ?? {}) as { host?: unknown; pid?: unknown };
  if (typeof host !== "string") return "-";
  return `${host}${typeof pid === "number" ? `:${pid}` : ""}${holders.length > 1 ? " and others" : ""}`;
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

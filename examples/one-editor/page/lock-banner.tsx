import type { UseLock } from "holdfast/react";
import { isOutdated } from "./session.ts";

interface LockBannerProps {
  readonly lock: UseLock;
  /** Whether the text has been loaded for editing under the current lease. */
  readonly isOpen: boolean;
  /** Whether the last request for the text succeeded. Polls notice an outage long before the next renewal does. */
  readonly isConnected: boolean;
  readonly openError: Error | undefined;
  readonly canFinish: boolean;
  readonly onFinish: () => void;
  readonly onTakeOver: () => void;
}

export function LockBanner(props: LockBannerProps) {
  const { lock, isOpen, isConnected, openError, canFinish, onFinish, onTakeOver } = props;
  const isAtRisk = lock.status === "held" && (lock.error || openError || (isOpen && !isConnected));
  const tone = isAtRisk ? "at-risk" : lock.status === "held" && !isOpen ? "opening" : lock.status;
  return (
    <div className={`banner ${tone}`}>
      <p role="status">{describe(props)}</p>
      {lock.status === "held" && (
        <button type="button" disabled={!canFinish} onClick={onFinish}>
          {lock.waiters.length > 0 ? "Save and hand over" : "Done"}
        </button>
      )}
      {lock.status === "waiting" && lock.holder && (
        <button type="button" onClick={onTakeOver}>
          {lock.holder.isYou ? "Edit here" : "Take over"}
        </button>
      )}
      {(lock.status === "idle" || lock.status === "lost" || lock.status === "failed") && (
        <button type="button" onClick={lock.retry}>
          Edit again
        </button>
      )}
    </div>
  );
}

function describe({ lock, isOpen, isConnected, openError }: LockBannerProps): string {
  const { holder, waiters } = lock;
  switch (lock.status) {
    case "held":
      if (openError && isOutdated(openError)) return openError.message;
      if (lock.error || (isOpen && !isConnected))
        return "The connection is failing. You may soon lose your turn to edit.";
      if (!isOpen) return openError ? `Opening failed. ${openError.message} Retrying…` : "Connecting…";
      return waiters[0] ? `You are editing. ${nameOf(waiters[0])} is waiting.` : "You are editing.";
    case "waiting":
      if (!holder || !lock.position) return "Connecting…";
      return `${nameOf(holder)} is editing. You are number ${lock.position} in the queue.`;
    case "offline":
      return "You are offline. You can edit as soon as the connection is back.";
    case "lost":
      return lock.takenBy ? `${nameOf(lock.takenBy)} took over.` : "You lost the lock.";
    case "idle":
      return lock.reason === "inactivity" ? "You were away, so others may edit now." : "You are reading.";
    case "failed":
      return lock.error.message;
  }
}

function nameOf({ isYou, user }: UseLock["waiters"][number]): string {
  return isYou ? "Your other tab" : (user ?? "Somebody");
}

import { useEffect, useState } from "react";
import { isOutage } from "./session.ts";

interface EditorState {
  readonly isConnected: boolean;
  readonly hasUnconfirmedSave: boolean;
  readonly hasLock: boolean;
}

/**
 * The error message for the user's last action, if it failed. It's cleared on the next action, when the last save
 * is confirmed or discarded, or when the user next gets the lock.
 */
export function useFailure({ isConnected, hasUnconfirmedSave, hasLock }: EditorState) {
  const [failed, setFailed] = useState<{ readonly action: string; readonly error: Error }>();

  useEffect(() => {
    if (!hasUnconfirmedSave) setFailed(undefined);
  }, [hasUnconfirmedSave]);

  useEffect(() => {
    if (hasLock) setFailed(undefined);
  }, [hasLock]);

  /** The returned function resolves to true if the action succeeded. */
  const showingFailure = (action: string, act: () => Promise<void>) => async () => {
    setFailed(undefined);
    try {
      await act();
      return true;
    } catch (error) {
      setFailed({ action, error: error as Error });
      return false;
    }
  };
  const failure = failed && `${summarize(failed.action, failed.error)}${explain(failed.error, isConnected)}`;
  return { failure, showingFailure };
}

const summarize = (action: string, error: Error): string =>
  action === "Saving" && isOutage(error) ? "The save couldn't be confirmed." : `${action} failed.`;

/** After reconnecting, stop mentioning the outage but still report the action's outcome. */
const explain = (error: Error, isConnected: boolean) =>
  isConnected && isOutage(error) ? "" : ` ${error.message}`;

import { taskLock } from "@holdfast/sdk/cron";
import { type ExplainedKey, explainKey, hasCode } from "@holdfast/sdk/internal";
import { canAccessName } from "../../../protocol/allowed-lock-names.ts";
import { ApiError, newRequestId } from "../api/client.ts";
import type { Session } from "./session.ts";

export function canReadOnceKey({ me }: Session, key: string): boolean {
  return canAccessName(me, taskLock({ once: key }));
}

/** Returns `undefined` if the `once` key is free. */
export async function loadOnceKey(
  { api }: Session,
  key: string,
  options?: { withResult: boolean },
): Promise<ExplainedKey | undefined> {
  try {
    return await explainKey(
      { look: (request) => api.send(newRequestId(), "POST", "/v1/tasks/look", request) },
      key,
      options,
    );
  } catch (error) {
    // `refused` means that a newer version of Holdfast wrote the record.
    throw hasCode(error, "refused") ? new ApiError(409, error.code, error.message) : error;
  }
}

import { decodeList } from "../../core/commands/decode-replies.ts";
import type { Reply } from "../../core/index.ts";
import { decodeBegin } from "../../runs/commands/decode-replies.ts";
import type { BeginReply } from "../../runs/commands/task-commands.ts";

/** Decodes the reply of `begin.lua`, where `succeeded` and `running` end with that run's details. */
export function decodeJobBegin(reply: Reply): BeginReply {
  const beginReply = decodeBegin(reply);
  if (beginReply.state !== "succeeded" && beginReply.state !== "running") return beginReply;
  try {
    const { metadata } = JSON.parse(String(decodeList(reply).at(-1)));
    return { ...beginReply, ...(metadata !== undefined && { metadata }) };
  } catch {
    // The details are empty if the run is no longer in the history.
    return beginReply;
  }
}

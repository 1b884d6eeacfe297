import { decodeList, decodeMetadata } from "../../core/commands/decode-replies.ts";
import type { Reply } from "../../core/index.ts";
import { decodeBegin, isJobUnlisted } from "../../runs/commands/decode-replies.ts";
import type { DeliveryStartReply } from "../../runs/commands/piggyback-job-commands.ts";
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

/** Decodes the job's part of the reply of `acquire-and-begin-job.lua`. */
export function decodeDeliveryStart(reply: Reply): DeliveryStartReply {
  const [state, , , fence, metadata] = decodeList(reply);
  return {
    ...decodeJobBegin(reply),
    ...(isJobUnlisted(reply) && { isUnlisted: true }),
    ...(state === "running" &&
      metadata !== undefined && { holder: { fence: Number(fence), metadata: decodeMetadata(metadata) } }),
  };
}

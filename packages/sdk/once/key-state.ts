import { newerFormatError } from "../runs/commands/decode-replies.ts";
import type { TaskRecord } from "../runs/commands/task-commands.ts";
import type { OnceState } from "./outcome-types.ts";

/** @throws HoldfastError `refused` if a newer version wrote the record. */
export function keyStateOf({ state, error }: TaskRecord): OnceState["state"] {
  switch (state) {
    case "succeeded":
      return "remembered";
    case "failed":
      // A failure with no error means the call was canceled, so report the key as free.
      return error === null ? "free" : state;
    case "running":
      return state;
    case "abandoned":
      return "interrupted";
    case "idle":
      return "free";
    case "unknown":
      throw newerFormatError();
  }
}

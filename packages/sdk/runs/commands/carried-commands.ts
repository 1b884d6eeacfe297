import { garbage } from "../../core/commands/replies.ts";
import type {
  AcquireArguments,
  AcquiredWith,
  ReleaseArguments,
  ReleasedWith,
} from "../../core/commands/work.ts";
import type { Reply, RunOptions } from "../../core/index.ts";
import { newerFormat } from "./replies.ts";
import type { FinishReply } from "./task-commands.ts";

/** The reply to an end that travels with the release. */
export type FinishedWithRelease = ReleasedWith<FinishReply["state"]>;

/**
 * The commands of a task that travel with the grant and the release of its lock. Repeating one changes nothing. `once`
 * and jobs each have their own requests and replies.
 */
export interface CarriedCommands<Call, Start extends Call, Started, End> {
  acquireAndBegin(ask: Start, ...acquire: AcquireArguments): Promise<AcquiredWith<Started>>;
  finishAndRelease(ask: End, ...release: ReleaseArguments): Promise<FinishedWithRelease>;
  /** Cancels the attempt that a call without a reply may have begun. */
  withdrawStart(call: Call, options: RunOptions): Promise<unknown>;
}

export function decodeFinishWithRelease({ wasHeld, work }: ReleasedWith<Reply>): FinishedWithRelease {
  if (work === "recorded" || work === "stale") return { wasHeld, work };
  throw work === "newer" ? newerFormat() : garbage();
}

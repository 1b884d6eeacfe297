import type { TryFailure } from "./retry.ts";
import type { Reply } from "./store.ts";

/** The reply to a command: its result or the server's error message. */
export type CommandReply = { readonly result: Reply } | { readonly error: string };

/**
 * Whether a reply is Redis's `QUEUED`. A proxy that pools connections can put a command into another client's open
 * transaction. The command then usually runs, but its real reply is lost.
 */
export function isQueuedReply(reply: object | undefined): boolean {
  return (reply as { result?: unknown } | undefined)?.result === "QUEUED";
}

export type ReplyPair = readonly [reply: CommandReply, nextCommand?: CommandReply | undefined];

/** Returns the follow-up command to send on the same connection, given the attempt's time limit. */
export type BuildFollowUpCommand = (limitMs: number) => readonly string[];

/** Sends a command, immediately followed by `nextCommand`. Rejects if there's no response. */
export type SendCommand = (
  command: readonly string[],
  nextCommand?: BuildFollowUpCommand,
) => Promise<ReplyPair>;

/** The outcome of a command: the server's reply, or why there wasn't one. */
export type SendOutcome = CommandReply | TryFailure;

/**
 * Sends commands in order on one connection and returns their outcomes. See `Transport.send`.
 *
 * @param onResend - Must be called before resending the commands, because they may have already run.
 */
export type SendCommands = (
  commands: readonly (readonly string[])[],
  signal: () => AbortSignal,
  onResend?: () => void,
) => Promise<readonly SendOutcome[]>;

import type { TryFailure } from "./retry.ts";
import type { Reply } from "./store.ts";

/** The answer to a command: its result, or the server's error line. */
export type CommandReply = { readonly result: Reply } | { readonly error: string };

/** The replies to a command and to the one that was sent right after it. */
export type Replies = readonly [reply: CommandReply, next?: CommandReply | undefined];

/** Returns the command to send right after another one, on the same connection, in a try of `limitMs`. */
export type NextCommand = (limitMs: number) => readonly string[];

/** Sends a command, and `next` right after it. Rejects if there is no answer. */
export type SendCommand = (command: readonly string[], next?: NextCommand) => Promise<Replies>;

/** What became of one command: the server's reply, or the reason why there is none. */
export type SendOutcome = CommandReply | TryFailure;

/**
 * Sends commands in this order on one connection, and returns what became of each. See `Transport.send`.
 *
 * @param onResend - Must be called before the commands are sent again, since they may have run.
 */
export type SendCommands = (
  commands: readonly (readonly string[])[],
  signal: () => AbortSignal,
  onResend?: () => void,
) => Promise<readonly SendOutcome[]>;

import {
  CrossSlotError,
  type ErrorCode,
  HoldfastError,
  OutageError,
  type RefusalReason,
  UnacknowledgedError,
} from "../errors.ts";
import { redact } from "./redact.ts";
import type { Replies, SendOutcome } from "./replies.ts";
import type { TryOutcome } from "./retry.ts";

/** What an error line of the server means. */
interface Rule {
  /** The beginning of the line. The matched text is shown, so it must not contain anything that a caller sent. */
  readonly beginning: RegExp;
  readonly code: ErrorCode;
  readonly reason?: RefusalReason;
  /** What to do. Without it, the error names the missing right. */
  readonly advice?: string;
  /**
   * - `busy`: a temporary refusal. Retry for as long as the caller waits.
   * - `status`: part of the script may have run. Retry a few times, to complete it.
   * - none: nothing was written, and a retry would fail too.
   */
  readonly retry?: "busy" | "status";
}

/**
 * The first matching rule applies. Redis checks role, memory, disk and replicas before the first write of a script, so
 * after these errors nothing was written.
 */
const RULES: readonly Rule[] = [
  {
    beginning: /^(LOADING|BUSY|TRYAGAIN|CLUSTERDOWN|MASTERDOWN)\b/,
    code: "unavailable",
    advice: "the database is busy or loading",
    retry: "busy",
  },
  {
    beginning: /^execution timed out/,
    code: "unavailable",
    advice: "the database stopped it",
    retry: "busy",
  },
  {
    beginning: /^READONLY/,
    code: "refused",
    reason: "read-only",
    advice: "this is a read-only replica; use the primary's URL",
    retry: "busy",
  },
  { beginning: /^(The user executing|ACL failure)/, code: "unauthorized", retry: "status" },
  { beginning: /^NOPERM/, code: "unauthorized" },
  {
    beginning: /^(NOAUTH|WRONGPASS|Unauthorized)/,
    code: "unauthorized",
    advice: "check the token or password",
  },
  {
    beginning: /^WRONGTYPE/,
    code: "kind-mismatch",
    advice: "the name's key holds another data type; choose another name or namespace",
  },
  {
    beginning: /^OOM/,
    code: "refused",
    reason: "out-of-memory",
    advice: "the database is out of memory; free some or raise its limit",
  },
  {
    beginning: /^DB capacity quota/,
    code: "refused",
    reason: "quota",
    advice: "the database is out of memory for its plan; delete data or change the plan",
    retry: "status",
  },
  {
    beginning: /^max (\w+ )?(requests?|bandwidth) limit/,
    code: "refused",
    reason: "quota",
    advice: "the plan has no requests left; change the plan or wait for its next period",
  },
  {
    beginning: /^This database has (reached current Fixed plan|been suspended for exceeding)/,
    code: "refused",
    reason: "quota",
    advice: "change the plan or raise its budget",
  },
  {
    beginning: /^max (request|single record) size/,
    code: "refused",
    reason: "too-large",
    advice: "the request or its reply is too large for the database; send or read less",
  },
  {
    beginning: /^NOREPLICAS/,
    code: "refused",
    reason: "read-only",
    advice: "too few replicas take part in writes",
  },
  {
    beginning: /^MISCONF/,
    code: "refused",
    reason: "read-only",
    advice: "the database cannot persist what is written",
  },
  { beginning: /^CROSSSLOT/, code: "refused", advice: "its keys need one hash tag, such as {invoice:42}" },
  {
    beginning: /^Dynamic keys/,
    code: "refused",
    advice: "turn off Lua Strict Key Locking for this database",
  },
  {
    beginning:
      /^(NOSCRIPT|unknown (redis )?command|command is not|(unexpected|unknown) flag|error compiling|syntax error|write commands)/i,
    code: "refused",
    advice: "check that it is Redis 6.2 or newer and allows EVAL",
  },
];

/** The text that Redis 6.2 and Upstash put before the error of a command in a script, and the generic code ERR. */
const WRAPPING = /^(ERR )?(Error running script[^:]*: (@?user_script: ?\d+: )*-?(ERR )?)?/;

/** Finds the rule for an error line, the text that it matched, and the rest of the line. */
function classify(line: string): (Rule & { readonly match: string; readonly rest: string }) | undefined {
  const bare = line.replace(WRAPPING, "");
  for (const rule of RULES) {
    const found = rule.beginning.exec(bare);
    if (found) return { ...rule, match: found[0], rest: bare.slice(found[0].length) };
  }
  return undefined;
}

/** Whether to retry a command that was answered with this error line, and how. */
export function findRetryReason(line: string): Rule["retry"] {
  const rule = classify(line);
  // An unknown error may have ended the script halfway.
  return rule ? rule.retry : "status";
}

export function findRefusalReason(line: string): RefusalReason | undefined {
  return classify(line)?.reason;
}

/** Whether the line says that the plan is used up. Hosts send that with various HTTP statuses. */
export function isQuotaError(line: string): boolean {
  return findRefusalReason(line) === "quota";
}

/** Whether the server would answer any other command with the same error line. */
export function refusesAllCommands(line: string): boolean {
  const rule = classify(line);
  return rule?.reason === "quota" || rule?.retry === "busy" || rule?.code === "unauthorized";
}

/**
 * Decides from what became of a command, and of the one sent right after it, whether to retry. After the last try, the
 * error line counts as the answer.
 */
export function combineOutcomes([first, next]: readonly SendOutcome[]): TryOutcome<Replies> {
  if (!first) return { retry: "network", text: "there was no reply" };
  if ("retry" in first) return first;
  const retry = "error" in first && findRetryReason(first.error);
  if (retry) return { retry, otherwise: [first] };
  if ("error" in first || !next) return { answer: [first] };
  if ("retry" in next) return next;
  // Other errors of the second command are handled by the code that sent it.
  const isBusy = "error" in next && findRetryReason(next.error) === "busy";
  return isBusy ? { retry: "busy", otherwise: [next] } : { answer: [first, next] };
}

/** Advice that names the denied command, but only the words "key" or "channel", whose names may be confidential. */
function missingRight(line: string): string {
  const [, name, kind = "command"] =
    /(?:permissions|can't).*?(?: '(.*)')? (command|key|channel)/.exec(line) ?? [];
  return `the token or user has no right to ${(kind === "command" && name) || `a ${kind}`}; use one with full access, or the ACL of docs/guides/stores.md`;
}

/** A word or a number of a sentence, unless it announces a secret. */
const SENTENCE_WORD = /^\(?(?!password|pwd|secret)([a-z-]+('[st])?|\d+|…)?[).,:;!?]*$/i;

/**
 * What a renamed error keeps of the server's line: its beginning, for as long as that is plain sentences. A proxy may
 * go on with the login of its database, in any form.
 */
export function serverWords(line: string, sent: readonly string[]): string {
  const words = redact(line, sent).split(" ");
  const end = words.findIndex((word) => !SENTENCE_WORD.test(word));
  return (end < 0 ? words : [...words.slice(0, end), "…"]).join(" ");
}

/** An unknown error needs its details, such as the line of a script, but no address with a login. */
function withoutLogin(line: string): string {
  return line.replace(/\S+/g, (word) => (word.includes("://") && word.includes("@") ? "…" : word));
}

/**
 * Converts a server's error line to an error that says what to do and contains nothing that was sent.
 *
 * @param sent - The keys and arguments of the command. If they are given, the error shows the rest of the line.
 */
export function serverError(script: string, line: string, sent?: readonly string[]): HoldfastError {
  const failed = `the script "${script}" failed`;
  const rule = classify(line);
  if (!rule) {
    const text = sent && redact(withoutLogin(line.trim()), sent);
    const what = text ? `the server said "${text}"` : "unknown error";
    return new HoldfastError(
      "unavailable",
      `${failed} (${what}): check the database with npx holdfast doctor.`,
    );
  }
  const { match, rest, code, reason, advice, retry } = rule;
  // The code stays alone in its brackets, where other copies of this package look for it.
  const words = sent && rest ? ` The server said "${match}${serverWords(rest, sent)}".` : "";
  const message = advice
    ? `${failed} (${match}): ${advice}.${words}`
    : `${failed} (NOPERM): ${missingRight(line)}.`;
  if (/LOADING|DOWN/.test(match)) return new OutageError(code, message);
  if (match === "CROSSSLOT") return new CrossSlotError(code, message);
  // Upstash refuses a reply that is too large in the same words as a request, but after the script has run.
  if (retry === "status" || reason === "too-large") return new UnacknowledgedError(code, message, { reason });
  return new HoldfastError(code, message, { reason });
}

import { createInterface, type ReadLineOptions } from "node:readline";
import { text } from "node:stream/consumers";
import { Signalled } from "../child/signal-listener.ts";
import { EXIT, Failure, usageError } from "../failures-and-exit-codes.ts";

/** @throws Failure unless the user confirms. */
export async function confirm(question: string): Promise<void> {
  const answer = await promptLine(`${question} [y/N] `, { output: process.stderr });
  if (!/^y(es)?$/i.test(answer.trim())) throw new Failure(EXIT.conflict, "canceled.");
}

/**
 * Reads the value that identifies who sent a request. It comes from stdin because it may be a bearer token, and
 * arguments show up in shell history and `ps`.
 */
export async function readCallerIdentity(): Promise<string> {
  const callerIdentity = process.stdin.isTTY
    ? await promptWithoutEcho()
    : (await text(process.stdin)).replace(/\r?\n$/, "");
  if (callerIdentity === "")
    throw usageError('stdin is empty. Pipe in the value that your "scope" function returns for the caller.');
  return callerIdentity;
}

async function promptWithoutEcho(): Promise<string> {
  // Without `output`, readline doesn't echo the input. Call `promptLine` before printing the prompt, so that the
  // terminal's own echo is already off when the user starts typing.
  const answer = promptLine("", { terminal: true });
  process.stderr.write("Caller (your scope function's result): ");
  return answer.finally(() => process.stderr.write("\n"));
}

function promptLine(question: string, options: Omit<ReadLineOptions, "input">): Promise<string> {
  const readline = createInterface({ input: process.stdin, ...options });
  return new Promise<string>((resolve, reject) => {
    readline.once("SIGINT", () => reject(new Signalled("SIGINT")));
    // Ctrl-D closes the prompt without an answer.
    readline.once("close", () => resolve(""));
    readline.question(question, resolve);
  }).finally(() => readline.close());
}

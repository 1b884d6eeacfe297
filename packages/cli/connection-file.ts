import { readFileSync } from "node:fs";
import { parse } from "dotenv";
import { EXIT, Failure } from "./failure.ts";

const NAME = "(?:HOLDFAST|UPSTASH_REDIS_REST|(?:\\w+_)?KV_REST_API)_[A-Z_]+";
/** The name of one of our settings, before any comment or value of its line. */
const SETTING = new RegExp(String.raw`^[^#=]*?\b(${NAME})\b`, "i");
/** One that follows another on its line, as a shell allows. The parser takes it for a part of that one's value. */
const SECOND_SETTING = new RegExp(String.raw`^[^#]*=[^#]*[\s;](${NAME})=`, "i");

/**
 * Reads the variables of a `--connection` file. Node's own parser drops the line after an indented comment.
 *
 * @throws Failure if the file cannot be read, or a line with one of our settings is not understood. Without its
 * namespace, say, a command would take another lock than the others.
 */
export function readConnectionFile(file: string): Record<string, string> {
  let text: string;
  try {
    text = readText(file);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Failure(
      EXIT.config,
      `--connection: ${JSON.stringify(file)} cannot be read (${code}). Check its path and permissions.`,
    );
  }
  const variables = parse(text);
  for (const [i, line] of text.split("\n").entries()) {
    const name = (SECOND_SETTING.exec(line) ?? SETTING.exec(line))?.[1]?.toUpperCase();
    if (name !== undefined && !isUnderstood(line, name, variables))
      throw new Failure(
        EXIT.config,
        `--connection: line ${i + 1} of ${JSON.stringify(file)} is invalid. Write it as ${name}=… on a line of its own, and close all quotes.`,
      );
  }
  return variables;
}

/** The parser skips what it does not understand, and an open quote takes the following lines with it. */
function isUnderstood(line: string, name: string, variables: Record<string, string>): boolean {
  const alone = parse(line)[name];
  return alone !== undefined && !/^["'`]/.test(alone) && variables[name] !== undefined;
}

/** Reads a text file in UTF-8 or UTF-16, with or without a byte-order mark, and with any line ends. */
function readText(file: string): string {
  const bytes = readFileSync(file);
  // The decoder removes the byte-order mark. Invalid UTF-8 becomes U+FFFD, which settings refuse.
  return new TextDecoder(detectEncoding(bytes)).decode(bytes).replaceAll(/\r\n?/g, "\n");
}

function detectEncoding(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  // Without a byte-order mark: in UTF-16, one byte of each plain character is NUL.
  if (first !== 0 && second === 0) return "utf-16le";
  return first === 0 && second !== 0 ? "utf-16be" : "utf-8";
}

import { closeSync, openSync, readSync } from "node:fs";
import { findShortNamedCredentials } from "@holdfast/sdk/internal";
import { parse } from "dotenv";
import { isDedicatedDatabaseVariable, isHoldfastVariable } from "./env-variable-names.ts";
import { EXIT, Failure } from "./failures-and-exit-codes.ts";

const MAX_FILE_BYTES = 4_000_000;
const NAME_REGEX_SOURCE = String.raw`[\p{L}\p{M}\p{N}_.-]+`;
const ANY_NAME_PATTERN = new RegExp(NAME_REGEX_SOURCE, "gu");
/**
 * Matches the names of later assignments on the same line, such as `B` in `A=1 B=2`. A shell allows this, but dotenv
 * reads `B=2` as part of the value of `A`.
 */
const LATER_ASSIGNMENT_PATTERN = new RegExp(String.raw`(?<=[\s;])${NAME_REGEX_SOURCE}(?==)`, "gu");
const ASSIGNED_NAME_PATTERN = new RegExp(
  String.raw`^([ \t]*(?:export[ \t]+)?)(${NAME_REGEX_SOURCE})(?=[ \t]*[=:])`,
  "gmu",
);

/**
 * Reads variables from a `--connection` file. Uses dotenv because Node's built-in parser drops the line after an
 * indented comment.
 *
 * @throws Failure if the file is unreadable or too large, or if it has a Holdfast setting that can't be parsed.
 * Skipping the setting wouldn't be safe. For example, without its namespace, the command would acquire a different lock
 * than other clients.
 */
export function readConnectionFile(file: string): Record<string, string> {
  let bytes: Uint8Array;
  try {
    bytes = readAtMost(file, MAX_FILE_BYTES + 1);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Failure(
      EXIT.config,
      `--connection: ${JSON.stringify(file)} cannot be read (${code}). Check its path and permissions.`,
    );
  }
  if (bytes.length > MAX_FILE_BYTES)
    throw new Failure(
      EXIT.config,
      `--connection: ${JSON.stringify(file)} exceeds the ${MAX_FILE_BYTES / 1_000_000} MB limit. Pass a file of NAME=value lines.`,
    );
  const text = decodeText(bytes);
  const variables = parseVariables(text);
  if (bytes.includes(0) && hasMisdecodedSetting(bytes, variables))
    throw new Failure(
      EXIT.config,
      `--connection: ${JSON.stringify(file)} mixes encodings, such as UTF-8 and UTF-16, which hides a setting. Recreate it as UTF-8.`,
    );
  for (const [i, line] of text.split("\n").entries()) {
    const name = findSettingName(line);
    if (name !== undefined && !wasParsed(line, name, variables))
      throw new Failure(
        EXIT.config,
        `--connection: line ${i + 1} of ${JSON.stringify(file)} is invalid. Write it as ${name}=… on its own line, and close all quotes.`,
      );
  }
  return variables;
}

/**
 * Parses variables with dotenv. A database variable's prefix may contain non-ASCII letters, and dotenv skips such
 * names, so they're replaced with placeholders during parsing.
 */
function parseVariables(text: string): Record<string, string> {
  const nameByPlaceholder = new Map<string, string>();
  const escapedText = text.replace(ASSIGNED_NAME_PATTERN, (_, prefix: string, name: string) => {
    const placeholder = isDedicatedDatabaseVariable(name) ? encodeURI(name).replaceAll("%", "-") : name;
    nameByPlaceholder.set(placeholder, name);
    return prefix + placeholder;
  });
  return Object.fromEntries(
    Object.entries(parse(escapedText)).map(([name, value]) => [nameByPlaceholder.get(name) ?? name, value]),
  );
}

/** The name of the setting that a line appears to assign, if it's one of ours. */
function findSettingName(line: string): string | undefined {
  const [, beforeEquals = "", value = ""] = /^([^#=]*)([^#]*)/.exec(line) ?? [];
  const candidateNames = [
    ...(value.match(LATER_ASSIGNMENT_PATTERN) ?? []),
    ...(beforeEquals.match(ANY_NAME_PATTERN) ?? []),
  ];
  // Also match near misses, such as `holdfast_namespace` or `env.HOLDFAST_NAMESPACE`, so that they aren't silently
  // ignored.
  return candidateNames
    .flatMap((candidate) => [candidate, ...candidate.toUpperCase().split(/\W/)])
    .find((name) => isHoldfastVariable(name) || isDedicatedDatabaseVariable(name));
}

/**
 * Whether the parser read this line's setting. It can miss a setting in two ways: it skips invalid lines, and after an
 * unclosed quote, it treats later lines as part of the quoted value.
 */
function wasParsed(line: string, name: string, variables: Record<string, string>): boolean {
  const lineValue = parseVariables(line)[name];
  return lineValue !== undefined && !/^["'`]/.test(lineValue) && variables[name] !== undefined;
}

/** Whether text in a second encoding, such as a line appended by PowerShell 5's `>>`, would change one of our settings. */
function hasMisdecodedSetting(bytes: Uint8Array, variables: Record<string, string>): boolean {
  // Add a byte, because a UTF-16 decoder would discard an unpaired last one.
  const text = decodeText(Buffer.concat([bytes, Buffer.from("\n")]));
  // Misdecoded as UTF-8, ASCII text is interleaved with NULs. As UTF-16, each pair of bytes becomes one wide character.
  const wideText = text.replace(/[\0-\xff]+/g, "\n");
  const wideBytes = [Buffer.from(wideText, "utf16le"), Buffer.from(wideText, "utf16le").swap16()];
  // Read to the end of the file, because a later line may override a hidden one.
  const narrowText = text.match(/[^\n]?\0.*/s)?.[0].replace(/[\0\ufffd]/g, "") ?? "";
  const hiddenText = `${narrowText}\n${wideBytes.join("\n").replace(/[^\t\n\r -~]/g, "")}`;
  const intended = { ...variables, ...parseVariables(hiddenText) };
  const shortNames = Object.values(findShortNamedCredentials(intended)?.names ?? {});
  const names = [...hiddenText.split(/[\n\r]+/).map(findSettingName), ...shortNames];
  return names.some((name) => name !== undefined && intended[name] !== (variables[name] ?? ""));
}

/** Checking the size first wouldn't work for a pipe or device, which doesn't have one. */
function readAtMost(file: string, maxBytes: number): Uint8Array {
  const bytes = new Uint8Array(maxBytes);
  const descriptor = openSync(file, "r");
  try {
    let length = 0;
    for (;;) {
      const bytesRead = readSync(descriptor, bytes, length, maxBytes - length, null);
      if (bytesRead === 0) return bytes.subarray(0, length);
      length += bytesRead;
    }
  } finally {
    closeSync(descriptor);
  }
}

/** Decodes UTF-8 or UTF-16, with an optional byte-order mark and any line endings. */
function decodeText(bytes: Uint8Array): string {
  // The decoder strips the byte-order mark. Invalid UTF-8 becomes U+FFFD, which validation rejects.
  return new TextDecoder(detectEncoding(bytes)).decode(bytes).replaceAll(/\r\n?/g, "\n");
}

function detectEncoding(bytes: Uint8Array): string {
  const [firstByte, secondByte] = bytes;
  if (firstByte === 0xff && secondByte === 0xfe) return "utf-16le";
  if (firstByte === 0xfe && secondByte === 0xff) return "utf-16be";
  // Without a byte-order mark, detect UTF-16 by looking for a NUL byte. Every ASCII character in UTF-16 has one.
  if (firstByte !== 0 && secondByte === 0) return "utf-16le";
  return firstByte === 0 && secondByte !== 0 ? "utf-16be" : "utf-8";
}

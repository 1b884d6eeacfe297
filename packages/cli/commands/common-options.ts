import { type Command, InvalidArgumentError, Option } from "commander";
import parseDuration from "parse-duration";
import { usageError } from "../failures-and-exit-codes.ts";

export interface CliContext {
  /** The arguments after `--`. */
  readonly command: readonly string[] | undefined;
  readonly version: string;
  /** Sets the process exit code. Default: 0. */
  end(exitCode: number): void;
}

/** `--connection` can't be named `--env-file`, because Node would intercept it. */
export function addConnectionOptions(command: Command): Command {
  return command
    .option("--connection <file>", "read the connection from a file of NAME=value lines, or JSON")
    .option("--namespace <name>", "lock namespace (default: $HOLDFAST_NAMESPACE, or holdfast if unset)");
}

export function readChildCommand(
  { command }: CliContext,
  useShell: boolean,
  usageExample: string,
): readonly string[] {
  const powerShellHint =
    process.platform === "win32" ? ". PowerShell removes -- unless it is quoted: '--'" : "";
  if (command === undefined || command.length === 0 || command[0] === "")
    throw usageError(`Put the command to run after --, for example: ${usageExample}${powerShellHint}`);
  if (useShell && command.length > 1)
    throw usageError(
      "--shell takes a single argument. Quote the whole command, for example: -- 'make && make install'",
    );
  return command;
}

/** The duration parser ignores invalid text, so `10m!` and `1 fortnight` must be rejected here. */
const DURATION_PATTERN = /^(?:\d+(?:\.\d+)?(?:ms|s|m|h|d))+$/;

/** Parses `500ms`, `30s`, `1h30m` or `0` to milliseconds. */
export function parseDurationArg(text: string): number {
  if (text === "0") return 0;
  if (/^\d+(\.\d+)?$/.test(text))
    throw new InvalidArgumentError(`Add a unit: ${text}s for seconds, ${text}ms for milliseconds.`);
  const ms = DURATION_PATTERN.test(text) ? parseDuration(text) : null;
  if (ms === null) throw new InvalidArgumentError("Expected a duration such as 500ms, 30s, 10m, or 1h30m.");
  if (!Number.isSafeInteger(ms)) throw new InvalidArgumentError("Must be a whole number of milliseconds.");
  return ms;
}

/** Creates a duration option whose value is stored under the SDK's option name. */
export function durationOption(
  flags: string,
  attributeName: string,
  description: string,
  defaultValue?: string,
): Option {
  const option = new Option(flags, description).argParser(parseDurationArg);
  if (defaultValue !== undefined) option.default(parseDurationArg(defaultValue), defaultValue);
  return Object.assign(option, { attributeName: () => attributeName });
}

export function choiceOption(flags: string, description: string, choices: readonly string[]): Option {
  return new Option(flags, description).choices(choices).default(choices[0]);
}

export function integerParser(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < min || value > max)
      throw new InvalidArgumentError(`Expected an integer from ${min} to ${max}.`);
    return value;
  };
}

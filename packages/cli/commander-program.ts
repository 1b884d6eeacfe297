import tab from "@bomb.sh/tab/commander";
import { Command, CommanderError } from "commander";
import { Signalled } from "./child/signal-listener.ts";
import { breakCommand } from "./commands/break.ts";
import type { CliContext } from "./commands/common-options.ts";
import { doctorCommand } from "./commands/doctor.ts";
import { initCommand } from "./commands/init.ts";
import { inspectCommand } from "./commands/inspect.ts";
import { keysCommand } from "./commands/keys.ts";
import { lockCommand } from "./commands/lock.ts";
import { historyCommand, lsCommand } from "./commands/ls-and-history.ts";
import { removeJobCommand } from "./commands/remove-job.ts";
import { runCommand } from "./commands/run.ts";
import { serveCommand } from "./commands/serve.ts";
import { EXIT, toFailure, usageError } from "./failures-and-exit-codes.ts";
import { printMessage } from "./output/terminal-text.ts";

const COMMANDS = [
  lockCommand,
  runCommand,
  lsCommand,
  inspectCommand,
  breakCommand,
  historyCommand,
  removeJobCommand,
  doctorCommand,
  serveCommand,
  initCommand,
  keysCommand,
];

const HELP_TEXT = `
Examples:
  holdfast lock deploy -- ./deploy.sh
  holdfast run --job nightly --schedule '0 2 * * *' --at-most 30m -- ./nightly.sh
  holdfast ls --watch
  holdfast doctor                                           # check whether the database supports locks
  source <(holdfast completion bash)                        # enable completions (also zsh, fish, powershell)

To connect, set one of the following in the environment:
  UPSTASH_REDIS_REST_URL and UPSTASH_REDIS_REST_TOKEN   Redis over REST
  HOLDFAST_URL and HOLDFAST_API_KEY                     a lock service
  HOLDFAST_REDIS_URL                                    Redis over TCP (redis://…)

Durations take a unit, as in 500ms, 30s, 10m, or 1h30m.
`;

/**
 * @param onExitSignal - If a signal ends the CLI, called with that signal.
 * @returns the exit code.
 */
export async function run(
  argv: readonly string[],
  version: string,
  onExitSignal: (signal: NodeJS.Signals) => void = () => {},
): Promise<number> {
  // Arguments after the first -- are the user's command, not our options. The exception is `complete -- words`, which
  // shells call to get tab completions.
  const separatorIndex = argv[0] === "complete" ? -1 : argv.indexOf("--");
  const [cliArgs, command] =
    separatorIndex < 0 ? [argv, undefined] : [argv.slice(0, separatorIndex), argv.slice(separatorIndex + 1)];
  let exitCode = 0;
  const end = (code: number) => {
    exitCode = code;
  };
  try {
    await createProgram({ command, end, version }).parseAsync(cliArgs, { from: "user" });
    return exitCode;
  } catch (error) {
    // Commander has already printed its message. It also throws after --help and --version, with exit code 0.
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : EXIT.usage;
    if (error instanceof Signalled) {
      onExitSignal(error.signal);
      return error.exitCode;
    }
    const failure = toFailure(error);
    printMessage(failure.message);
    return failure.exitCode;
  }
}

/** Subcommands that run the command after `--`. */
const EXEC_SUBCOMMANDS = ["lock", "run"];

function createProgram(cli: CliContext): Command {
  const rootCommand = new Command("holdfast")
    .description("Distributed locks for the terminal, shell scripts, and cron jobs")
    .version(cli.version)
    .exitOverride()
    .showHelpAfterError("Try --help.")
    .hook("preAction", (_root, command) => {
      if (cli.command !== undefined && !EXEC_SUBCOMMANDS.includes(command.name()))
        throw usageError(
          'Only "lock" and "run" accept a command to execute. Remove -- and everything after it.',
        );
    })
    .configureOutput({ outputError: (text, write) => write(text.replace(/^error: /, "holdfast: ")) })
    .addHelpText("after", HELP_TEXT);
  for (const addCommand of COMMANDS) addCommand(rootCommand, cli);
  // If -- is missing, Commander would reject the user's command as unknown arguments. Let them through, so that we can
  // report the missing -- instead.
  if (cli.command === undefined)
    for (const command of rootCommand.commands)
      if (EXEC_SUBCOMMANDS.includes(command.name())) command.allowExcessArguments().allowUnknownOption();
  tab(rootCommand, { completionCommandName: "completion" });
  return rootCommand;
}

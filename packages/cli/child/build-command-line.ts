import { accessSync, constants, existsSync, statSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { EXIT, Failure } from "../failures-and-exit-codes.ts";
import { ignoredSignals } from "./ignored-signals.ts";
import { inheritedFileLimit } from "./open-file-limit.ts";

export interface ChildCommand {
  readonly argv: readonly string[];
  /** Whether the command is a single string for the shell to interpret. */
  readonly shell: boolean;
  /** Additional environment variables. */
  readonly env: Readonly<Record<string, string>>;
}

/** Read at startup, since our parent may exit before the command starts. */
const maxOpenFiles = inheritedFileLimit();

/**
 * Returns a command line that restores the settings the child process should inherit. Node resets ignored signals and
 * raises the open file limit at startup, so a wrapper shell restores both and then executes the command.
 *
 * @throws Failure if the command doesn't exist or isn't executable. Without this check, the wrapper shell would print
 * its own error.
 */
export function buildCommandLine({ argv, shell }: ChildCommand): readonly string[] {
  const command = shell && process.platform !== "win32" ? [...chooseShell(), "-c", ...argv] : argv;
  const ignoredSignalNames = ignoredSignals()
    .map((signal) => signal.slice("SIG".length))
    .join(" ");
  const setupCommands = [
    ...(ignoredSignalNames ? [`trap '' ${ignoredSignalNames}`] : []),
    ...(maxOpenFiles === undefined ? [] : [`ulimit -S -n ${maxOpenFiles}`]),
  ];
  if (setupCommands.length === 0) return command;
  assertExecutable(command[0] ?? "");
  return ["/bin/sh", "-c", `${setupCommands.join("; ")}; exec "$@"`, "holdfast", ...command];
}

/**
 * Returns `$SHELL` if it's bash, or else /bin/sh.
 *
 * A crontab with `SHELL=/bin/bash` may use bash syntax that /bin/sh misreads. For example, dash would run `job &>> log`
 * in the background and report success. Any other `$SHELL` is ignored, because a login shell such as fish or nologin
 * can't run commands written for sh.
 */
function chooseShell(): readonly string[] {
  const { SHELL = "" } = process.env;
  const isBash = basename(SHELL) === "bash" && findCommand(SHELL).some(isExecutable);
  // Without --norc, bash reads ~/.bashrc when its input is a socket, as it is under many process managers.
  return isBash ? [SHELL, "--norc"] : ["/bin/sh"];
}

function findCommand(executable: string): string[] {
  const folders = executable.includes("/") ? [""] : (process.env.PATH ?? "").split(delimiter);
  return folders.map((folder) => join(folder, executable)).filter((path) => existsSync(path));
}

function assertExecutable(executable: string): void {
  const paths = findCommand(executable);
  if (paths.length === 0) throw spawnFailure(executable, "ENOENT");
  if (!paths.some(isExecutable)) throw spawnFailure(executable, "EACCES");
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

export function spawnFailure(executable: string, errorCode: string | undefined): Failure {
  const isMissing = errorCode === "ENOENT";
  const reason = isMissing ? "command not found" : `cannot be executed (${errorCode})`;
  return new Failure(isMissing ? EXIT.notFound : EXIT.cannotRun, `${JSON.stringify(executable)}: ${reason}.`);
}

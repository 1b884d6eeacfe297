import { constants, readFileSync, readlinkSync } from "node:fs";
import { constants as os } from "node:os";

/** Signals that `trap ''`, `nohup` and similar commands may have ignored. */
const IGNORABLE_SIGNALS = [
  "SIGHUP",
  "SIGINT",
  "SIGQUIT",
  "SIGUSR1",
  "SIGUSR2",
  "SIGPIPE",
  "SIGALRM",
  "SIGTERM",
] as const;
/**
 * If a shell ignores these job control signals, it's interactive. An interactive shell ignores some signals only for
 * itself, not for the commands it starts.
 */
const JOB_CONTROL_SIGNALS = ["SIGTSTP", "SIGTTIN", "SIGTTOU"] as const;
const SHELL_NAME_PATTERN = /^-?(?:ba|da|z|k|mk|a)?sh$|^busybox$/;

/**
 * Returns the signals that the CLI and the command should ignore. A process normally inherits ignored signals from its
 * parent, but Node resets them at startup. So we infer them from what the parent shell ignores and whether `nohup`
 * started us.
 */
export function ignoredSignals(): readonly NodeJS.Signals[] {
  cachedIgnoredSignals ??= process.platform === "win32" ? [] : findIgnoredSignals();
  return cachedIgnoredSignals;
}

/** Cached, since the parent shell may exit before the command starts. */
let cachedIgnoredSignals: readonly NodeJS.Signals[] | undefined;

function findIgnoredSignals(): readonly NodeJS.Signals[] {
  const { ignoresSignal, isShell } = inspectParentProcess();
  const isInteractive = JOB_CONTROL_SIGNALS.every(ignoresSignal);
  return IGNORABLE_SIGNALS.filter((signal) => {
    if (signal === "SIGHUP" && isNohup()) return true;
    // If the parent ignores SIGHUP, we ignore it too. We copy other ignored signals only from a shell, because other
    // programs ignore some signals just for themselves. For example, they ignore Ctrl-C while waiting for a command.
    if (!ignoresSignal(signal) || !(isShell || signal === "SIGHUP")) return false;
    // bash and zsh always ignore SIGQUIT themselves. Assume that the user wants it ignored only if the shell also
    // ignores SIGINT.
    if (signal === "SIGQUIT") return !isInteractive && ignoresSignal("SIGINT");
    return !(isInteractive && signal === "SIGTERM");
  });
}

/**
 * Detects `nohup` from `$_`, which most shells set to the program they started, or from a write-only stdin, which GNU
 * nohup sets up in a terminal.
 */
function isNohup(): boolean {
  if (/(^|[/*])nohup$/.test(process.env._ ?? "")) return true;
  try {
    const flags = /^flags:\s*([0-7]+)$/m.exec(readFileSync("/proc/self/fdinfo/0", "utf8"))?.[1] ?? "0";
    const accessMode = Number.parseInt(flags, 8) & (constants.O_WRONLY | constants.O_RDWR);
    return accessMode === constants.O_WRONLY && readlinkSync("/proc/self/fd/0") === "/dev/null";
  } catch {
    return false;
  }
}

/** Works on Linux only. */
function inspectParentProcess() {
  try {
    const status = readFileSync(`/proc/${process.ppid}/status`, "utf8");
    const ignoredMask = BigInt(`0x${/^SigIgn:\s*([0-9a-f]+)$/m.exec(status)?.[1] ?? "0"}`);
    return {
      ignoresSignal: (signal: NodeJS.Signals) =>
        ((ignoredMask >> BigInt(os.signals[signal] - 1)) & 1n) === 1n,
      isShell: SHELL_NAME_PATTERN.test(/^Name:\s*(.*)$/m.exec(status)?.[1] ?? ""),
    };
  } catch {
    return { ignoresSignal: () => false, isShell: false };
  }
}

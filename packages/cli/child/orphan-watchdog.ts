import { spawn } from "node:child_process";

/**
 * A watchdog shell that terminates the command if this process is killed (SIGKILL, out of memory). Otherwise the
 * command would keep running after its lease expired.
 */
export interface Watchdog {
  /** Sets the PID to terminate. A negative number means a process group, and `undefined` clears the PID. */
  watch(pidOrGroupId: number | undefined): void;
  /** Stops watching without terminating anything. */
  dismiss(): void;
}

// The shell reads the target PID from a pipe, and then waits for the pipe to close. That happens when the CLI exits,
// since no other process holds the write end.
//
// The shell then terminates the target. On Linux, it also terminates every process that has the command's HOLDFAST_NAME
// and HOLDFAST_FENCE in its environment. It avoids sending a process the same signal twice, because some programs count
// signals.
//
// If the pipe closes without a PID, the CLI died while spawning the command or after the command exited. In that case,
// the shell finds the processes by those two variables alone.
const WATCHDOG_SCRIPT = `
target=
while read -r line; do target=$line; done
group() { read -r stat <"/proc/$1/stat" && set -- \${stat##*) } && echo "$3"; }
family() {
  for found in $(grep -lszxF -- "$2" /proc/[0-9]*/environ); do
    grep -qszxF -- "$3" "$found" || continue
    found=\${found#/proc/}; found=\${found%/environ}
    [ "$found" = "$target" ] || [ "-$(group "$found")" = "$target" ] || echo "$found"
  done
}
tell() {
  signal=$1 told=1; shift
  for one in "$@"; do kill -s "$signal" -- "$one" 2>/dev/null && told=0; done
  return $told
}
grace=$1
tenths=0
while [ -z "$target" ] && [ "$tenths" -lt 10 ]; do
  target=$(family "$@" | head -n 1)
  [ -n "$target" ] || sleep 0.1
  tenths=$((tenths + 1))
done
[ -n "$target" ] || exit 0
tell TERM "$target"
others=$(family "$@")
tell TERM $others
all="$target $others"
tenths=0
while [ "$tenths" -lt "$grace" ] && tell 0 $all; do sleep 0.1; tenths=$((tenths + 1)); done
tell KILL $all $(family "$@")`;

const NOOP_WATCHDOG: Watchdog = { watch: () => {}, dismiss: () => {} };

/**
 * Does nothing on Windows.
 *
 * @param envMarkers - Environment variables unique to the command and its descendants.
 */
export function startWatchdog(graceMs: number, envMarkers: Readonly<Record<string, string>>): Watchdog {
  if (process.platform === "win32") return NOOP_WATCHDOG;
  const envAssignments = ["HOLDFAST_NAME", "HOLDFAST_FENCE"].map((name) => `${name}=${envMarkers[name]}`);
  const shell = spawn(
    "/bin/sh",
    ["-c", WATCHDOG_SCRIPT, "holdfast-guard", String(Math.ceil(graceMs / 100)), ...envAssignments],
    {
      stdio: ["pipe", "ignore", "ignore"],
      cwd: "/",
      // Pass only PATH, so the shell doesn't receive secrets.
      env: { PATH: process.env.PATH ?? "/usr/bin:/bin" },
      // A separate session shields the shell from Ctrl-C and signals sent to our group.
      detached: true,
    },
  );
  shell.unref();
  // The guard is optional: if it cannot start, the command still runs.
  shell.on("error", () => {});
  shell.stdin.on("error", () => {});
  return {
    watch: (pidOrGroupId) => void shell.stdin.write(`${pidOrGroupId ?? ""}\n`),
    dismiss: () => void shell.kill("SIGKILL"),
  };
}

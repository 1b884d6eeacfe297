import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { onRealEngine } from "../support/fixture.ts";
import { setupCli } from "./cli.ts";

// Each script must produce the same output whether "$@" is `flock FILE` or `holdfast lock NAME --`.
const SCRIPTS: readonly (readonly [what: string, script: string, said: string])[] = [
  [
    "arguments, standard streams, and file descriptors",
    `mkfifo $TMP/$$
     exec 3>&1 5<>$TMP/$$ 7</dev/null 9<<<nine
     printf in | "$@" sh -c '
       printf "[%s]" "$@"
       cat - "$0" /dev/fd/9
       echo three >&3
       ls /proc/self/fd/7
       echo both ends >&5; head -n 1 <&5
     ' <(echo " by name") 'a  b' "it's" '"so"' '$HOME' '*' '' -- '\\n' ü`,
    `[a  b][it's]["so"][$HOME][*][][--][\\n][ü]in by name\nnine\nthree\n/proc/self/fd/7\nboth ends\n`,
  ],
  ["the effect of nohup", `nohup "$@" sh -c 'kill -HUP $$; echo lives' 2>/dev/null </dev/null`, "lives\n"],
  [
    "the effect of nohup in a terminal if the shell does not set `_`",
    `nohup env -u _ "$@" sh -c 'kill -HUP $$; echo lives' 2>/dev/null 0>/dev/null`,
    "lives\n",
  ],
  [
    "ignored signals",
    `trap '' HUP INT TERM USR1 PIPE ALRM
     "$@" sh -c 'for s in HUP INT TERM USR1 PIPE ALRM; do kill -$s $$; done; echo lives; kill -USR2 $$'; echo $?`,
    "lives\n140\n",
  ],
  [
    "default handling of signals that only the parent shell ignores",
    `"$@" sh -c 'kill -QUIT $$; echo lives'; echo $?`,
    "131\n",
  ],
  ["the open file limit", `ulimit -Sn 123; "$@" sh -c 'ulimit -Sn'; echo $?`, "123\n0\n"],
];

/** Without --norc, bash would treat Node's pipes as a network connection and read the user's settings. */
const inBash = (script: string) => (words: readonly string[]) => [
  "bash",
  "--norc",
  "-c",
  script,
  "bash",
  ...words,
];

onRealEngine("holdfast lock as a drop-in replacement for flock(1)", (fixture) => {
  const cli = setupCli(() => fixture.gateway);

  it.skipIf(process.platform !== "linux").each([
    ["nosuch", 127, '"nosuch": command not found'],
    ["./nosuch", 127, '"./nosuch": command not found'],
    ["/tmp", 126, '"/tmp": cannot be executed (EACCES)'],
  ])("prints its own error message if the command %s cannot be started", async (command, code, said) => {
    const ended = await cli.run(["lock", fixture.name(), "--", command], {
      wrapCommand: inBash(`ulimit -Sn 123; "$@"; exit $?`),
    });
    expect(ended).toMatchObject({ code, err: `holdfast: ${said}.\n` });
  });

  it.skipIf(process.platform !== "linux").each(SCRIPTS)("preserves %s", async (_what, script, said) => {
    const TMP = cli.file("");
    const env = { PATH: process.env.PATH, TMP };
    const flock = ["flock", cli.file("lock")];
    const [bash = "", ...words] = inBash(script)(flock);
    const { stdout } = await promisify(execFile)(bash, words, { env });
    expect(stdout).toBe(said);

    const ours = await cli.run(["lock", fixture.name(), "--"], { env: { TMP }, wrapCommand: inBash(script) });
    expect(ours.out).toBe(said);
  });
});

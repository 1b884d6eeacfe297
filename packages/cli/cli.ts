#!/usr/bin/env node
import manifest from "../../package.json" with { type: "json" };
import { run } from "./commander-program.ts";

// EPIPE isn't a failure: a reader may close the pipe early, as in `holdfast ls | head`.
process.stdout.on("error", ({ code }: NodeJS.ErrnoException) => {
  if (code !== "EPIPE") throw new Error(`cannot write the output (${code})`);
  process.exit(0);
});

let exitSignal: NodeJS.Signals | undefined;
const exitCode = await run(process.argv.slice(2), manifest.version, (signal) => {
  exitSignal = signal;
});
// Exit once the output is written, without waiting for streams to close.
process.stdout.write("", () => {
  // Re-raise SIGINT. On Ctrl-C, a shell breaks out of a loop only if this process dies from that signal.
  if (exitSignal === "SIGINT" && process.platform !== "win32") process.kill(process.pid, exitSignal);
  process.exit(exitCode);
});

#!/usr/bin/env node
import manifest from "../../package.json" with { type: "json" };
import { run } from "./program.ts";

// `holdfast ls | head` closes the pipe early.
process.stdout.on("error", ({ code }: NodeJS.ErrnoException) => {
  if (code !== "EPIPE") throw new Error(`cannot write the output (${code})`);
  process.exit(0);
});

let signalled: NodeJS.Signals | undefined;
const exitCode = await run(process.argv.slice(2), manifest.version, (signal) => {
  signalled = signal;
});
// Exit once the output is written, without waiting for streams to close.
process.stdout.write("", () => {
  // On Ctrl-C, a shell breaks out of a loop only if the command died from SIGINT.
  if (signalled === "SIGINT" && process.platform !== "win32") process.kill(process.pid, signalled);
  process.exit(exitCode);
});

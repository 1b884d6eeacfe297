import { hostname } from "node:os";
import { basename } from "node:path";
import { type Json, type Lease, type Locks, LockTimeoutError, type Semaphore } from "@holdfast/sdk";
import { MIN_TTL_MS } from "@holdfast/sdk/internal";
import type { Command } from "commander";
import { listenToSignals } from "../child/signals.ts";
import { supervise } from "../child/supervise.ts";
import { type ConnectOptions, connected } from "../connect.ts";
import { EXIT, Failure, usage } from "../failure.ts";
import { printMessage, span } from "../output/text.ts";
import {
  addConnectionOptions,
  choice,
  duration,
  type Given,
  readCommand,
  time,
  whole,
} from "./common-options.ts";

export interface HoldOptions extends ConnectOptions {
  readonly ttlMs: number;
  readonly graceMs?: number;
  readonly shell?: boolean;
}

interface LockOptions extends HoldOptions {
  readonly kind: "mutex" | "read" | "write" | "semaphore";
  readonly permits?: number;
  /** `false` for `--no-wait`. */
  readonly wait: number | false;
  readonly conflictExitCode: number;
  readonly maxHoldMs?: number;
}

const EXAMPLES = `
Examples:
  holdfast lock deploy -- ./deploy.sh
  holdfast lock deploy --no-wait -E 0 -- ./deploy.sh        # exit with 0 immediately if the lock is held
  holdfast lock reports --kind read --wait 5m -- ./export
  holdfast lock api --kind semaphore --permits 4 -- ./call
  holdfast lock nightly --shell -- 'make && make publish'

The command receives the environment variables HOLDFAST_NAME, HOLDFAST_KIND, and HOLDFAST_FENCE.

holdfast exits with the command's exit code, 128+n if terminated by signal n, or one of these codes:
  1    the lock is held by someone else (change this code with -E)
  64   invalid usage
  69   no response from the database or lock service
  75   the lock was lost
  77   access denied
  78   no connection configured
  126  the command can't be executed
  127  command not found
`;

export function lockCommand(parent: Command, given: Given): void {
  const command = parent
    .command("lock")
    .description("run a command while holding a lock, like flock(1) but across machines")
    .usage("<name> [options] -- <command> [args...]")
    .argument("<name>", "lock name")
    .addOption(choice("--kind <kind>", "lock type", ["mutex", "read", "write", "semaphore"]))
    .option("--permits <n>", "number of permits (requires --kind semaphore)", whole(1, 1_000_000))
    .option(
      "-w, --wait <duration>",
      "how long to wait for the lock, such as 10s, 0, or forever (default: forever)",
      patience,
    )
    .option("-n, --no-wait", "exit immediately if the lock is held (same as --wait 0)")
    .option(
      "-E, --conflict-exit-code <n>",
      "exit code to use if the lock is still held after the wait",
      whole(0, 255),
      EXIT.conflict,
    )
    .addOption(time("--max-hold <duration>", "maxHoldMs", "time limit for the command"))
    .addHelpText("after", EXAMPLES);
  // Wait forever by default. Without this line, defining `--no-wait` would make the default `true`.
  command.setOptionValueWithSource("wait", Number.POSITIVE_INFINITY, "default");
  addHoldOptions(command, "lock").action(async (name: string, options: LockOptions) => {
    // A lease can't outlast `--max-hold`, so shorten the default TTL to fit.
    const limitMs = command.getOptionValueSource("ttlMs") === "default" ? options.maxHoldMs : undefined;
    const ttlMs = Math.min(options.ttlMs, Math.max(limitMs ?? options.ttlMs, MIN_TTL_MS));
    given.end(await lock(name, { ...options, ttlMs }, given));
  });
}

function patience(text: string): number {
  return text === "forever" ? Number.POSITIVE_INFINITY : duration(text);
}

export function addHoldOptions(command: Command, what: string): Command {
  const grace = "time between SIGTERM and SIGKILL (default: a third of --ttl, up to 8s)";
  return addConnectionOptions(
    command
      .addOption(time("--ttl <duration>", "ttlMs", `how long the ${what} stays blocked after a crash`, "30s"))
      .addOption(time("--grace <duration>", "graceMs", grace))
      .option(
        "--shell",
        "run the command (one quoted argument) in a shell: $SHELL if it's bash, otherwise /bin/sh",
      ),
  );
}

async function lock(name: string, options: LockOptions, given: Given): Promise<number> {
  const { shell = false } = options;
  const words = readCommand(given, shell, `holdfast lock ${JSON.stringify(name)} -- make`);
  const graceMs = chooseGraceMs(options);
  using signals = listenToSignals();
  return await connected(
    options,
    async ({ locks }) => {
      const lease = await takeLock(locks, name, options, words, signals.waiting);
      try {
        const env = {
          HOLDFAST_NAME: name,
          HOLDFAST_KIND: options.kind,
          HOLDFAST_FENCE: String(lease.fence),
        };
        const held = { lease, signal: lease.signal };
        const ended = await supervise({ words, shell, env }, held, graceMs, signals, "the lock was lost");
        return ended.exitCode;
      } finally {
        await release(lease);
      }
    },
    signals.waiting,
  );
}

/** Shorter than the 10-second `docker stop` timeout, so the lock is released before Docker kills the CLI. */
const MAX_GRACE_MS = 8000;

/**
 * Returns the grace period between SIGTERM and SIGKILL, which can be at most half the TTL. SIGKILL must come before the
 * lease expires, so a longer grace period means an earlier SIGTERM. Without the limit, a single late renewal could stop
 * the command.
 */
export function chooseGraceMs({ ttlMs, graceMs }: HoldOptions): number {
  if (graceMs !== undefined && graceMs > ttlMs / 2)
    throw usage(
      `--grace must be at most ${span(ttlMs / 2)} (half of --ttl) so that the command exits before the lock expires.`,
    );
  return graceMs ?? Math.min(Math.floor(ttlMs / 3), MAX_GRACE_MS);
}

/** Releases the lease without throwing, so the CLI exits with the command's code even if the store doesn't respond. */
async function release(lease: Lease): Promise<void> {
  try {
    await lease.release();
  } catch {
    printMessage(
      `the lock could not be released; it will expire within ${span(lease.expiresAt - Date.now())}.`,
    );
  }
}

/** The largest `maxHoldMs` allowed. It's the default here because commands can run for a long time. */
const MAX_HOLD_MS = 2_147_483_647;

/** A wait shorter than this could be used up just by connecting to the store. */
const SHORT_WAIT_MS = 3000;

/**
 * Acquires the lock and keeps renewing it.
 *
 * @throws Failure with the conflict exit code if the lock stays held.
 */
async function takeLock(
  locks: Locks,
  name: string,
  options: LockOptions,
  words: readonly string[],
  signal: AbortSignal,
): Promise<Lease> {
  const { ttlMs, maxHoldMs = MAX_HOLD_MS, conflictExitCode } = options;
  const lock = chooseLock(locks, name, options);
  const takeWithin = (waitMs: number) =>
    lock.acquire({ ttlMs, renew: { maxHoldMs }, signal, waitMs, metadata: processInfo(words) });
  const waitMs = options.wait === false ? 0 : options.wait;
  try {
    if (waitMs === 0 || waitMs > SHORT_WAIT_MS) return await takeWithin(waitMs);
    // Try once first, so connection time doesn't count toward the wait.
    return await takeWithin(0).catch((busy) => {
      if (!(busy instanceof LockTimeoutError)) throw busy;
      return takeWithin(waitMs);
    });
  } catch (error) {
    if (!(error instanceof LockTimeoutError)) throw error;
    const since = `held by someone else, last acquired ${span(error.heldForMs)} ago`;
    throw new Failure(conflictExitCode, `the lock "${name}" is ${since}.`);
  }
}

function chooseLock(locks: Locks, name: string, { kind, permits }: LockOptions): Pick<Semaphore, "acquire"> {
  if ((kind === "semaphore") !== (permits !== undefined))
    throw usage("--kind semaphore and --permits must be used together.");
  if (kind === "mutex") return { acquire: (options) => locks.acquire(name, options) };
  return kind === "semaphore"
    ? locks.semaphore(name, { permits: permits ?? 1 })
    : locks.readWrite(name)[kind];
}

/** The metadata that `inspect` shows. It omits the command's arguments, which may contain secrets. */
export function processInfo(words: readonly string[]): Json {
  const [program = ""] = (words[0] ?? "").split(/\s/);
  return { host: hostname(), pid: process.pid, command: basename(program).slice(0, 100) };
}

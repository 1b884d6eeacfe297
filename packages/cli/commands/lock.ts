import { hostname } from "node:os";
import { basename } from "node:path";
import {
  type Json,
  type Lease,
  type Locks,
  LockTimeoutError,
  type ReleaseOutcome,
  type Semaphore,
} from "@holdfast/sdk";
import { type HeldLease, MIN_TTL_MS } from "@holdfast/sdk/internal";
import type { Command } from "commander";
import { listenToSignals } from "../child/signal-listener.ts";
import { superviseCommand } from "../child/supervise-under-lease.ts";
import { type ConnectOptions, withConnection } from "../connect.ts";
import { EXIT, Failure, usageError } from "../failures-and-exit-codes.ts";
import { formatDuration, printMessage } from "../output/terminal-text.ts";
import {
  addConnectionOptions,
  type CliContext,
  choiceOption,
  durationOption,
  integerParser,
  parseDurationArg,
  readChildCommand,
} from "./common-options.ts";

export interface LeaseOptions extends ConnectOptions {
  readonly ttlMs: number;
  /** Whether the lock service's limit may lower `ttlMs`. */
  readonly isTtlDefault: boolean;
  readonly graceMs?: number;
  readonly shell?: boolean;
}

interface LockOptions extends LeaseOptions {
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
The lock is held until the command and its background processes exit.

holdfast exits with the command's exit code, 128+n if terminated by signal n, or one of these codes:
  1    the lock is held by someone else (change this code with -E)
  64   invalid usage
  69   no response from the database or lock service
  75   the lock was lost, or --max-hold elapsed
  77   access denied
  78   no connection configured
  126  the command can't be executed
  127  command not found
`;

export function lockCommand(parent: Command, cli: CliContext): void {
  const command = parent
    .command("lock")
    .description("run a command while holding a lock, like flock(1) but across machines")
    .usage("<name> [options] -- <command> [args...]")
    .argument("<name>", "lock name")
    .addOption(choiceOption("--kind <kind>", "lock type", ["mutex", "read", "write", "semaphore"]))
    .option("--permits <n>", "number of permits (requires --kind semaphore)", integerParser(1, 1_000_000))
    .option(
      "-w, --wait <duration>",
      "how long to wait for the lock, such as 10s, 0, or forever (default: forever)",
      parseWait,
    )
    .option("-n, --no-wait", "exit immediately if the lock is held (same as --wait 0)")
    .option(
      "-E, --conflict-exit-code <n>",
      "exit code to use if the lock is still held after the wait",
      integerParser(0, 255),
      EXIT.conflict,
    )
    .addOption(durationOption("--max-hold <duration>", "maxHoldMs", "time limit for the command"))
    .addHelpText("after", EXAMPLES);
  // Wait forever by default. Without this line, defining `--no-wait` would make the default `true`.
  command.setOptionValueWithSource("wait", Number.POSITIVE_INFINITY, "default");
  addLeaseOptions(command, "lock").action(async (name: string, options: LockOptions) => {
    // A lease can't outlast `--max-hold`, so shorten the default TTL to fit.
    const ttlCapMs = command.getOptionValueSource("ttlMs") === "default" ? options.maxHoldMs : undefined;
    const ttlMs = Math.min(options.ttlMs, Math.max(ttlCapMs ?? options.ttlMs, MIN_TTL_MS));
    cli.end(await runUnderLock(name, { ...options, ttlMs, isTtlDefault: usesDefaultTtl(command) }, cli));
  });
}

/** `--grace` counts as choosing the TTL, because it's checked against the TTL before the lock is acquired. */
export function usesDefaultTtl(command: Command): boolean {
  return (
    command.getOptionValueSource("ttlMs") === "default" && command.getOptionValue("graceMs") === undefined
  );
}

function parseWait(text: string): number {
  return text === "forever" ? Number.POSITIVE_INFINITY : parseDurationArg(text);
}

export function addLeaseOptions(command: Command, helpTextNoun: string): Command {
  const graceHelp =
    "time between SIGTERM and SIGKILL, except for a forwarded SIGTERM (default: a third of --ttl, up to 8s)";
  return addConnectionOptions(
    command
      .addOption(
        durationOption(
          "--ttl <duration>",
          "ttlMs",
          `how long the ${helpTextNoun} stays blocked after a crash`,
          "30s",
        ),
      )
      .addOption(durationOption("--grace <duration>", "graceMs", graceHelp))
      .option(
        "--shell",
        "run the command (one quoted argument) in a shell: $SHELL if it's bash, otherwise /bin/sh",
      ),
  );
}

async function runUnderLock(name: string, options: LockOptions, cli: CliContext): Promise<number> {
  const { shell = false } = options;
  const argv = readChildCommand(cli, shell, `holdfast lock ${JSON.stringify(name)} -- make`);
  // Reject an invalid `--grace` before waiting for the lock.
  chooseGraceMs(options);
  using signalListener = listenToSignals();
  return await withConnection(
    options,
    async ({ locks }) => {
      const lease = await acquireLock(locks, name, options, argv, signalListener.waiting);
      let exitCode: number;
      let releaseOutcome: ReleaseOutcome | undefined;
      try {
        const env = {
          HOLDFAST_NAME: name,
          HOLDFAST_KIND: options.kind,
          HOLDFAST_FENCE: String(lease.fence),
        };
        const heldLease = { lease, signal: lease.signal };
        const result = await superviseCommand(
          { argv, shell, env },
          heldLease,
          graceMsForLease(lease, options),
          signalListener,
          "--max-hold",
        );
        exitCode = result.exitCode;
      } finally {
        releaseOutcome = await releaseOrWarn(lease);
      }
      if (releaseOutcome === "lost" || releaseOutcome === "expired")
        throw new Failure(EXIT.lost, `the lock was lost; the command exited with code ${exitCode}.`);
      return exitCode;
    },
    signalListener.waiting,
  );
}

/** Shorter than the 10-second `docker stop` timeout, so the lock is released before Docker kills the CLI. */
const MAX_GRACE_MS = 8000;

/**
 * Returns the grace period between SIGTERM and SIGKILL, which can be at most half the TTL. SIGKILL must come before the
 * lease expires, so a longer grace period means an earlier SIGTERM. Without the limit, a single late renewal could stop
 * the command.
 */
export function chooseGraceMs({ ttlMs, graceMs }: Pick<LeaseOptions, "ttlMs" | "graceMs">): number {
  if (graceMs !== undefined && graceMs > ttlMs / 2)
    throw usageError(
      `--grace must be at most ${formatDuration(ttlMs / 2)} (half of --ttl) so that the command exits before the lock expires.`,
    );
  return graceMs ?? Math.min(Math.floor(ttlMs / 3), MAX_GRACE_MS);
}

/** Like `chooseGraceMs`, but for the lease's actual TTL, which the lock service's limit may have lowered. */
export function graceMsForLease(lease: Lease, options: LeaseOptions): number {
  return chooseGraceMs({ ...options, ttlMs: (lease as HeldLease).leaseState.terms.ttlMs });
}

/** Releases the lease without throwing, so the CLI exits with the command's code even if the store doesn't respond. */
async function releaseOrWarn(lease: Lease): Promise<ReleaseOutcome | undefined> {
  try {
    return await lease.release();
  } catch {
    printMessage(
      `the lock could not be released; it will expire within ${formatDuration(lease.expiresAt - Date.now())}.`,
    );
    return undefined;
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
async function acquireLock(
  locks: Locks,
  name: string,
  options: LockOptions,
  argv: readonly string[],
  signal: AbortSignal,
): Promise<Lease> {
  const { ttlMs, isTtlDefault, maxHoldMs = MAX_HOLD_MS, conflictExitCode } = options;
  const lock = createLockOfKind(locks, name, options);
  const acquireWithin = (waitMs: number) =>
    lock.acquire({
      ...(!isTtlDefault && { ttlMs }),
      renew: { maxHoldMs },
      signal,
      waitMs,
      metadata: buildProcessMetadata(argv),
    });
  const waitMs = options.wait === false ? 0 : options.wait;
  try {
    if (waitMs === 0 || waitMs > SHORT_WAIT_MS) return await acquireWithin(waitMs);
    // Try once first, so connection time doesn't count toward the wait.
    return await acquireWithin(0).catch((firstError) => {
      if (!(firstError instanceof LockTimeoutError)) throw firstError;
      return acquireWithin(waitMs);
    });
  } catch (error) {
    if (!(error instanceof LockTimeoutError)) throw error;
    const statusText = `held by someone else, last acquired ${formatDuration(error.heldForMs)} ago`;
    throw new Failure(conflictExitCode, `the lock "${name}" is ${statusText}.`);
  }
}

function createLockOfKind(
  locks: Locks,
  name: string,
  { kind, permits }: LockOptions,
): Pick<Semaphore, "acquire"> {
  if ((kind === "semaphore") !== (permits !== undefined))
    throw usageError("--kind semaphore and --permits must be used together.");
  if (kind === "mutex") return { acquire: (options) => locks.acquire(name, options) };
  return kind === "semaphore"
    ? locks.semaphore(name, { permits: permits ?? 1 })
    : locks.readWrite(name)[kind];
}

/** The metadata that `inspect` shows. It omits the command's arguments, which may contain secrets. */
export function buildProcessMetadata(argv: readonly string[]): Json {
  const [program = ""] = (argv[0] ?? "").split(/\s/);
  return { host: hostname(), pid: process.pid, command: basename(program).slice(0, 100) };
}

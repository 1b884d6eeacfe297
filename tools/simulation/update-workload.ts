import type { Operation } from "../../packages/dev/testing/history/index.ts";
import type { Simulation } from "../../packages/dev/testing/simulation/index.ts";
import type { Lease, Locks, Reply, RequestOptions } from "../../packages/sdk/core/index.ts";
import type { Recorder } from "./history-recorder.ts";
import type { LockRequest } from "./requests-by-lock-kind.ts";
import { shardOf } from "./sharded-store.ts";

const VALUE_PREFIX = "value-";

/** Faults that can't stop a script before it writes its receipt, or delay a retry until the receipt expires. */
const RECEIPT_SAFE_FAULTS: readonly string[] = ["lose-request", "lose-reply", "repeat"];

/** Values from `locks.update` and `locks.transaction` have no TTL but aren't leaks. */
export function isValueKey(key: string): boolean {
  return key.startsWith(VALUE_PREFIX);
}

/** Updates each lock's value while holding the lock, running `hold` between the read and the write. */
type UpdateStrategy = (
  locks: Locks,
  names: readonly string[],
  options: RequestOptions,
  hold: (lease: Lease) => unknown,
) => Promise<unknown>;

/** An entry is "<writing operation> <operation whose entry it read>". A value is one or more entries joined by "|". */
function formatEntry({ metadata: op }: RequestOptions, readValue: Reply | undefined): string {
  return `${op} ${writerOf(readValue)}`;
}

const viaUpdate: UpdateStrategy = (locks, [name = ""], options, hold) =>
  locks.update(
    VALUE_PREFIX + name,
    async (value, lease) => {
      await hold(lease);
      return formatEntry(options, value);
    },
    { ...options, lock: name },
  );

/** Appends, so duplicate writes are visible. */
const viaTransaction: UpdateStrategy = (locks, names, options, hold) =>
  locks.transaction(
    names,
    names.map((name) => ["GET", VALUE_PREFIX + name]),
    async (values, lease) => {
      await hold(lease);
      return names.map((name, i) => ["APPEND", VALUE_PREFIX + name, `|${formatEntry(options, values[i])}`]);
    },
    options,
  );

/**
 * Creates callers and a checker for `locks.update` and `locks.transaction`. Each write must happen at most once,
 * replace the value that was read, and be reported accurately to its caller.
 */
export function createUpdates() {
  /** The keys that each operation has written. */
  const writtenKeys = new Map<Operation, Set<string>>();
  /** Operations that were told their write didn't happen. */
  const failedOperations = new Set<Operation>();
  let report: Recorder["report"] = () => {};
  let hasAllReceipts = true;

  function recordWrite(key: string, before: string | undefined, value: string): void {
    const [op = "", readWriter] = lastEntry(value);
    const replacedWriter = writerOf(before);
    const keys = writtenKeys.get(op) ?? new Set();
    if (keys.has(key)) report("updates", `op ${op} wrote a second time, over op ${replacedWriter}`, [op]);
    else if (failedOperations.has(op))
      report("updates", `op ${op} wrote after it was told that it had not`, [op]);
    else if (readWriter !== replacedWriter)
      report("updates", `op ${op} read the value of ${readWriter}, and replaced that of ${replacedWriter}`, [
        op,
      ]);
    writtenKeys.set(op, keys.add(key));
  }

  function recordFailure(op: Operation, error: unknown): void {
    const { code, cause } = error as { code?: string; cause?: unknown };
    // An `unknown-outcome` without a cause came from the database, which should have returned the receipt instead.
    if (code === "unknown-outcome" && (cause !== undefined || !hasAllReceipts)) return;
    if (code === "unknown-outcome" && !writtenKeys.has(op)) return;
    if (writtenKeys.has(op)) report("updates", `op ${op} has written, and was told: ${error}`, [op]);
    failedOperations.add(op);
  }

  return {
    /** Turns a mutex's `request` into an update. Multiple locks use a transaction if they're on the same shard. */
    choose(locks: Locks, lockRequest: LockRequest, shards: number): LockRequest {
      const { names } = lockRequest;
      if (new Set(names.map((name) => shardOf(name, shards))).size > 1) return lockRequest;
      const change = lockRequest.request ? viaUpdate : viaTransaction;
      const request: LockRequest["request"] = async (options, fn) => {
        const op = String(options.metadata);
        try {
          await change(locks, names, options, fn);
        } catch (error) {
          recordFailure(op, error);
          throw error;
        }
        if (writtenKeys.get(op)?.size !== names.length)
          report("updates", `op ${op} was told that it had written, but has not`, [op]);
      };
      return { ...lockRequest, request, methods: ["request", "request", "request", "acquire"] };
    },

    watch({ servers, onFault }: Simulation, recorder: Recorder): void {
      const values = new Map<string, string>();
      report = recorder.report;
      // Data loss can drop both writes and the lock that protected them.
      onFault(({ kind }) => {
        if (kind === "lose-data" || kind === "failover") report = () => {};
        if (!RECEIPT_SAFE_FAULTS.includes(kind)) hasAllReceipts = false;
      });
      for (const server of servers)
        server.onCommand(
          (command, _, readReplies) => {
            for (const [i, key] of command.filter(isValueKey).entries()) {
              const value = readReplies[i];
              if (typeof value !== "string" || value === values.get(key)) continue;
              recordWrite(key, values.get(key), value);
              values.set(key, value);
            }
          },
          (command) => command.filter(isValueKey).map((key) => ["GET", key]),
        );
    },
  };
}

function lastEntry(value: string): string[] {
  return value.slice(value.lastIndexOf("|") + 1).split(" ");
}

function writerOf(value: Reply | undefined): string {
  return typeof value === "string" ? (lastEntry(value)[0] as string) : "nobody";
}

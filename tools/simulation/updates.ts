import type { Operation } from "../../packages/dev/testing/history/index.ts";
import type { Simulation } from "../../packages/dev/testing/simulation/index.ts";
import type { Locks } from "../../packages/sdk/core/index.ts";
import type { Choice } from "./primitives.ts";
import type { Recorder } from "./recorder.ts";

const PREFIX = "value-";

/** The values of `locks.update` have no TTL, and are no leak. */
export function isValueKey(key: string): boolean {
  return key.startsWith(PREFIX);
}

/**
 * Callers of `locks.update`, and their judge. Each writes "<its operation> <the operation whose value it read>". A write
 * must happen at most once and replace what was read, and its caller must be told the truth.
 */
export function createUpdates() {
  const written = new Set<Operation>();
  /** Operations that were told that they had not written. */
  const denied = new Set<Operation>();
  let report: Recorder["report"] = () => {};

  function noteWrite(before: string | null, value: string): void {
    const [op = "", read] = value.split(" ");
    const replaced = writerOf(before);
    if (written.has(op)) report("updates", `op ${op} wrote a second time, over op ${replaced}`, [op]);
    else if (denied.has(op)) report("updates", `op ${op} wrote after it was told that it had not`, [op]);
    else if (read !== replaced)
      report("updates", `op ${op} read the value of ${read}, and replaced that of ${replaced}`, [op]);
    written.add(op);
  }

  function noteFailure(op: Operation, error: unknown): void {
    if ((error as { code?: string }).code === "unknown-outcome") return;
    if (written.has(op)) report("updates", `op ${op} has written, and was told: ${error}`, [op]);
    denied.add(op);
  }

  return {
    /** Makes `request` of a mutex an update of its value. */
    choose(locks: Locks, choice: Choice): Choice {
      const [name = ""] = choice.names;
      const request: Choice["request"] = async (options, fn) => {
        const op = String(options.metadata);
        const change: Parameters<Locks["update"]>[1] = async (value, lease) => {
          await fn(lease);
          return `${op} ${writerOf(value)}`;
        };
        try {
          await locks.update(PREFIX + name, change, { ...options, lock: name });
        } catch (error) {
          noteFailure(op, error);
          throw error;
        }
        if (!written.has(op)) report("updates", `op ${op} was told that it had written, but has not`, [op]);
      };
      return { ...choice, request, verbs: ["request", "request", "request", "acquire"] };
    },

    watch({ servers, onFault }: Simulation, recorder: Recorder): void {
      const values = new Map<string, string | null>();
      const keyOf = (command: readonly string[]) => command.find(isValueKey);
      report = recorder.report;
      // A server that loses data may lose writes, and the lock that protected them.
      onFault(({ kind }) => {
        if (kind === "lose-data" || kind === "failover") report = () => {};
      });
      for (const server of servers)
        server.onCommand(
          (command, _, [value]) => {
            const key = keyOf(command);
            if (key === undefined || typeof value !== "string" || value === values.get(key)) return;
            noteWrite(values.get(key) ?? null, value);
            values.set(key, value);
          },
          (command) => command.filter(isValueKey).map((key) => ["GET", key]),
        );
    },
  };
}

function writerOf(value: string | null): string {
  return value?.split(" ")[0] ?? "nobody";
}

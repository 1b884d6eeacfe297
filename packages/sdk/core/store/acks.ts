import { checkFlag, checkKnown, checkMs, checkWhole } from "../check.ts";
import { HoldfastError, invalid, UnacknowledgedError } from "../errors.ts";
import type { CommandReply, NextCommand, SendCommand } from "./replies.ts";
import { serverError } from "./server-error.ts";
import type { RunOptions, Subscribe } from "./store.ts";
import type { ServerTraits } from "./traits.ts";

/** How many servers must have a write before its answer counts. */
export interface AcksOptions {
  /** How many replicas must acknowledge the write. 1 to 100, or from 0 with `fsync`. */
  readonly replicas: number;
  /**
   * How long the server waits for the replicas, in milliseconds. 1 to half the store's `timeoutMs`. A try with a
   * shorter time limit, as for a short lease, waits for at most half of that limit.
   */
  readonly timeoutMs: number;
  /**
   * What to do if too few replicas acknowledge the write in time: fail the request (`fail`, the default), or only emit
   * the event `under-replicated` (`warn`).
   */
  readonly onTooFew?: "fail" | "warn";
  /**
   * Waits until the write is on disk, in the append-only files of the primary and of `replicas` replicas. Needs Redis
   * 7.2 or newer, or Valkey. Default false: replicas must have it in memory.
   */
  readonly fsync?: boolean;
}

/** The implementation of the option `acks`. An object, so that bundles without the option do not contain the code. */
export interface Acks extends Required<AcksOptions> {
  /**
   * Call this before each run of a script. WAIT covers only the writes of its own connection, so the first call checks
   * that the server runs both commands of a request on the same connection.
   *
   * @throws HoldfastError `refused` if it does not, `unauthorized` if that cannot be checked.
   */
  begin(send: SendCommand, traits: ServerTraits): Promise<Acknowledgement>;
  /**
   * Makes waiters confirm a grant that they are notified of. It was written by another client's release, which did not
   * wait for replicas. So the lease in the notification is changed to 0 ms, and the waiter sends an acquire request,
   * whose answer is acknowledged.
   */
  unproven(subscribe: Subscribe): Subscribe;
}

/** @throws HoldfastError `invalid-argument` for an option that cannot work. `timeoutMs` is the store's. */
export function parseAcks(options: AcksOptions | undefined, timeoutMs: number): Acks | undefined {
  if (options === undefined) return undefined;
  const known = ["replicas", "timeoutMs", "onTooFew", "fsync"];
  const { onTooFew = "fail", fsync = false, ...acks } = checkKnown(options, known, "acks option");
  checkFlag("acks.fsync", fsync);
  if (onTooFew !== "fail" && onTooFew !== "warn") throw invalid('acks.onTooFew must be "fail" or "warn".');
  checkWhole("acks.replicas", acks.replicas, fsync ? 0 : 1, 100, "", fsync ? "" : " (0 with fsync)");
  checkMs("acks.timeoutMs", acks.timeoutMs, 1, Math.floor(timeoutMs / 2), " (half the store's timeoutMs)");
  const wanted = { ...acks, onTooFew, fsync };
  return {
    ...wanted,
    async begin(send, traits) {
      if (!traits.joined) await checkSameConnection(send);
      traits.joined = true;
      return acknowledgement(wanted);
    },
    unproven: (subscribe) => (channel, onMessage, signal) =>
      subscribe(channel, (message) => onMessage(message.replace(/^(granted .* )\d+$/, "$10")), signal),
  };
}

/** How often to check. With a pool of two connections, a single check succeeds by luck every other time. */
const CHECKS = 10;

/**
 * Compares the ids of the connections that run the two commands of a request. Upstash refuses CLIENT over REST, which
 * is fine, since its WAIT covers the writes of all connections. Other REST endpoints forward commands to a pool, which
 * must not use two connections for one request.
 */
async function checkSameConnection(send: SendCommand): Promise<void> {
  const clientId = ["CLIENT", "ID"];
  for (let i = 0; i < CHECKS; i++) {
    const [reply, next] = await send(clientId, () => clientId);
    if ("error" in reply) {
      const error = serverError("acks", reply.error);
      if (error.code === "refused") return;
      throw error;
    }
    if (!next || "error" in next || next.result !== reply.result)
      throw new HoldfastError(
        "refused",
        "acks: the REST endpoint sends the commands of one request over several connections. Configure it to use one.",
      );
  }
}

/** The acknowledgement of one script. */
export interface Acknowledgement {
  /** Returns the command to send right after the script, on the same connection, in a try of `limitMs`. */
  readonly command: NextCommand;
  /**
   * Checks the answer to that command. `required`: whether the script's reply depends on its writes.
   *
   * @throws HoldfastError `unavailable` when too few servers have the write, `refused` or `unauthorized` when the
   * server refused the command.
   */
  check(answer: CommandReply | undefined, required: boolean, options: RunOptions): void;
}

function acknowledgement({ replicas, timeoutMs, onTooFew, fsync }: Required<AcksOptions>): Acknowledgement {
  const wanted = replicas + Number(fsync);
  let waitedMs = timeoutMs;
  return {
    command(limitMs) {
      waitedMs = Math.max(Math.floor(Math.min(timeoutMs, limitMs / 2)), 1);
      return [...(fsync ? ["WAITAOF", "1"] : ["WAIT"]), String(replicas), String(waitedMs)];
    },
    check(answer, required, { onNotice }) {
      if (!answer || "error" in answer)
        throw new UnacknowledgedError(
          answer?.error.startsWith("NOPERM") ? "unauthorized" : "refused",
          `the server refused ${
            fsync
              ? "WAITAOF: acks.fsync needs Redis 7.2 or newer, or Valkey, with appendonly yes"
              : "WAIT: acks needs a token or user with the right to run it"
          }.`,
        );
      // WAIT returns the number of replicas, WAITAOF those of the primary (0 or 1) and the replicas. Check each number,
      // since other servers than Redis may return anything.
      const counts: unknown[] = [answer.result].flat();
      const upTo = (most: number, i: number) =>
        Number.isSafeInteger(counts[i]) ? Math.min(counts[i] as number, most) : 0;
      const acknowledged = fsync ? upTo(1, 0) + upTo(replicas, 1) : upTo(replicas, 0);
      if (!required || acknowledged >= wanted) return;
      onNotice?.({ type: "under-replicated", acknowledged, wanted });
      if (onTooFew === "fail")
        throw new UnacknowledgedError(
          "unavailable",
          `${acknowledged} of ${wanted} ${fsync ? "append-only files" : "replicas"} had the write within ${waitedMs} ms.`,
        );
    },
  };
}

import { HoldfastError, invalid, UnacknowledgedError } from "../errors.ts";
import { checkFlag, checkKnown, checkMs, checkWhole } from "../validate-arguments.ts";
import type { BuildFollowUpCommand, CommandReply, SendCommand } from "./command-replies.ts";
import type { ServerTraits } from "./server-capabilities.ts";
import { serverError } from "./server-error.ts";
import type { RunOptions, Subscribe } from "./store.ts";

/**
 * Specifies how many servers must acknowledge a write before it's considered successful.
 *
 * The store sends Redis's `WAIT` command in the same request as the write. Releases don't wait, because losing one
 * can't cause a second holder. Over REST, a process's first acquisition might need an extra request.
 *
 * `WAIT` only covers writes on its own connection, so support depends on the client:
 *
 * - `restStore`, `upstashStore`, ioredis's `Redis` (including through Sentinel), and node-redis's `createClient` and
 *   `createClientPool` are supported. Pass the same client object to every store, because per-request views of it, such
 *   as `withAbortSignal`, can't share `WAIT`s.
 * - ioredis's `Cluster`, and node-redis's `createCluster` and `createSentinel`, are rejected with `invalid-argument`.
 * - On Upstash, `WAIT` covers all earlier writes, and your plan determines the number of replicas.
 * - A REST proxy such as serverless-redis-http might use a different connection for each command. The store detects
 *   this with `CLIENT ID`, and the first request fails with `refused`. Set `SRH_MAX_CONNECTIONS=1` on the proxy, or
 *   omit `acks`.
 *
 * If the server rejects the wait command, as it does for `fsync` without `appendonly yes`, the call fails with
 * `refused` or `unauthorized`, and Holdfast releases the lock.
 *
 * While too few replicas respond in time:
 *
 * - An acquisition rejects with `unavailable`, and Holdfast releases the lock. If a failover keeps the acquisition but
 *   loses the release, the lock stays held until the lease expires.
 * - `extend` rejects, and automatic renewal keeps retrying. Guarded writes, latch countdowns, and the start or end of a
 *   job also reject. You can retry them.
 * - With either `onTooFew` setting, `onEvent` receives an `under-replicated` event, except from guarded writes and
 *   jobs.
 * - An acquisition or extension takes up to `timeoutMs` longer, even one that finds the lock held. Concurrent calls on
 *   one TCP connection also wait for earlier `WAIT`s, which can double that delay, or more if any have short TTLs.
 * - Handle failures even with `onTooFew: "warn"`. Under load, calls with short TTLs often fail. A burst of calls can
 *   also fail as the outage begins.
 */
export interface AcksOptions {
  /** Number of replicas that must acknowledge the write. Range: 1 to 100, or 0 to 100 with `fsync`. */
  readonly replicas: number;
  /**
   * How long the server waits for replicas, in milliseconds. Range: 1 to half the store's `timeoutMs`. A request with a
   * shorter timeout, such as for a short lease, waits at most half that timeout.
   */
  readonly timeoutMs: number;
  /**
   * What to do if too few replicas acknowledge the write in time. `fail` (the default) fails the request, and `warn`
   * only emits an `under-replicated` event.
   */
  readonly onTooFew?: "fail" | "warn";
  /**
   * Waits until the primary and the required replicas have the write on disk, in their append-only files. If false,
   * replicas only need it in memory. Requires Redis 7.2 or later, or Valkey. Default: false.
   */
  readonly fsync?: boolean;
}

/** Implements the `acks` option. It's an object so that bundles without the option can omit the code. */
export interface ReplicaAcks extends Required<AcksOptions> {
  /**
   * Call this before each script execution. WAIT only covers writes made on its own connection, so the script and WAIT
   * must share one. The first call verifies that the server runs a request's two commands on the same connection.
   *
   * @throws HoldfastError `refused` if it doesn't, or `unauthorized` if the check isn't permitted.
   */
  begin(send: SendCommand, traits: ServerTraits): Promise<ScriptAcknowledgment>;
  /**
   * Forces waiters to confirm grants received by notification. Such a grant was written by another client's release,
   * which didn't wait for replicas. This rewrites the notification's lease to 0 ms, so the waiter has to send an
   * acquire request, and that request does wait for replicas.
   */
  unproven(subscribe: Subscribe): Subscribe;
}

/** @throws HoldfastError `invalid-argument` for an invalid option. `timeoutMs` is the store's timeout. */
export function parseAcks(options: AcksOptions | undefined, timeoutMs: number): ReplicaAcks | undefined {
  if (options === undefined) return undefined;
  const knownOptions = ["replicas", "timeoutMs", "onTooFew", "fsync"];
  const { onTooFew = "fail", fsync = false, ...acks } = checkKnown(options, knownOptions, "acks option");
  checkFlag("acks.fsync", fsync);
  if (onTooFew !== "fail" && onTooFew !== "warn") throw invalid('acks.onTooFew must be "fail" or "warn".');
  checkWhole("acks.replicas", acks.replicas, fsync ? 0 : 1, 100, "", fsync ? "" : " (or 0 with fsync)");
  checkMs("acks.timeoutMs", acks.timeoutMs, 1, Math.floor(timeoutMs / 2), " (half the store's timeoutMs)");
  const ackSettings = { ...acks, onTooFew, fsync };
  return {
    ...ackSettings,
    async begin(send, traits) {
      if (!traits.joined) await checkSameConnection(send);
      traits.joined = true;
      return createAcknowledgment(ackSettings);
    },
    unproven: (subscribe) => (channel, onMessage, signal) =>
      subscribe(channel, (message) => onMessage(message.replace(/^(granted .* )\d+$/, "$10")), signal),
  };
}

/** How many times to compare connection IDs. With a pool of two, one check would pass by luck half the time. */
const CONNECTION_CHECK_COUNT = 10;

/**
 * Compares the IDs of the connections that run a request's two commands. Upstash rejects CLIENT over REST, which is
 * fine because its WAIT covers writes from all connections. Other REST endpoints forward commands to a pool, which must
 * not split a request across connections.
 */
async function checkSameConnection(send: SendCommand): Promise<void> {
  const clientIdCommand = ["CLIENT", "ID"];
  for (let i = 0; i < CONNECTION_CHECK_COUNT; i++) {
    const [reply, nextReply] = await send(clientIdCommand, () => clientIdCommand);
    if ("error" in reply) {
      const error = serverError("acks", reply.error);
      if (error.code === "refused") return;
      throw error;
    }
    if (!nextReply || "error" in nextReply || nextReply.result !== reply.result)
      throw new HoldfastError(
        "refused",
        "acks: the REST endpoint splits a request's commands across multiple connections. Configure it to use one.",
      );
  }
}

/** Handles replica acknowledgment for one script. */
export interface ScriptAcknowledgment {
  /** Takes the attempt's timeout and returns the command to send right after the script, on the same connection. */
  readonly command: BuildFollowUpCommand;
  /**
   * Checks the reply to `command`. `isAckRequired` is true if the script's reply depends on its writes, so replicas
   * need to acknowledge them.
   *
   * @throws HoldfastError `unavailable` if too few servers have the write, or `refused` or `unauthorized` if the server
   * rejected the command.
   */
  check(reply: CommandReply | undefined, isAckRequired: boolean, options: RunOptions): void;
}

function createAcknowledgment({
  replicas,
  timeoutMs,
  onTooFew,
  fsync,
}: Required<AcksOptions>): ScriptAcknowledgment {
  const wanted = replicas + Number(fsync);
  let replicaWaitMs = timeoutMs;
  return {
    command(attemptTimeoutMs) {
      replicaWaitMs = Math.max(Math.floor(Math.min(timeoutMs, attemptTimeoutMs / 2)), 1);
      return [...(fsync ? ["WAITAOF", "1"] : ["WAIT"]), String(replicas), String(replicaWaitMs)];
    },
    check(reply, isAckRequired, { onNotice }) {
      if (!reply || "error" in reply)
        throw new UnacknowledgedError(
          reply?.error.startsWith("NOPERM") ? "unauthorized" : "refused",
          `the server rejected ${
            fsync
              ? "WAITAOF: acks.fsync needs Redis 7.2 or newer, or Valkey, with appendonly yes"
              : "WAIT: the acks option needs a token or user that can run WAIT"
          }.`,
        );
      // WAIT returns the replica count. WAITAOF returns counts for the primary (0 or 1) and the replicas. Validate
      // each, because non-Redis servers may return anything.
      const ackCounts: unknown[] = [reply.result].flat();
      const cappedAckCount = (max: number, countIndex: number) =>
        Number.isSafeInteger(ackCounts[countIndex]) ? Math.min(ackCounts[countIndex] as number, max) : 0;
      const acknowledged = fsync
        ? cappedAckCount(1, 0) + cappedAckCount(replicas, 1)
        : cappedAckCount(replicas, 0);
      if (!isAckRequired || acknowledged >= wanted) return;
      onNotice?.({ type: "under-replicated", acknowledged, wanted });
      if (onTooFew === "fail")
        throw new UnacknowledgedError(
          "unavailable",
          `${acknowledged} of ${wanted} ${fsync ? "append-only files" : "replicas"} got the write within ${replicaWaitMs} ms.`,
        );
    },
  };
}

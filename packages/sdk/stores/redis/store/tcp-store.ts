import { OutageError } from "../../../core/errors.ts";
import {
  createStore,
  HoldfastError,
  type Store,
  type StoreTiming,
  serverError,
} from "../../../core/store/index.ts";
import {
  type Connection,
  checkKeyPrefix,
  checkSameSlot,
  type SendCommand,
  slotOf,
} from "./client-connection.ts";
import { createTransportSend, unusableClientError } from "./send-commands.ts";
import { createSharedSubscriber } from "./shared-subscriber.ts";

/** Only Upstash supports key locking. Trying it on any other server would make every new client's first script fail. */
function isUpstash({ host }: Connection): boolean {
  return typeof host === "string" && host.endsWith(".upstash.io");
}

/** Returns the server's address, or `undefined` for Cluster and Sentinel clients, which have no single address. */
function addressOf({ host, port }: Connection): string | undefined {
  if (typeof host !== "string") return undefined;
  return typeof port === "number" ? `${host}:${port}` : host;
}

export function tcpStore(connection: Connection, options: StoreTiming): Store {
  const { maker, openSubscriber, sendBatch } = connection;
  checkKeyPrefix(connection);
  const store = createStore(
    {
      maker,
      host: addressOf(connection),
      check() {
        const reason = connection.unusableReason();
        if (reason !== undefined) throw unusableClientError(connection, reason);
      },
      send: createTransportSend(connection),
      listen: openSubscriber && createSharedSubscriber(openSubscriber),
      traits: { joined: true, refusesKeyLocking: !isUpstash(connection) },
      scan: (sendCommand) => ({
        // The cursor format is "master.cursor" because cluster masters are scanned sequentially.
        async scan(cursor, pattern, count, options = {}) {
          const { keyPrefix } = connection;
          const [cursorFirstPart = "0", cursorSecondPart] = cursor.split(".");
          const masterIndex = cursorSecondPart === undefined ? 0 : Number(cursorFirstPart);
          let isLastMaster = false;
          const sendToMaster: SendCommand = async (command, getSignal) => {
            const masters = await connection.masters();
            if (masters.length === 0) throw new Error("the client is still connecting");
            isLastMaster = masterIndex + 1 >= masters.length;
            return masters[masterIndex]?.(command, getSignal) ?? ["0", []];
          };
          const matchPattern = keyPrefix.replace(/[*?[\]\\]/g, "\\$&") + pattern;
          const command = [
            "SCAN",
            cursorSecondPart ?? cursorFirstPart,
            "MATCH",
            matchPattern,
            "COUNT",
            String(count),
          ];
          const reply = await sendCommand(command, options, createTransportSend(connection, sendToMaster));
          if ("error" in reply) throw serverError("list", reply.error, [matchPattern]);
          const [nextNodeCursor, keys] = reply.result as readonly [string, readonly string[]];
          const nextCursor =
            nextNodeCursor === "0" ? `${masterIndex + 1}.0` : `${masterIndex}.${nextNodeCursor}`;
          return [
            nextNodeCursor === "0" && isLastMaster ? "0" : nextCursor,
            ...keys.map((key) => key.slice(keyPrefix.length)),
          ];
        },
      }),
    },
    options,
  );
  if (options.acks && typeof sendBatch === "string")
    throw new HoldfastError("invalid-argument", `${maker}: this client cannot use acks: ${sendBatch}`);
  return {
    ...store,
    keyPrefix: connection.keyPrefix,
    async run(script, keys, args, options) {
      checkSameSlot(connection, keys);
      try {
        return await store.run(script, keys, args, options);
      } catch (error) {
        // Without the cause, an invalid certificate or an unknown host would look like an outage.
        const cause = error instanceof OutageError && connection.connectionError();
        if (cause) error.cause ??= cause;
        throw error;
      }
    },
    ...(connection.isCluster && { slotOf: (key: string) => slotOf(connection, key) }),
  };
}

import { OutageError } from "../../../core/errors.ts";
import {
  createStore,
  HoldfastError,
  type Store,
  type StoreTiming,
  serverError,
} from "../../../core/store/index.ts";
import { type Connection, checkPrefix, checkTogether, type Send, slotOf } from "./connection.ts";
import { sendOver, unusable } from "./send.ts";
import { shareSubscriber } from "./subscriber.ts";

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
  const { maker, openSubscriber, sendTogether } = connection;
  checkPrefix(connection);
  const store = createStore(
    {
      maker,
      host: addressOf(connection),
      check() {
        const reason = connection.unusable();
        if (reason !== undefined) throw unusable(connection, reason);
      },
      send: sendOver(connection),
      listen: openSubscriber && shareSubscriber(openSubscriber),
      traits: { joined: true, refusesKeyLocking: !isUpstash(connection) },
      scan: (ask) => ({
        // The cursor format is "master.cursor" because cluster masters are scanned sequentially.
        async scan(cursor, pattern, count, options = {}) {
          const { keyPrefix } = connection;
          const [left = "0", right] = cursor.split(".");
          const at = right === undefined ? 0 : Number(left);
          let isLastMaster = false;
          const sendToMaster: Send = async (command, signal) => {
            const masters = await connection.masters();
            if (masters.length === 0) throw new Error("the client is still connecting");
            isLastMaster = at + 1 >= masters.length;
            return masters[at]?.(command, signal) ?? ["0", []];
          };
          const match = keyPrefix.replace(/[*?[\]\\]/g, "\\$&") + pattern;
          const command = ["SCAN", right ?? left, "MATCH", match, "COUNT", String(count)];
          const reply = await ask(command, options, sendOver(connection, sendToMaster));
          if ("error" in reply) throw serverError("list", reply.error, [match]);
          const [next, keys] = reply.result as readonly [string, readonly string[]];
          const following = next === "0" ? `${at + 1}.0` : `${at}.${next}`;
          return [
            next === "0" && isLastMaster ? "0" : following,
            ...keys.map((key) => key.slice(keyPrefix.length)),
          ];
        },
      }),
    },
    options,
  );
  if (options.acks && typeof sendTogether === "string")
    throw new HoldfastError("invalid-argument", `${maker}: this client cannot use acks: ${sendTogether}`);
  return {
    ...store,
    async run(script, keys, args, options) {
      checkTogether(connection, keys);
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

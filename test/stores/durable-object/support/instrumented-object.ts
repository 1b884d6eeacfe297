import type {
  DurableObjectState,
  Socket,
} from "../../../../packages/sdk/stores/durable-object/cloudflare-types.ts";
import { HoldfastObject } from "../../../../packages/sdk/stores/durable-object/index.ts";
import { SqliteDatabase } from "../../../../packages/sdk/stores/durable-object/storage/sqlite-database.ts";
import { ensureSweepScheduled } from "../../../../packages/sdk/stores/durable-object/storage/sweep-expired-records.ts";
import { createBufferedChannels } from "../../../../packages/sdk/stores/durable-object/websocket-channels.ts";
import { createCommandStore } from "../../../../packages/sdk/stores/memory/client/command-store.ts";
import { executeCommand } from "../../../../packages/sdk/stores/memory/command-registry.ts";
import { fill, fillFinished } from "./seed-data.ts";
import { type Call, SOCKET_MARKER, WATCH_URL } from "./worker-messages.ts";

interface Cursor {
  readonly rowsRead: number;
  readonly rowsWritten: number;
  toArray(): Record<string, unknown>[];
}

interface Sql {
  exec(query: string, ...values: unknown[]): Cursor;
}

/** The subset of `DurableObjectState` this class uses. */
type State = DurableObjectState & {
  readonly id: { toString(): string };
  readonly storage: { readonly sql: Sql; deleteAll(): Promise<void> };
  getWebSockets(): Socket[];
  abort(): void;
};

/** Statistics across all instances of an object. */
interface ObjectStats {
  instances: number;
  alarms: number;
  /** Collected from `takeRows` until the next `fill`. */
  cursors?: Cursor[];
}

export type WatchMethod = Exclude<keyof WatchedObject, keyof HoldfastObject>;

const statsById = new Map<string, ObjectStats>();
const realNow = Date.now;

/** `HoldfastObject` with extra methods for tests. */
export class WatchedObject extends HoldfastObject {
  readonly #state: State;
  readonly #stats: ObjectStats;
  readonly #exec: Sql["exec"];

  constructor(state: State) {
    const stats = statsById.get(String(state.id)) ?? { instances: 0, alarms: 0 };
    statsById.set(String(state.id), stats);
    stats.instances++;
    const sql: Sql = state.storage.sql;
    const exec = sql.exec.bind(sql);
    sql.exec = (...request) => {
      const cursor = exec(...request);
      stats.cursors?.push(cursor);
      return cursor;
    };
    super(state);
    [this.#state, this.#stats, this.#exec] = [state, stats, exec];
  }

  override async fetch(request: Request): Promise<Response> {
    if (request.url !== WATCH_URL) return super.fetch(request);
    const { method, args }: Call = await request.json();
    const run = this[method as WatchMethod] as (...args: readonly unknown[]) => unknown;
    return Response.json((await run.call(this, ...args)) ?? null);
  }

  override async alarm(): Promise<void> {
    await super.alarm();
    this.#stats.alarms++;
  }

  async look() {
    const { instances, alarms } = this.#stats;
    const tables = this.#exec(
      "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT GLOB '_cf_*'",
    ).toArray();
    const counts = tables.map(
      ({ name }) => this.#exec(`SELECT count(*) AS n FROM "${name}"`).toArray()[0]?.n,
    );
    const rows = counts.reduce((sum: number, count) => sum + Number(count), 0);
    return {
      instances,
      alarms,
      rows,
      sockets: this.#openSockets().length,
      alarmAt: await this.#state.storage.getAlarm(),
    };
  }

  sql(query: string, ...values: unknown[]) {
    return this.#exec(query, ...values).toArray();
  }

  /** Counts rows read and written since the last call, as Cloudflare bills them. */
  takeRows() {
    const { cursors = [] } = this.#stats;
    this.#stats.cursors = [];
    const sum = (key: "rowsRead" | "rowsWritten") => cursors.reduce((rows, cursor) => rows + cursor[key], 0);
    return { read: sum("rowsRead"), written: sum("rowsWritten") };
  }

  /** Writes directly to storage and saves once, because individual requests would take a minute. */
  async fill(namespace: string, from: number, to: number, isFinished: boolean): Promise<void> {
    const { storage } = this.#state;
    // Retaining this many cursors would cause garbage collection pauses in workerd.
    delete this.#stats.cursors;
    const database = new SqliteDatabase(storage, createBufferedChannels(this.#state));
    const store = createCommandStore("fill()", async (call) => executeCommand(database, Date.now(), call));
    await (isFinished ? fillFinished : fill)(store, namespace, from, to);
    database.save();
    await ensureSweepScheduled(storage, Date.now());
  }

  /** Clears storage without restarting the instance. */
  empty(): Promise<void> {
    return this.#state.storage.deleteAll();
  }

  /** Fires the alarm immediately, because workerd's alarms don't follow the test clock. */
  ring(): Promise<void> {
    return this.#state.storage.setAlarm(realNow());
  }

  /** Makes the next `setAlarm` fail with `message`, simulating quotas that local workerd doesn't have. */
  refuseNextAlarm(message: string): void {
    const { storage } = this.#state;
    const { setAlarm } = storage;
    storage.setAlarm = () => {
      storage.setAlarm = setAlarm;
      return Promise.reject(new Error(message));
    };
  }

  /** Sends `SOCKET_MARKER` to every open socket and returns the socket count. */
  mark(): number {
    const sockets = this.#openSockets();
    for (const socket of sockets) socket.send(SOCKET_MARKER);
    return sockets.length;
  }

  /** Aborts this instance mid-request, as a deployment would. */
  crash(): void {
    this.#state.abort();
  }

  #openSockets(): Socket[] {
    return this.#state.getWebSockets().filter(({ readyState }) => readyState === WebSocket.OPEN);
  }
}

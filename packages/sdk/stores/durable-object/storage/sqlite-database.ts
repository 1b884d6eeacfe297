import { ignoreUnreadable } from "../../../core/commands/lock-scripts.ts";
import type { CommandContext, Database, TableName } from "../../memory/database/database.ts";
import type { ExpiringValue, KeyPage, Table } from "../../memory/database/expiring-table.ts";
import type { Storage } from "../cloudflare-types.ts";
import { addressRangeOf, recordAddressOf } from "./record-row-ids.ts";
import { listAddresses } from "./sql-queries.ts";
import { WorkingRecord } from "./working-record.ts";

/**
 * One command's view of the database. Reads records on demand and defers all writes until `save`. Addresses don't
 * include the namespace because each object holds only one.
 */
export class SqliteDatabase implements Database {
  readonly channels: Database["channels"];
  readonly #storage: Storage;
  readonly #recordsByAddress = new Map<number, WorkingRecord>();

  constructor(storage: Storage, channels: Database["channels"]) {
    this.#storage = storage;
    this.channels = channels;
  }

  table(context: CommandContext, tableName: TableName): Table<ExpiringValue> {
    return {
      get: (key) => this.#openRecord(context, tableName, key).get(tableName, key),
      set: (key, value) => this.#openRecord(context, tableName, key).set(tableName, key, value),
      delete: (key) => this.#openRecord(context, tableName, key).set(tableName, key, undefined),
      scan: (cursor, pageSize) => this.#scan(context, tableName, cursor, pageSize),
    };
  }

  /** No-op: records store their locks' fencing tokens when saved. */
  keepFence(): void {}

  lastFence(context: CommandContext, lockName: string): number {
    return this.#openRecord(context, "names", lockName).fence;
  }

  /** Writes all changes atomically. Returns whether there were any. */
  save(): boolean {
    const openRecords = [...this.#recordsByAddress.values()];
    return this.#storage.transactionSync(() =>
      openRecords.map((workingRecord) => workingRecord.save()).includes(true),
    );
  }

  #openRecord({ now }: CommandContext, table: TableName, key: string): WorkingRecord {
    const address = recordAddressOf(table, key);
    const workingRecord =
      this.#recordsByAddress.get(address) ??
      new WorkingRecord(this.#storage, address, now, JSON.stringify(key));
    this.#recordsByAddress.set(address, workingRecord);
    return workingRecord;
  }

  #scan({ now }: CommandContext, table: TableName, cursor: string, pageSize: number): KeyPage {
    const { start, end } = addressRangeOf(table);
    const { addresses, next } = listAddresses(
      this.#storage,
      Math.max(start, Number(cursor) || 0),
      end,
      pageSize,
    );
    const keys = addresses.flatMap((address) => {
      try {
        // Don't cache these records: a page of large results wouldn't fit in memory.
        const entries = new WorkingRecord(this.#storage, address, now, "a record").entries();
        return entries.filter((entry) => entry.table === table).map(({ key }) => key);
      } catch (error) {
        return ignoreUnreadable(error) ?? [];
      }
    });
    return { keys: keys.sort(), cursor: String(next ?? 0) };
  }
}

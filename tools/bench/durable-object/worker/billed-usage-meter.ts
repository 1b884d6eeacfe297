import { HoldfastObject } from "holdfast/durable-object";

/** An object's usage since its meter was last read. */
export interface Usage {
  readonly requests: number;
  /** As reported by workerd's SQLite. Setting the alarm counts as one row. */
  readonly writtenRows: number;
  /** Net rows added. Each is deleted after it expires, which is billed as a write. */
  readonly addedRows: number;
}

export const METER_URL = "https://meter.invalid/";

interface Cursor {
  readonly rowsWritten: number;
  toArray(): Record<string, unknown>[];
}

interface Storage {
  readonly sql: { exec(query: string, ...values: unknown[]): Cursor };
  setAlarm(time: number): Promise<void>;
}

/** Stored outside the object so it survives eviction. The benchmark only uses one object. */
const meter = { requests: 0, writtenRows: 0, rows: 0 };

/** `HoldfastObject` with a meter for the usage Cloudflare bills. */
export class MeteredObject extends HoldfastObject {
  readonly #sql: Storage["sql"];

  constructor(state: { readonly storage: Storage }) {
    super(state);
    countWrites(state.storage);
    this.#sql = state.storage.sql;
  }

  override async fetch(request: Request): Promise<Response> {
    if (request.url === METER_URL) return Response.json(this.#takeUsage());
    meter.requests++;
    return super.fetch(request);
  }

  #takeUsage(): Usage {
    const rows = Number(this.#sql.exec("SELECT count(*) AS n FROM holdfast").toArray()[0]?.n);
    const usage = { requests: meter.requests, writtenRows: meter.writtenRows, addedRows: rows - meter.rows };
    Object.assign(meter, { requests: 0, writtenRows: 0, rows });
    return usage;
  }
}

function countWrites(storage: Storage): void {
  const exec = storage.sql.exec.bind(storage.sql);
  storage.sql.exec = (...query) => {
    const cursor = exec(...query);
    // A cursor's count is only final after all its rows are read.
    const rows = cursor.toArray();
    meter.writtenRows += cursor.rowsWritten;
    return { rowsWritten: cursor.rowsWritten, toArray: () => rows };
  };
  const setAlarm = storage.setAlarm.bind(storage);
  storage.setAlarm = (time) => {
    meter.writtenRows++;
    return setAlarm(time);
  };
}

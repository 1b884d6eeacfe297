import { HoldfastObject } from "holdfast/durable-object";

/** What an object has done since its meter was last read. */
export interface Usage {
  readonly requests: number;
  /** As workerd's SQLite reports them. Setting the alarm counts as one. */
  readonly writtenRows: number;
  /** How many more rows it has. Each is deleted when it has expired, which is billed as a write. */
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

/** Outside of the object, which may be evicted. The benchmark uses one object only. */
const meter = { requests: 0, writtenRows: 0, rows: 0 };

/** `HoldfastObject` as it is, with a meter for what Cloudflare bills. */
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
    // A cursor's count is final when all its rows have been read.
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

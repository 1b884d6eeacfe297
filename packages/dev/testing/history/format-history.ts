import { nameWords, timeWords } from "./check.ts";
import type { Fault, HistoryEvent, Operation, ServerState } from "./events.ts";

/** Selects the part of a history to show. */
export interface FormatOptions {
  /** The operations to show, along with global events. Default: all operations. */
  readonly ops?: Iterable<Operation>;
  /** Earliest time to show, on the history's clock. Default: the start. */
  readonly from?: number;
  /** Latest time to show. Default: the end. */
  readonly to?: number;
}

/**
 * Formats a history as a readable timeline, one line per event: time, client, operation, and description. Shows only
 * the server states that changed for the selected operations.
 */
export function formatHistory(events: readonly HistoryEvent[], options: FormatOptions = {}): string {
  const { from = Number.NEGATIVE_INFINITY, to = Number.POSITIVE_INFINITY } = options;
  const ops = options.ops && new Set(options.ops);
  const clients = new Map<Operation, string>();
  const shown = new Map<string, string>();
  const rows: string[][] = [];

  for (const event of events) {
    if (event.type === "invoked") clients.set(event.op, event.client);
    if (event.type === "server" && ops) {
      const part = formatPart(event, ops);
      const changed = shown.get(event.name) !== part;
      shown.set(event.name, part);
      if (!changed || part === "" || event.at < from || event.at > to) continue;
    } else if (event.at < from || event.at > to || ("op" in event && ops && !ops.has(event.op))) continue;
    const op = "op" in event ? event.op : "";
    const client = event.type === "fault" ? (event.client ?? "server") : (clients.get(op) ?? event.type);
    rows.push([event.at.toFixed(3), client, op, words(event)]);
  }

  const width = (column: number) => rows.reduce((most, row) => Math.max(most, row[column]?.length ?? 0), 0);
  const widths = [width(0), width(1), width(2)] as const;
  return rows
    .map(([at = "", client = "", op = "", what = ""]) =>
      `${at.padStart(widths[0])}  ${client.padEnd(widths[1])}  ${op.padEnd(widths[2])}  ${what}`.trimEnd(),
    )
    .join("\n");
}

function words(event: HistoryEvent): string {
  switch (event.type) {
    case "invoked": {
      const { names, weight, capacity, waits = true, fair = true } = event;
      const part = capacity === 1 ? "" : ` ${weight} of ${capacity}`;
      return `asks for ${names.map(nameWords).join(", ")}${part}${waits ? "" : ", without waiting"}${fair ? "" : ", ahead of waiters"}`;
    }
    case "queued":
      return "is in the queue";
    case "granted":
      return `granted until ${timeWords(event.until)}${event.fences.map((fence) => ` #${fence}`).join("")}`;
    case "extending":
      return `extends with a TTL of ${event.ttlMs} ms`;
    case "extended":
      return `extended until ${timeWords(event.until)}`;
    case "converting":
      return `asks for a weight of ${event.weight} instead`;
    case "converted":
      return `converted${event.fences.map((fence) => ` #${fence}`).join("")}`;
    case "refused":
      return "conversion denied: weight unchanged";
    case "observed":
      return `a view of the lease shows a weight of ${event.weight} until ${timeWords(event.until)}`;
    case "handed":
      return `handed over to ${event.to}`;
    case "released":
      return `release returned: ${event.outcome}`;
    case "withdrawn":
      return `its request for ${nameWords(event.name)} is canceled on the server`;
    case "effect": {
      const fence = event.fence === undefined ? "" : ` with #${event.fence}`;
      return `writes to ${nameWords(event.name)}${fence}: ${event.accepted ? "accepted" : "rejected"}`;
    }
    case "server":
      return stateWords(event);
    case "fault":
      return faultWords(event);
    case "quiet":
      return "no more faults";
    case "end":
      return `end, ${event.keys} keys left`;
    default:
      return event.type;
  }
}

function stateWords({ name, holders, queue, at }: ServerState): string {
  const held = holders.map(({ op, fence, until }) => {
    const end = until > at ? `until ${timeWords(until)}` : "expired";
    return `${op}${fence === undefined ? "" : ` #${fence}`} ${end}`;
  });
  const waits = queue.length > 0 ? `; queue: ${queue.map(({ op }) => op).join(", ")}` : "";
  return `${nameWords(name)} ${held.length > 0 ? held.join(", ") : "is free"}${waits}`;
}

function faultWords({ at, until, what, breaks }: Fault): string {
  const lasts = until === undefined || until === at ? "" : ` until ${timeWords(until)}`;
  return `!! ${what}${lasts}${breaks === "nothing" ? "" : ` (breaks ${breaks})`}`;
}

function formatPart({ holders, queue }: ServerState, ops: ReadonlySet<Operation>): string {
  const held = holders.filter(({ op }) => ops.has(op)).map(({ op, until }) => `${op} ${until}`);
  const waits = queue.flatMap(({ op }, place) => (ops.has(op) ? [`${op} ${place}`] : []));
  return [...held, ...waits].join();
}

import { formatName, formatTime } from "./check-types-and-reporter.ts";
import type { Fault, HistoryEvent, Operation, ServerState } from "./event-types.ts";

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
  const clientByOp = new Map<Operation, string>();
  const lastSignatureByLock = new Map<string, string>();
  const rows: string[][] = [];

  for (const event of events) {
    if (event.type === "invoked") clientByOp.set(event.op, event.client);
    if (event.type === "server" && ops) {
      const stateSignature = serverStateSignature(event, ops);
      const hasStateChanged = lastSignatureByLock.get(event.name) !== stateSignature;
      lastSignatureByLock.set(event.name, stateSignature);
      if (!hasStateChanged || stateSignature === "" || event.at < from || event.at > to) continue;
    } else if (event.at < from || event.at > to || ("op" in event && ops && !ops.has(event.op))) continue;
    const op = "op" in event ? event.op : "";
    const client = event.type === "fault" ? (event.client ?? "server") : (clientByOp.get(op) ?? event.type);
    rows.push([event.at.toFixed(3), client, op, describeEvent(event)]);
  }

  const columnWidth = (column: number) =>
    rows.reduce((max, row) => Math.max(max, row[column]?.length ?? 0), 0);
  const widths = [columnWidth(0), columnWidth(1), columnWidth(2)] as const;
  return rows
    .map(([timeText = "", client = "", op = "", description = ""]) =>
      `${timeText.padStart(widths[0])}  ${client.padEnd(widths[1])}  ${op.padEnd(widths[2])}  ${description}`.trimEnd(),
    )
    .join("\n");
}

function describeEvent(event: HistoryEvent): string {
  switch (event.type) {
    case "invoked": {
      const { names, weight, capacity, waits = true, fair = true } = event;
      const weightText = capacity === 1 ? "" : ` ${weight} of ${capacity}`;
      return `asks for ${names.map(formatName).join(", ")}${weightText}${waits ? "" : ", without waiting"}${fair ? "" : ", ahead of waiters"}`;
    }
    case "queued":
      return "is in the queue";
    case "granted":
      return `granted until ${formatTime(event.until)}${event.fences.map((fence) => ` #${fence}`).join("")}`;
    case "extending":
      return `extends with a TTL of ${event.ttlMs} ms`;
    case "extended":
      return `extended until ${formatTime(event.until)}`;
    case "converting":
      return `asks for a weight of ${event.weight} instead`;
    case "converted":
      return `converted${event.fences.map((fence) => ` #${fence}`).join("")}`;
    case "refused":
      return "conversion denied: weight unchanged";
    case "observed":
      return `a view of the lease shows a weight of ${event.weight} until ${formatTime(event.until)}`;
    case "handed":
      return `handed over to ${event.to}`;
    case "released":
      return `release returned: ${event.outcome}`;
    case "withdrawn":
      return `its request for ${formatName(event.name)} is canceled on the server`;
    case "effect": {
      const fenceText = event.fence === undefined ? "" : ` with #${event.fence}`;
      return `writes to ${formatName(event.name)}${fenceText}: ${event.accepted ? "accepted" : "rejected"}`;
    }
    case "server":
      return describeServerState(event);
    case "fault":
      return describeFault(event);
    case "quiet":
      return "no more faults";
    case "end":
      return `end, ${event.keys} keys left`;
    default:
      return event.type;
  }
}

function describeServerState({ name, holders, queue, at }: ServerState): string {
  const holderTexts = holders.map(({ op, fence, until }) => {
    const expiryText = until > at ? `until ${formatTime(until)}` : "expired";
    return `${op}${fence === undefined ? "" : ` #${fence}`} ${expiryText}`;
  });
  const queueText = queue.length > 0 ? `; queue: ${queue.map(({ op }) => op).join(", ")}` : "";
  return `${formatName(name)} ${holderTexts.length > 0 ? holderTexts.join(", ") : "is free"}${queueText}`;
}

function describeFault({ at, until, what, breaks }: Fault): string {
  const untilText = until === undefined || until === at ? "" : ` until ${formatTime(until)}`;
  return `!! ${what}${untilText}${breaks === "nothing" ? "" : ` (breaks ${breaks})`}`;
}

function serverStateSignature({ holders, queue }: ServerState, ops: ReadonlySet<Operation>): string {
  const holderTexts = holders.filter(({ op }) => ops.has(op)).map(({ op, until }) => `${op} ${until}`);
  const waiterTexts = queue.flatMap(({ op }, position) => (ops.has(op) ? [`${op} ${position}`] : []));
  return [...holderTexts, ...waiterTexts].join();
}

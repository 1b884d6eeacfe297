import { styleText } from "node:util";
import type { Grant, Result } from "./contention-demo.ts";

// `styleText` omits colors if the output isn't a terminal or NO_COLOR is set.

const LABEL_WIDTH = 21;
const VALUE_WIDTH = 11;

export const GRANT_HEADER: string = styleText(
  "dim",
  grantColumns("#", "client", "fencing token", "waited", "held"),
);

export function grantLine({ position, client, via, fence, waitedMs, heldMs }: Grant): string {
  const line = grantColumns(String(position), client, String(fence), formatMs(waitedMs), formatMs(heldMs));
  return styleText(via === "HTTP" ? "cyan" : "magenta", line);
}

function grantColumns(position: string, client: string, fence: string, waited: string, held: string): string {
  return `${position.padStart(4)}  ${client.padEnd(9)}${fence.padStart(18)}${waited.padStart(14)}${held.padStart(10)}`;
}

export function findProblems(result: Result): string[] {
  const { grants, expected, overlaps, fencesIncrease, counter } = result;
  const problems: string[] = [];
  if (grants.length !== expected)
    problems.push(`the lock was granted ${grants.length} times instead of ${expected}`);
  if (overlaps > 0) problems.push(`two clients held the lock concurrently ${overlaps} times`);
  if (!fencesIncrease) problems.push("a fencing token did not increase");
  if (counter !== expected) problems.push(`the counter shows ${counter} instead of ${expected}`);
  return problems;
}

export function resultTable(result: Result): string {
  const { grants, expected, overlaps, fencesIncrease, counter, counterWithoutLock } = result;
  const { requests, sdkRequests, sdkRequestsByTurn, billedCommands } = result;
  const handovers = grants.flatMap(({ handoverMs }) => handoverMs ?? []);
  const http = grants.filter(({ via }) => via === "HTTP");
  const sdk = grants.filter(({ via }) => via === "SDK");
  return [
    row(
      "grants",
      `${grants.length} of ${expected}`,
      formatByTransport(http.length, sdk.length),
      grants.length === expected,
    ),
    row("overlaps", `${overlaps}`, "", overlaps === 0),
    row(
      "fencing tokens",
      fencesIncrease ? "increase" : "FAILED",
      "each token must exceed all earlier ones",
      fencesIncrease,
    ),
    row(
      "counter",
      `${counter} of ${expected}`,
      `${counterWithoutLock} without the lock`,
      counter === expected,
    ),
    row(
      "requests per grant",
      perGrant(requests, grants),
      formatByTransport(perGrant(requests - sdkRequests, http), perGrant(sdkRequests, sdk)),
    ),
    row(
      "  SDK, later waits",
      sdkRequestsByTurn.later.toFixed(1),
      `${sdkRequestsByTurn.first.toFixed(1)} for the first wait, including its stream`,
    ),
    row("billed commands", perGrant(billedCommands, grants), "per grant on Upstash, including history"),
    row("median handoff", formatMs(median(handovers)), "from one holder's release to the next holder"),
    row("median wait", medianWait(grants), formatByTransport(medianWait(http), medianWait(sdk))),
  ].join("\n");
}

/** `passed` is undefined if any value is acceptable. */
function row(label: string, value: string, detail: string, passed?: boolean): string {
  const padded = value.padEnd(VALUE_WIDTH);
  const colored = passed === undefined ? padded : styleText(passed ? "green" : "red", padded);
  return `  ${label.padEnd(LABEL_WIDTH)}${colored}${detail}`.trimEnd();
}

function formatByTransport(http: number | string, sdk: number | string): string {
  return `${http} over HTTP, ${sdk} with the SDK`;
}

function perGrant(count: number, grants: readonly Grant[]): string {
  return (count / grants.length).toFixed(1);
}

function medianWait(grants: readonly Grant[]): string {
  return formatMs(median(grants.map(({ waitedMs }) => waitedMs)));
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length / 2;
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle) - 1] ?? 0)) / 2;
}

function formatMs(value: number): string {
  return `${Math.round(value).toLocaleString("en")} ms`;
}

interface Addresses {
  readonly gatewayUrl: string;
  readonly workerUrl: string;
  readonly token: string;
}

/** Commands to paste into another terminal. Nothing is indented, because a heredoc terminator must start its line. */
export function nextSteps(addresses: Addresses): string {
  return `Try it from another terminal. Acquire a lock over HTTP, inspect it, and try to
acquire it again while it's held, which returns 409:

${curlLines(addresses).join("\n")}

Or use a lock from code. Run this in the current folder so the import resolves:

${sdkCommand(addresses)}

Press Ctrl-C to stop everything.
`;
}

function curlLines({ workerUrl, token }: Addresses): string[] {
  const curl = `curl -sw '\\n' ${workerUrl}/v1/locks/demo`;
  const key = `-H 'Authorization: Bearer ${token}'`;
  const json = "-H 'Content-Type: application/json'";
  return [
    `${curl}/acquire -d '{"ttlMs":60000}' \\\n  ${key} ${json}`,
    `${curl} \\\n  ${key}`,
    `${curl}/acquire -d '{"waitMs":0}' \\\n  ${key} ${json}`,
  ];
}

function sdkCommand({ gatewayUrl, token }: Addresses): string {
  return `node --input-type=module <<'END'
import { createLocks, restStore } from "holdfast";

const store = restStore({ url: "${gatewayUrl}", token: "${token}" });
const [ours, theirs] = [createLocks({ store }), createLocks({ store })];
await ours.request("invoice:42", async (lease) => {
  console.log("ours, with fencing token", lease.fence);
  console.log("theirs meanwhile:", await theirs.tryAcquire("invoice:42"));
});
const fence = await theirs.request("invoice:42", (lease) => lease.fence);
console.log("theirs afterward, with fencing token", fence);
END`;
}

/**
 * Aborts when the process should exit. The signal handlers stay installed because, under npm, one Ctrl-C arrives
 * multiple times (from the terminal and each parent process) and must not interrupt cleanup.
 */
export function createShutdownSignal(): AbortSignal {
  const controller = new AbortController();
  const stop = () => controller.abort();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, stop);
  // Handles a closed terminal or `| head`. Without a listener, the next write would crash the process before cleanup.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", stop);
  return controller.signal;
}

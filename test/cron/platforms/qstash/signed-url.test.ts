import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type QStashOptions, withQStash } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { KEYS, signedRequest } from "./signed-request.ts";

const ORIGIN = "https://app.example";

beforeEach(() => {
  for (const level of ["info", "warn"] as const) vi.spyOn(console, level).mockImplementation(() => {});
  for (const [name, value] of Object.entries(KEYS)) vi.stubEnv(name, value);
});
afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

/** A message that QStash sent to `signed`, and that the route sees at `seen`. */
const delivered = (signed: string, seen: string): Promise<Request> =>
  signedRequest("msg_1", { url: `http://localhost${seen}`, claims: { sub: ORIGIN + signed } });

/** Returns the status, followed by the job and occurrence if the handler ran. */
async function send(signed: string, seen: string, options: Partial<QStashOptions> = {}): Promise<unknown[]> {
  const ran: string[] = [];
  const route = withQStash("report", ({ run }) => void ran.push(run.job, run.occurrence), {
    store: memoryStore(),
    overlap: "queue",
    ...options,
  });
  return [(await route(await delivered(signed, seen))).status, ...ran];
}
const RAN = [200, "report", "msg_1"];

it.each([
  ["Supabase's prefix is removed", "/functions/v1/jobs/report?day=1", "/jobs/report?day=1"],
  ["Supabase's prefix is kept", "/functions/v1/jobs", "/functions/v1/jobs"],
  ["a basePath is removed", "/shop/eu/api/report", "/api/report"],
  ["a trailing slash is added", "/api/report", "/api/report/"],
  ["a trailing slash is removed", "/api/report/", "/api/report"],
  ["the query is reordered", "/api?a=1&b=2&a=3", "/api?b=2&a=1&a=3"],
  ["a path parameter is copied into the query", "/api/report?day=1", "/api/report?job=report&day=1"],
  [
    "a parameter from the middle of the path is copied into the query",
    "/api/acme/report",
    "/api/acme/report?tenant=acme",
  ],
  ["the first path segment is copied into the query", "/acme/report", "/acme/report?tenant=acme"],
  [
    "two path parameters with the same value are copied into the query",
    "/api/7/7",
    "/api/7/7?tenant=7&job=7",
  ],
  ["a path parameter with the value 'api' is copied into the query", "/api/api", "/api/api?job=api"],
  [
    "a catch-all parameter is copied into the query as one value",
    "/api/daily/report",
    "/api/daily/report?job=daily%2Freport",
  ],
  [
    "a catch-all parameter is copied into the query as a list",
    "/api/daily/report",
    "/api/daily/report?job=daily&job=report",
  ],
  [
    "a percent-encoded path parameter is copied into the query",
    "/api/Zo%C3%AB%20a%2Fb",
    "/api/Zo%C3%AB%20a%2Fb?job=Zo%C3%AB+a%2Fb",
  ],
  ["a path parameter's plus sign is copied into the query unencoded", "/api/a+b", "/api/a+b?job=a+b"],
  ["a path parameter's plus sign is copied into the query encoded", "/api/a+b", "/api/a+b?job=a%2Bb"],
  ["the path can't be decoded", "/api/100%", "/api/100%"],
  [
    "the prefix, trailing slash, query order, and query parameters all change",
    "/base/api/report/?b=2&a=1",
    "/api/report?a=1&b=2&job=report",
  ],
])("withQStash accepts the request URL as matching the signed URL if %s", async (_, signed, seen) => {
  expect(await send(signed, seen)).toEqual(RAN);
});

it.each([
  ["the path differs", "/api/report", "/api/cleanup"],
  ["the path's case differs", "/api/report", "/api/Report"],
  ["part of a segment is removed", "/api/weekly-report", "/report"],
  ["the removed prefix ends in an encoded slash", "/api/weekly%2Freport", "/report"],
  ["the whole path is removed", "/api/report", "/"],
  ["a Supabase function's name is removed", "/functions/v1/jobs/report", "/report"],
  ["a prefix is added", "/report", "/admin/report"],
  ["a prefix is replaced", "/acme/report", "/other/report"],
  ["a middle segment is removed", "/api/acme/report", "/api/report"],
  ["the last segment is removed", "/api/report/preview", "/api/report"],
  ["a segment is appended", "/api/report", "/api/report/all"],
  ["a query value differs", "/jobs?job=report", "/jobs?job=cleanup"],
  ["a query parameter is removed", "/jobs?job=report&dry=", "/jobs?job=report"],
  ["a repeated parameter's values are swapped", "/jobs?job=a&job=b", "/jobs?job=b&job=a"],
  ["a repeated parameter's values are joined", "/jobs?job=a&job=b", "/jobs?job=a,b"],
  ["a path segment replaces a signed query value", "/api/report?job=cleanup", "/api/report?job=report"],
  ["a path segment is inserted before a signed query value", "/jobs?job=report", "/jobs?job=jobs&job=report"],
  ["a path segment is inserted after a signed query value", "/jobs?job=report", "/jobs?job=report&job=jobs"],
  ["an added query value isn't in the path", "/api/report", "/api/report?job=cleanup"],
  [
    "an unsigned query value precedes the copied path parameter",
    "/api/report",
    "/api/report?job=cleanup&job=report",
  ],
  [
    "an unsigned query value follows the copied path parameter",
    "/api/report",
    "/api/report?job=report&job=cleanup",
  ],
  ["an added query value is empty", "/api//report/", "/api//report/?force"],
  [
    "an added query value is only part of a path segment",
    "/api/weekly-report",
    "/api/weekly-report?job=report",
  ],
  ["an added query value is only part of an encoded path segment", "/api/a%2Fb", "/api/a%2Fb?job=b"],
  ["an added query value comes from the removed path prefix", "/cleanup/report", "/report?job=cleanup"],
  ["an added query value is the name of Vercel's api folder", "/api/report", "/api/report?job=api"],
  [
    "an added catch-all parameter includes Vercel's api folder",
    "/api/report",
    "/api/report?job=api&job=report",
  ],
  ["one path segment is copied into the query twice", "/api/report", "/api/report?job=report&force=report"],
  ["an added catch-all parameter lists the path segments out of order", "/api/a/b", "/api/a/b?job=b&job=a"],
  ["an added catch-all parameter omits the last path segment", "/api/a/b/c", "/api/a/b/c?job=a/b"],
  ["a query value is added to a path that can't be decoded", "/api/100%", "/api/100%?job=cleanup"],
])("withQStash returns 401 for a mismatch with the signed URL if %s", async (_, signed, seen) => {
  expect(await send(signed, seen)).toEqual([401]);
});

it("withQStash accepts only a signature for the exact URL in the url option", async () => {
  const options = { url: `${ORIGIN}/api/report?a=1&b=2` };
  expect(await send("/api/report?a=1&b=2", "/rewritten", options)).toEqual(RAN);
  for (const signed of ["/base/api/report?a=1&b=2", "/api/report/?a=1&b=2", "/api/report?b=2&a=1"])
    expect(await send(signed, "/api/report?a=1&b=2", options)).toEqual([401]);
});

const word = fc.constantFrom(
  "api",
  "jobs",
  "report",
  "report-2",
  "functions",
  "v1",
  "a b",
  "a+b",
  "a/b",
  "é",
);

it("withQStash runs with the right job name and message ID for any URL that arrives exactly as signed", () => {
  const part = fc.oneof(word.map(encodeURIComponent), fc.constantFrom("", "%", "+", "functions/v1"));
  const url = fc
    .tuple(fc.array(part, { maxLength: 4 }), fc.array(fc.tuple(part, part), { maxLength: 4 }))
    .map(([path, query]) => `/${path.join("/")}?${query.map((pair) => pair.join("=")).join("&")}`);
  return fc.assert(fc.property(url, async (same) => void expect(await send(same, same)).toEqual(RAN)));
});

it.each<[string, (job: string) => string, (job: string) => string]>([
  ["a Supabase function", (job) => `/functions/v1/jobs?job=${job}`, (job) => `/jobs?job=${job}`],
  ["Vercel's api/[job].ts", (job) => `/api/${job}`, (job) => `/api/${job}?job=${job}`],
  ["a route with a basePath", (job) => `/base/jobs/${job}/`, (job) => `/jobs/${job}?job=${job}`],
])("withQStash runs each message once, and only for the job it was signed for, on %s", (_, signed, seen) =>
  fc.assert(
    fc.property(fc.uniqueArray(word, { minLength: 2, maxLength: 2 }), async (jobs) => {
      const ran: string[] = [];
      const route = withQStash(
        (request) => new URL(request.url).searchParams.get("job"),
        ({ run }) => void ran.push(run.job),
        { store: memoryStore(), overlap: "queue" },
      );
      const [a = "", b = ""] = jobs.map(encodeURIComponent);
      // Every message has the same ID, so only the job name can tell them apart.
      const post = async (from: string, to: string) =>
        (await route(await delivered(signed(from), seen(to)))).status;
      expect([await post(a, b), await post(b, a)]).toEqual([401, 401]);
      expect([await post(a, a), await post(b, b), await post(a, a)]).toEqual([200, 200, 200]);
      expect(ran).toEqual(jobs);
    }),
    { numRuns: 25 },
  ),
);

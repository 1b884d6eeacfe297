import { Hono } from "hono";
import { expect, test, vi } from "vitest";
import { lockService, type ServiceEvent } from "./index.ts";
import { expectProblem, newLock, send, type TestResponse, testApp, WAIT_OPTIONS } from "./test-service.ts";

const service = testApp();

/** Mimics nginx, which decodes the path and merges slashes when it strips its prefix. */
function behindNginx(path: string): string {
  const [name = "", query] = path.replace(/^\/locks/, "").split("?");
  const decoded = encodeURI(decodeURIComponent(name)).replaceAll("?", "%3F").replace(/\/+/g, "/");
  return query === undefined ? decoded : `${decoded}?${query}`;
}

test("lock names with special characters work behind a reverse proxy that decodes paths, such as nginx", async () => {
  const events: ServiceEvent[] = [];
  const options = { ...service.options(), onEvent: (event: ServiceEvent) => events.push(event) };
  const app = new Hono().route("/", lockService(options));
  const call = async (method: string, path: string, body?: object) =>
    (await send(app, method, behindNginx(`/locks${path}`), { body })).json;
  const name = "deploy/eu west/100%?";
  const path = `/v1/locks/${encodeURIComponent(name)}`;
  const { lease } = await call("POST", `${path}/acquire`, { waitMs: 0 });
  expect(lease.name).toBe(name);
  expect(await call("GET", path)).toMatchObject({ name, held: true });
  expect(await call("POST", `${path}/release`, { owner: lease.owner })).toEqual({ outcome: "released" });
  expect(events.find(({ type }) => type === "request")).toMatchObject({
    route: "/v1/locks/{name}/acquire",
    name,
  });
  for (const odd of ["https://a.example", "..", ".", "-", "a/"]) {
    const query = `name=${encodeURIComponent(odd)}`;
    expect((await call("POST", `/v1/locks/-/acquire?${query}`, { waitMs: 0 })).lease.name).toBe(odd);
  }
  for (const job of ["nightly/eu", "-?job=nightly%2Feu&limit=5"])
    expect(await call("GET", `/v1/jobs/${job}`)).toMatchObject({ runs: [] });
});

test("an API key's prefixes also apply to names with unencoded slashes and names passed in ?name=", async () => {
  const rights = { label: "team", prefixes: ["team/"], scopes: ["locks:read"] };
  const { key } = (await service.call("POST", "/v1/keys", rights)).json;
  const headers = { authorization: `Bearer ${key}` };
  expect((await service.call("GET", "/v1/locks/team/a", undefined, headers)).status).toBe(200);
  expectProblem(await service.call("GET", "/v1/locks/other/a", undefined, headers), 403, "forbidden");
  expectProblem(await service.call("GET", "/v1/locks/-?name=other", undefined, headers), 403, "forbidden");
});

const errorsOf = async (path: string, body?: unknown) => {
  const answer = await service.call(body === undefined ? "GET" : "POST", path, body);
  expectProblem(answer, 422, "invalid-argument");
  expect(answer.text.length).toBeLessThan(1000);
  return answer.json.errors as { field: string; detail: string }[];
};

const RUN = { fence: 1, round: 1, lockAtMostForMs: 60_000, keepForMs: 60_000, host: null, metadata: null };
const END = { state: "succeeded", result: null, remembered: true, error: null };

test.each<[string, string, unknown, string[]]>([
  ["an unknown nested field", `${newLock().path}/acquire`, { inQueue: { chanel: "x" } }, ["inQueue.chanel"]],
  [
    "an unknown field in an array item",
    "/v1/leases/extend",
    { leases: [{ name: "a", fense: 1 }] },
    ["leases.0.fense"],
  ],
  [
    "a misspelled field in a union type",
    "/v1/tasks/finish",
    { ...RUN, ...END, task: { job: "a", occurence: "b" } },
    ["task.occurence", "task.occurrence"],
  ],
  [
    "a field named __proto__",
    "/v1/keys",
    '{"label":"x","scopes":["locks:read"],"__proto__":{}}',
    ["__proto__"],
  ],
  [
    "a value that matches no member of a union type",
    "/v1/tasks/finish",
    { ...RUN, ...END, task: 7 },
    ["task"],
  ],
  [
    "a very long field name",
    `${newLock().path}/acquire`,
    { ["x".repeat(10_000)]: 1 },
    [`${"x".repeat(64)}…`],
  ],
  [
    "JSON that is nested too deeply",
    `${newLock().path}/acquire`,
    `{"metadata":${"[".repeat(8000)}${"]".repeat(8000)}}`,
    ["metadata"],
  ],
  ["a body that is not an object", `${newLock().path}/acquire`, [1], ["body"]],
])(
  "the 422 response for %s gives the field's path and does not depend on the store",
  async (_, path, body, fields) => {
    service.gateway.faults.inject({ action: "status", status: 500, times: 9 });
    const errors = await errorsOf(path, body);
    service.gateway.faults.clear();
    expect(errors.map(({ field }) => field)).toEqual(expect.arrayContaining(fields));
  },
);

test.each([
  ["/v1/history?since=yesterday", "since", /^must be milliseconds since the epoch, or ISO 8601 .*\.$/],
  ["/v1/audit?since=2026-11-21T02:00", "since", /with a time zone, such as 2026-11-21T02:00:00Z\.$/],
  ["/v1/locks?limit=many", "limit", /^must be a number\.$/],
])("the 422 response for %s explains the expected format", async (path, field, detail) => {
  expect(await errorsOf(path)).toEqual([{ field, detail: expect.stringMatching(detail) }]);
});

test("the since parameter accepts ISO 8601 as well as epoch milliseconds", async () => {
  const { name, path } = newLock();
  await service.call("POST", `${path}/acquire`, { waitMs: 0 });
  const since = async (moment: string) =>
    (await service.call("GET", `/v1/history?name=${name}&since=${encodeURIComponent(moment)}`)).json.events;
  // The history is written after the response.
  await vi.waitFor(
    async () => expect(await since("2026-01-01T00:00:00+02:00")).toHaveLength(1),
    WAIT_OPTIONS,
  );
  expect(await since("2026-01-01")).toHaveLength(1);
  expect(await since("9999-01-01T00:00:00Z")).toHaveLength(0);
  expect(await since(`${Date.now() + 60_000}`)).toHaveLength(0);
});

test("a request body with a non-JSON content type is rejected with 415", async () => {
  const status = async (type: string) =>
    (await service.post(`${newLock().path}/acquire`, "{}", { "content-type": type })).status;
  for (const type of ["application/json; charset=utf-8", "APPLICATION/JSON", "application/vnd.api+json"])
    expect([type, await status(type)]).toEqual([type, 200]);
  for (const type of [
    "application/x-www-form-urlencoded",
    "application/jsonx",
    "multipart/form-data; boundary=x",
  ])
    expect([type, await status(type)]).toEqual([type, 415]);
});

test("lock names can look like route segments, and must be 1 to 512 UTF-16 code units long", async () => {
  const unique = crypto.randomUUID();
  const acquire = (segment: string) => service.post(`/v1/locks/${segment}/acquire`, { waitMs: 0 });
  for (const name of ["a+b", ":name", "*", "acquire"])
    expect((await acquire(unique + name)).json.lease.name).toBe(unique + name);
  expect((await acquire("acquire")).json.lease.name).toBe("acquire");
  const longest = `${unique}${"€".repeat(512 - unique.length)}`;
  expect((await acquire(encodeURIComponent(longest))).status).toBe(200);
  for (const name of [`${longest}x`, "🔑".repeat(257), ""]) {
    const answer = await acquire(encodeURIComponent(name));
    expectProblem(answer, 422, "invalid-argument");
    expect(answer.json.errors).toEqual([{ field: "name", detail: expect.any(String) }]);
  }
});

test("unknown paths return 404, and HEAD on a lock returns 200 without a body", async () => {
  const paths = [
    "/v1",
    "/v2/locks/x",
    "/v1/lock",
    "/v1/locks/",
    "/v1/locks/x//acquire/y",
    "/v1/locks/x/acquire/",
  ];
  // URL parsing removes dot segments, so they can't be used as names.
  for (const path of [...paths, "/healthz/", "//v1/locks/x", "/v1/locks/%2e%2e/acquire"])
    for (const method of ["GET", "POST"]) expectProblem(await service.call(method, path), 404, "not-found");
  expect(await service.call("HEAD", newLock().path)).toMatchObject({ status: 200, text: "" });
});

// Browsers.

const PAGE = "https://app.example";

test("CORS allows preflights and responses for origins in allowedOrigins, and for no others", async () => {
  const app = lockService({ ...service.options(), allowedOrigins: [PAGE, "http://localhost:*"] });
  const ask = (method: string, origin: string, path: string, headers = {}) =>
    send(app, method, path, { headers: { origin, ...headers } });
  const names = ["authorization", "content-type", "idempotency-key", "traceparent", "x-datadog-trace-id"];
  const preflight = (origin: string) =>
    ask("OPTIONS", origin, `${newLock().path}/acquire`, {
      authorization: "",
      "access-control-request-method": "POST",
      "access-control-request-headers": names.join(),
    });
  const allowed = ({ headers }: TestResponse) => headers.get("access-control-allow-origin");
  for (const origin of [PAGE, "http://localhost:5173", "http://localhost"]) {
    const answer = await preflight(origin);
    expect([answer.status, allowed(answer)]).toEqual([204, origin]);
    expect(answer.headers.get("access-control-allow-methods")).toContain("POST");
    const listed = answer.headers.get("access-control-allow-headers")?.toLowerCase().split(",") ?? [];
    expect(listed).toEqual(expect.arrayContaining(names));
    expect(new Set(listed).size).toBe(listed.length);
    expect(answer.headers.get("access-control-allow-credentials")).toBeNull();
    for (const path of [newLock().path, "/v1/nothing", "/v1/locks/%ff"]) {
      const { headers } = await ask("GET", origin, path);
      expect(headers.get("access-control-allow-origin")).toBe(origin);
      expect(headers.get("access-control-expose-headers")).toContain("Retry-After");
    }
    expect(allowed(await ask("GET", origin, newLock().path, { authorization: "Bearer x" }))).toBe(origin);
  }
  for (const origin of [
    ...["https://evil.example", `${PAGE}.evil.example`, "http://app.example", "null"],
    ...["https://localhost:5173", "http://localhost.evil.example:80", "http://a.localhost:80"],
  ]) {
    expect(allowed(await preflight(origin))).toBeNull();
    const answer = await ask("GET", origin, newLock().path);
    expect(allowed(answer)).toBeNull();
    // Caches must not mix up the responses for different origins.
    expect(answer.headers.get("vary")).toMatch(/origin/i);
  }
});

test("without allowedOrigins, no origin is allowed and OPTIONS is handled like any other request", async () => {
  const { path } = newLock();
  const answer = await service.call("GET", path, undefined, { origin: PAGE });
  expect(answer.headers.get("access-control-allow-origin")).toBeNull();
  const options = (headers = {}) => service.call("OPTIONS", path, undefined, { origin: PAGE, ...headers });
  expectProblem(await options({ authorization: "" }), 401, "unauthorized");
  expectProblem(await options(), 405, "method-not-allowed");
});

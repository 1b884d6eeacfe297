import { readFileSync } from "node:fs";
import { afterEach, expect, test } from "vitest";
import type { CreatedKey } from "../../protocol/index.ts";
import { BUCKET_BOUNDS_MS } from "../history/event-counters.ts";
import {
  createTestLockApp,
  expectProblem,
  fenceAt,
  OPERATOR_KEY,
  send,
  testService,
} from "../test-service.ts";

const service = testService();
afterEach(() => service.gateway.faults.clear());

test("GET /metrics returns valid and consistent Prometheus text, by tenant", async () => {
  const { app, call, record } = createTestLockApp(service.options());
  const now = Date.now();
  const acquired = (waitedMs: number) => ({
    type: "acquired" as const,
    name: "a",
    fence: fenceAt(now),
    waitedMs,
  });
  await record([acquired(0), acquired(5), acquired(6), acquired(9_000_000)]);
  await record([{ type: "released", name: "a", fence: fenceAt(now - 2000) }]);
  await record(
    [
      { type: "queued", name: "a" },
      { type: "lost", name: "b" },
    ],
    { tenant: "acme" },
  );

  const { text, headers } = await send(app, "GET", "/metrics");
  expect(headers.get("content-type")).toBe("text/plain; version=0.0.4; charset=utf-8");
  const values = readExposition(text);

  const events = (tenant: string, type: string) =>
    values.get(`holdfast_lock_events_total{tenant="${tenant}",type="${type}"}`);
  expect([events("", "acquired"), events("", "released"), events("", "queued")]).toEqual([4, 1, 0]);
  expect([events("acme", "acquired"), events("acme", "queued"), events("acme", "lost")]).toEqual([0, 1, 1]);

  const waits = (suffix: string, le = "") =>
    values.get(`holdfast_lock_wait_seconds_${suffix}{tenant="",outcome="acquired"${le}}`);
  expect([waits("count"), waits("sum")]).toEqual([4, 9000.011]);
  expect(BUCKET_BOUNDS_MS.map((bound) => waits("bucket", `,le="${bound / 1000}"`))).toEqual([
    2,
    ...BUCKET_BOUNDS_MS.slice(1).map(() => 3),
  ]);
  expect(waits("bucket", ',le="+Inf"')).toBe(4);
  const holds = (le: string) =>
    values.get(`holdfast_lock_hold_seconds_bucket{tenant="",outcome="released",le="${le}"}`);
  expect([holds("1"), holds("5")]).toEqual([0, 1]);

  const own = await call<string>("GET", "/metrics", undefined, { "holdfast-tenant": "acme" });
  expect(readExposition(own).get('holdfast_lock_events_total{tenant="acme",type="queued"}')).toBe(1);
  expect(own).not.toContain('tenant=""');
});

test("the holdfast_locks_held gauge counts only locks within the API key's prefixes", async () => {
  const app = createTestLockApp(service.options());
  const rights = { label: "a", scopes: ["locks:admin"], prefixes: ["a:"] };
  const { key } = await app.call<CreatedKey>("POST", "/v1/keys", rights);
  for (const name of ["a:1", "b:1", "b:2"]) await app.acquire(name, { ttlMs: 60_000 });
  const held = async (token = OPERATOR_KEY) =>
    readExposition((await send(app.app, "GET", "/metrics", { token })).text).get(
      'holdfast_locks_held{tenant=""}',
    );
  expect([await held(), await held(key)]).toEqual([3, 1]);
});

test("GET /metrics returns 503 while the database is unreachable", async () => {
  const { app } = createTestLockApp(service.options());
  service.gateway.faults.inject({ action: "drop-request", times: 100 });
  expectProblem(await send(app, "GET", "/metrics"), 503, "unavailable");
});

const FAMILY = /# HELP (\S+) .+\n# TYPE \1 (?:counter|gauge|histogram)\n/.source;
const SAMPLE = /(?:_bucket|_sum|_count)?(?:\{(?:[a-z_]+="[^"\n]*",?)+\})? [\d.]+\n/.source;
const EXPOSITION = new RegExp(`^(?:${FAMILY}(?:\\1${SAMPLE})+)+$`);

function readExposition(text: string): Map<string, number> {
  expect(text).toMatch(EXPOSITION);
  const samples = [...text.matchAll(/^([^#]\S*) (\S+)$/gm)];
  const values = new Map(samples.map(([, series = "", value]) => [series, Number(value)]));
  expect(values.size, "a series comes once").toBe(samples.length);
  return values;
}

const file = (name: string) =>
  readFileSync(new URL(`../../../../docs/guides/service/monitoring/${name}`, import.meta.url), "utf8");

const guide = file("../operations.md");
/** Prometheus generates `up` itself, so it's the only metric that's left during an outage. */
const SCRAPE_FAILED = `up{job="${/job_name: (\S+)/.exec(guide)?.[1]}"} == 0`;

interface Dashboard {
  readonly panels: readonly {
    readonly targets: readonly { readonly expr: string; readonly interval?: string }[];
  }[];
}

/** Returns a pattern for each metric in an expression, alone and with each label and value. */
function patternsIn(expression: string): RegExp[] {
  return [...expression.matchAll(/(holdfast_\w+)(?:\{([^}]*)\})?/g)].flatMap(([, metric, selectors = ""]) => {
    const labels = [...selectors.matchAll(/(\w+)=~?"([^"]*)"/g)].flatMap(([, label, values = ""]) =>
      values.split("|").map((value) => `${label}="${value.replace("$tenant", "")}`),
    );
    return ["", ...labels].map((label) => new RegExp(`^${metric}[{ ].*${label}`, "m"));
  });
}

test("the Grafana dashboard and Prometheus rules in the docs use only existing metrics, labels, and values", async () => {
  const app = createTestLockApp(service.options());
  await app.acquire("a", { ttlMs: 60_000 });
  const metrics = await app.call<string>("GET", "/metrics");
  const { panels } = JSON.parse(file("grafana.json")) as Dashboard;
  const rules = [...file("prometheus-rules.yaml").matchAll(/expr: >-\n\s+(.+)\n/g)].map(
    ([, expr = ""]) => expr,
  );
  expect(panels.length).toBeGreaterThan(5);
  expect(rules.length).toBeGreaterThan(3);
  for (const expression of [...panels.flatMap(({ targets }) => targets.map(({ expr }) => expr)), ...rules]) {
    if (expression === SCRAPE_FAILED) continue;
    const patterns = patternsIn(expression);
    expect(patterns, expression).not.toEqual([]);
    for (const pattern of patterns) expect(metrics).toMatch(pattern);
  }
});

test("a Prometheus rule covers failed scrapes of the guide's job", () => {
  expect(file("prometheus-rules.yaml")).toContain(SCRAPE_FAILED);
});

test("Grafana's rate queries declare the guide's scrape interval, so their windows span multiple samples", () => {
  const scrapeMinutes = Number(/scrape_interval: (\d+)s/.exec(guide)?.[1]) / 60;
  const { panels } = JSON.parse(file("grafana.json")) as Dashboard;
  const queries = panels
    .flatMap(({ targets }) => targets)
    .filter(({ expr }) => expr.includes("$__rate_interval"));
  expect(new Set(queries.map(({ interval }) => interval))).toEqual(new Set([`${scrapeMinutes}m`]));
});

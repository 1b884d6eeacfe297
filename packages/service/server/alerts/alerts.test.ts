import { createHmac } from "node:crypto";
import { createServer, type IncomingHttpHeaders, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import type { LockEventBody } from "../../protocol/index.ts";
import type { LockSnapshot } from "../inventory/lock-snapshot.ts";
import type { JobSnapshot } from "../inventory/read-jobs.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import type { ServiceEvent } from "../options/service-events.ts";
import { createTestLockApp, testService, WAIT_OPTIONS } from "../test-service.ts";
import type { AlertCheckResult } from "./evaluate-rules.ts";
import { EMPTY_SENT_ALERTS_STATE, findAlertChanges } from "./open-and-resolve.ts";
import { checkAlerts } from "./run-checks.ts";
import { buildWebhookMessage } from "./webhook-message.ts";

const SECRET = "a-secret-of-the-alert-tests";
const dashboardUrl = "https://locks.example.com/";

interface Received {
  readonly path: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}
const service = testService();
let receiver: Server;
let received: Received[] = [];
let answer = 200;
beforeAll(async () => {
  receiver = createServer((request, response) => {
    let body = "";
    request.on("data", (chunk) => {
      body += chunk;
    });
    request.on("end", () => {
      received.push({ path: request.url, headers: request.headers, body });
      response.writeHead(answer).end();
    });
  });
  await new Promise<void>((resolve) => receiver.listen(0, "127.0.0.1", resolve));
});
beforeEach(() => {
  received = [];
  answer = 200;
});
afterAll(() => new Promise((resolve) => receiver.close(resolve)));

const alertsTo = (kind: "slack" | "signed"): AlertsOptions => ({
  webhooks: [
    { url: `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/${kind}`, kind, secret: SECRET },
  ],
  dashboardUrl,
  allowInside: true,
});

const now = 10_000_000;
const seen = (more: Partial<AlertCheckResult>): AlertCheckResult => ({
  startedAt: now,
  now,
  tenant: undefined,
  locks: [],
  losses: [],
  jobs: [],
  complete: { locks: true, jobs: true },
  ...more,
});
const options = { webhooks: [], dashboardUrl };
const job: JobSnapshot = {
  job: "nightly",
  state: "failed",
  occurrence: null,
  startedAt: 1,
  lastSucceededAt: null,
  error: "no space left",
  overdue: true,
};
const lockHeld = (name: string, heldMs: number, more: Partial<LockSnapshot> = {}): LockSnapshot => ({
  name,
  kind: "mutex",
  capacity: 1,
  used: 1,
  holders: 1,
  waiting: 2,
  lastFence: 1,
  waitingSince: undefined,
  holder: {
    attempt: "x",
    hash: undefined,
    fence: 7,
    mode: "exclusive",
    metadata: { host: "build-3" },
    since: now - heldMs,
    expiresAt: now + 1,
  },
  ...more,
});

test("alerts link to the dashboard and are ordered: jobs, long holds, long waits, lost leases", () => {
  const locks = [
    lockHeld("a b", 3_600_000, { waitingSince: now - 300_000 }),
    lockHeld("fine", 3_599_999, { waitingSince: now - 299_999 }),
  ];
  const loss: LockEventBody = { id: "1-0", at: 9_999_000, type: "expired", name: "lost", actor: "web" };
  const jobs = [job, { ...job, job: "failed", overdue: false }];
  const all = seen({ locks, losses: [loss, { ...loss, id: "0-1", at: now - 3_600_000 }], jobs });
  const { alerts } = findAlertChanges(EMPTY_SENT_ALERTS_STATE, all, options);
  expect(alerts.map(({ rule, name }) => `${rule} ${name}`)).toEqual([
    ...["failed failed", "overdue nightly", "held a b", "waited a b", "loss lost"],
  ]);
  for (const [i, part] of ["no space left", "no space left", "by build-3"].entries())
    expect(alerts[i]?.text).toContain(part);
  expect(alerts[0]?.url).toBe("https://locks.example.com/#/jobs/failed");
  expect(alerts[2]?.url).toBe("https://locks.example.com/#/locks/a%20b");
  const off = { heldMs: false, waitedMs: false, losses: false, overdue: false, failed: false } as const;
  expect(findAlertChanges(EMPTY_SENT_ALERTS_STATE, all, { ...options, ...off }).alerts).toEqual([]);
});

test("an alert is resolved only after a complete check shows that the problem is gone", () => {
  const open = findAlertChanges(
    EMPTY_SENT_ALERTS_STATE,
    seen({ locks: [lockHeld("a", 3_600_000)], jobs: [job] }),
    options,
  );
  const later = (more: Partial<AlertCheckResult>) =>
    findAlertChanges(
      open.nextState ?? EMPTY_SENT_ALERTS_STATE,
      seen({ now: now + 60_000, ...more }),
      options,
    );
  expect(later({ complete: { locks: false, jobs: false } })).toMatchObject({ alerts: [], resolved: [] });
  const {
    alerts,
    resolved,
    nextState: reported,
  } = later({
    jobs: [{ ...job, overdue: false, error: null, lastSucceededAt: now }],
  });
  expect([alerts, reported?.open]).toEqual([[], []]);
  expect(resolved.map(({ id }) => id).sort()).toEqual(open.alerts.map(({ id }) => id).sort());
  expect(resolved[0]?.text).toMatch(/^Resolved: /);
});

test("an alert is not resolved by a check that started before the check that raised it", () => {
  const { nextState: reported = EMPTY_SENT_ALERTS_STATE } = findAlertChanges(
    EMPTY_SENT_ALERTS_STATE,
    seen({ locks: [lockHeld("a", 3_600_000)] }),
    options,
  );
  const older = findAlertChanges(reported, seen({ startedAt: now - 500, now: now + 500 }), options);
  expect(older).toMatchObject({ resolved: [], isPostponed: true });
  // The instance that sent the alert had a clock that was an hour fast.
  expect(findAlertChanges(reported, seen({ startedAt: now - 3_600_000 }), options).resolved).toHaveLength(1);
});

test("a long-hold alert stays open if heldMs is raised, and closes if the rule is disabled", () => {
  const check = seen({ locks: [lockHeld("a", 3_600_000)] });
  const { nextState: reported = EMPTY_SENT_ALERTS_STATE } = findAlertChanges(
    EMPTY_SENT_ALERTS_STATE,
    check,
    options,
  );
  expect(findAlertChanges(reported, check, { ...options, heldMs: 7_200_000 }).resolved).toEqual([]);
  expect(findAlertChanges(reported, check, { ...options, heldMs: false }).resolved).toMatchObject([
    { text: expect.stringMatching(/^No longer watched: /) },
  ]);
});

test("an alert stored by an earlier version stays open until its job succeeds", () => {
  const [alert] = findAlertChanges(EMPTY_SENT_ALERTS_STATE, seen({ jobs: [job] }), options).alerts;
  const stored = { ...EMPTY_SENT_ALERTS_STATE, open: alert ? [{ alert, keys: ["job nightly"] }] : [] };
  const running = { ...job, state: "running", overdue: false, error: null } as const;
  expect(findAlertChanges(stored, seen({ jobs: [running] }), options)).toMatchObject({
    alerts: [],
    resolved: [],
  });
  const { resolved } = findAlertChanges(
    stored,
    seen({ jobs: [{ ...running, lastSucceededAt: now }] }),
    options,
  );
  expect(resolved).toMatchObject([{ id: alert?.id }]);
});

test("a lost-lease alert is signed, retried if delivery fails, and not sent again after it succeeds", async () => {
  const { context, record } = createTestLockApp(service.options());
  const alerts = alertsTo("signed");
  const now = Date.now();
  const lost = (name: string) => record([{ type: "lost", name, attempt: name, fence: (now - 5000) * 1000 }]);
  await lost("a");
  answer = 500;
  await checkAlerts(context, alerts, true);
  answer = 200;
  await checkAlerts(context, alerts, true);
  await checkAlerts(context, alerts, true);
  expect(received).toHaveLength(2);
  const [first, second] = received;
  // The ID is reused in case the first delivery arrived.
  expect(second?.headers["webhook-id"]).toBe(first?.headers["webhook-id"]);
  const { headers, body } = second as Received;
  const signed = `${headers["webhook-id"]}.${headers["webhook-timestamp"]}.${body}`;
  expect(headers["webhook-signature"]).toBe(
    `v1,${createHmac("sha256", SECRET).update(signed).digest("base64")}`,
  );
  expect(JSON.parse(body)).toMatchObject({
    type: "holdfast.alerts",
    data: { alerts: [{ rule: "loss", name: "a", url: "https://locks.example.com/#/locks/a" }] },
  });

  await lost("b");
  await checkAlerts(context, alerts, true);
  expect(JSON.parse(received[2]?.body ?? "").data.alerts).toMatchObject([{ name: "b" }]);
}, 30_000);

test("requests to /healthz trigger alerts, and names are escaped for Slack", async () => {
  const options = service.options();
  await createTestLockApp(options).record([{ type: "lost", name: "<!channel> *a*", attempt: "a" }]);
  const app = createTestLockApp({ ...options, alerts: alertsTo("slack") });
  await app.call("GET", "/healthz");
  await vi.waitFor(() => expect(received).toHaveLength(1), WAIT_OPTIONS);
  const { text, blocks } = JSON.parse(received[0]?.body ?? "");
  expect(text).toContain("&lt;!channel&gt;");
  expect(blocks[0].text).toMatchObject({ type: "plain_text", text: expect.stringContaining("<!channel>") });
  expect(blocks[1].elements[0].text).toMatch(
    /^<https:\/\/locks\.example\.com\/#\/locks\/%3C!channel%3E[^|]*\|Open in the dashboard>$/,
  );
}, 30_000);

test("no webhook is sent if its hostname resolves to a private network address", async () => {
  const reported: string[] = [];
  const onEvent = ({ type }: { type: string }) => void reported.push(type);
  const { context, record } = createTestLockApp({ ...service.options(), onEvent });
  await record([{ type: "lost", name: "a", attempt: "a" }]);
  const platform = globalThis.fetch;
  const sent = vi.fn(async () => new Response());
  vi.stubGlobal("fetch", (...[to, init]: Parameters<typeof fetch>) =>
    String(to).includes("looks-fine") ? sent() : platform(to, init),
  );
  const webhooks = [{ url: "https://looks-fine.example.com/hook", kind: "slack" } as const];
  await checkAlerts(context, { webhooks, dashboardUrl, resolve: async () => ["10.0.0.7"] }, true);
  vi.unstubAllGlobals();
  expect(sent).not.toHaveBeenCalled();
  expect(reported).toContain("trouble");
});

test("a Slack message includes all 60 alerts without exceeding Slack's limit of 50 blocks", async () => {
  const alerts = Array.from({ length: 60 }, (_, i) => ({ text: `job ${i} has failed.`, url: dashboardUrl }));
  const { body } = await buildWebhookMessage({ url: "", kind: "slack" }, { alerts, resolved: [] }, "id", now);
  const { blocks } = JSON.parse(body) as { blocks: { text?: { text: string } }[] };
  expect(blocks.length).toBeLessThanOrEqual(50);
  const shown = blocks.map(({ text }) => text?.text).join("\n");
  for (const { text } of alerts) expect(shown).toContain(text);
});

test("a maximum-length lock name does not push a Slack block over the 3,000-character limit", async () => {
  const { alerts } = findAlertChanges(
    EMPTY_SENT_ALERTS_STATE,
    seen({ locks: [lockHeld("請".repeat(512), 3_600_000)] }),
    options,
  );
  const { body } = await buildWebhookMessage({ url: "", kind: "slack" }, { alerts, resolved: [] }, "id", now);
  const [section, context] = JSON.parse(body).blocks;
  for (const { text } of [section.text, ...context.elements]) expect(text.length).toBeLessThanOrEqual(3000);
});

test("other tenants still get their alerts if the check for one tenant fails", async () => {
  const options = service.options();
  const reported: unknown[] = [];
  const onEvent = (event: ServiceEvent) => void (event.type === "trouble" && reported.push(event.tenant));
  const { context, record } = createTestLockApp({ ...options, onEvent });
  for (const tenant of ["acme", "broken"]) await record([{ type: "lost", name: "a" }], { tenant });
  const losses = `${options.namespace}.broken:svc:losses`;
  await service.gateway.command("DEL", losses);
  await service.gateway.command("SET", losses, "not a stream");
  await checkAlerts(context, alertsTo("slack"), true);
  expect(received).toHaveLength(1);
  expect(reported).toEqual(["broken"]);
});

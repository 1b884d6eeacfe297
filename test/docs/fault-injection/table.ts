import { DAY_MS } from "../../../packages/sdk/runs/validate.ts";
import { TOKEN } from "../../support/fixture.ts";
import {
  action,
  answeredFirst,
  bunRoute,
  type Call,
  candidate,
  chat,
  DAILY,
  EVENT,
  get,
  hono,
  lambda,
  listening,
  overService,
  post,
  postForm,
  queue,
  scheduledAt,
  served,
  shipment,
  tick,
  trigger,
  vercelFunction,
  withEvent,
  worker,
  workflow,
} from "./callers.ts";
import type { FAULTS } from "./faults.ts";
import { askProvider, work, workWithStatusCode } from "./provider.ts";

/** A recipe's guarantees. Only set a flag or skip a fault if the recipe's page documents that behavior. */
export interface Row {
  readonly runs: "once" | "in turn" | "side by side";
  /** If undefined, the recipe is a script, and each call runs all of it. */
  readonly call: Call | undefined;
  /** Placeholders and their replacements. */
  readonly edits?: Readonly<Record<string, string>>;
  /** User code that starts a server. */
  readonly start?: string;
  /** Initial Redis data. */
  readonly data?: Readonly<Record<string, string>>;
  /** Failed operations aren't retried. */
  readonly neverRetries?: true | "after a throw";
  /** A slow operation keeps running, but its caller gets an error. */
  readonly timesOut?: true;
  /** A duplicate returns without an error while the original is still running. */
  readonly skipsDuplicates?: true;
  /** During an outage, the operation runs without the database. */
  readonly runsUnlocked?: true;
  /** The operation ends with a database write, so it fails during an outage. */
  readonly writesLast?: true;
  /** The scheduled time identifies the operation, so the next one comes a day later. */
  readonly isScheduled?: true;
  /** Each occurrence waits for the previous run to finish. */
  readonly queuesRuns?: true;
  /** Calls without an ID are rejected. */
  readonly requiresId?: true;
  /** Different events for the same customer or thread run one at a time. */
  readonly serializesEvents?: true;
  /** The semaphore's concurrency limit. */
  readonly permits?: number;
  /** How late a duplicate can arrive. Default: almost a day. */
  readonly duplicateAfterMs?: number;
  /** The faults that don't apply, and why. */
  readonly spared?: Partial<Record<keyof typeof FAULTS, string>>;
}

function rowThatRuns(runs: Row["runs"]) {
  return (call: Row["call"], ...parts: Partial<Row>[]): Row => ({
    runs,
    call,
    ...Object.assign({}, ...parts),
    edits: Object.assign({}, ...parts.map(({ edits }) => edits)),
    spared: Object.assign({}, ...parts.map(({ spared }) => spared)),
  });
}
const once = rowThatRuns("once");
const job: typeof once = (call, ...parts) =>
  once(call, { isScheduled: true, duplicateAfterMs: 600_000 }, ...parts);
const inTurn = rowThatRuns("in turn");
const sideBySide = rowThatRuns("side by side");
const program = undefined;

const edit = (placeholder: string, own: string) => ({ edits: { [placeholder]: own } });
/** Inserts `work()` before this statement or comment. */
const workAt = (statement: string) => edit(statement, `await work(); ${statement}`);
/** Inserts `work()` into the function that starts with `head`. */
const workIn = (head: string) =>
  edit(
    head,
    `async ${head.replace("async ", "")} ${head.endsWith("{") ? "await work();" : "(await work()) ??"}`,
  );
const spare = (trouble: keyof typeof FAULTS, why: string) => ({ spared: { [trouble]: why } });

const neverRetries = { neverRetries: true } as const;
const skipsDuplicates = { skipsDuplicates: true } as const;
const runsUnlocked = { runsUnlocked: true } as const;
const writesLast = { writesLast: true, data: { "funds:ada": "100", "crm:refresh-token": "first" } } as const;
const timesOut = { timesOut: true } as const;
const requiresId = { requiresId: true } as const;
const serializesEvents = { serializesEvents: true } as const;
const forThreeDays = { duplicateAfterMs: 3 * DAY_MS };
const briefly = { duplicateAfterMs: 20_000 };
const oneId = spare("another id", "It is written for one piece of work.");
const oneToken = { ...oneId, duplicateAfterMs: 58 * 60_000 };
const inNest = (module: string) => ({
  start: `import { NestFactory } from "@nestjs/core";
    await (await NestFactory.create(${module}, { logger: console })).listen(3000);`,
});
const notRenewed = spare("the work is slow", "Like the original, it does not renew.");
/** A server closes its client on shutdown, not after each call. */
const keptOpen = edit("await locks.close()", "Promise.resolve()");
const inExpress = edit(
  "app.post(",
  `import express from "express";
  import { createOnce } from "holdfast/once";
  const checkSignature = express.json();
  const handleOnce = ({ id }) => createOnce()(id, work);
  export const app = express().post(`,
);
const poll = { ...neverRetries, ...skipsDuplicates, ...runsUnlocked, ...briefly };
const underLease = workIn("(lease) =>");
const inCallback = workIn("() =>");
const inBlock = workIn("async () => {");
const daily = edit("* * * * * *", DAILY);
const noNamespace = spare("a namespace is set", "The page says that it reads none.");
const twoNamespaces = {
  start: `import { createOnce } from "holdfast/once";
    export const newOnce = createOnce({ namespace: "tenant-1" });
    export const oldOnce = createOnce();`,
};
const ownDatabase = {
  edits: { '"http://127.0.0.1:8079"': "process.env.UPSTASH_REDIS_REST_URL", "local-token": TOKEN },
};
/** A token refresh request that ignores the response status. */
const refresh = async () => (await askProvider()).json();

/** Recipes, keyed by address (see `sourcesAt`). */
// biome-ignore format: a line for each recipe
export const TABLE: Readonly<Record<string, Row>> = {
  "examples/aws-lambda/src/handler.ts": once(lambda),
  "examples/aws-lambda/src/on-schedule.ts": job(lambda, { queuesRuns: true }),
  "examples/bun-server/server.ts": once(bunRoute),
  "examples/cloudflare-worker/src/index.ts": once(worker),
  "examples/cloudflare-worker/src/scheduled.ts": job(trigger),
  "examples/deno-deploy/cron.ts": job(tick, edit("* * * * *", DAILY)),
  "examples/deno-deploy/main.ts": once(served),
  "examples/next/app/buy/page.tsx": once(action, requiresId),
  "examples/next/app/checkout/route.ts": once(postForm, neverRetries),
  "examples/next/app/cron/report/route.ts": job(get),
  "examples/next/app/invoices/[id]/pay/route.ts": once(post),
  "examples/next/app/orders/route.ts": once(post, { neverRetries: "after a throw" }),
  "examples/next/app/qstash/report/route.ts": once(post),
  "examples/next/app/stock/page.tsx": inTurn((app) => app.Stock(), workIn("async (lease) =>")),
  "examples/node-servers/src/express.ts": once(listening()),
  "examples/node-servers/src/fastify.ts": once(listening(), edit('level: "error"', 'level: "error", stream: { write: console.error }')),
  "examples/node-servers/src/nest.ts": once(listening(), edit('["error", "warn"]', "console"), edit("app.enableShutdownHooks();", "")),
  "examples/node-servers/src/nest-orders.ts": once(listening("/orders"), inNest("OrdersModule"), workAt("return { order"), neverRetries),
  "examples/one-editor/server/locks.ts": inTurn(overService("service")),
  "examples/schedulers/src/croner.ts": job(tick, daily, skipsDuplicates),
  "examples/schedulers/src/node-cron.ts": job(tick, daily, skipsDuplicates),
  "examples/schedulers/src/qstash.ts": once(worker),

  "readme-locks-request": inTurn(program, underLease),
  "readme-cloudflare-cron": job(trigger, workIn("async (run) =>")),
  "leases": inTurn(program, workAt("for (")),
  "start-install": inTurn(program, inBlock),
  "aws-lambda-create-locks": inTurn(lambda, underLease),
  "aws-lambda-answer-once": once((app, { id }) => app.answerOnce(id, workWithStatusCode), forThreeDays),
  "browser-tab-lock-service": inTurn(overService("service")),
  "bun-server": inTurn(worker, underLease),
  "cloudflare-worker": inTurn(worker, underLease),
  "deno-deploy": inTurn(worker, underLease),
  "express": inTurn(({ app }, caller) => caller.send(app, "/pay"), underLease),
  "nestjs": inTurn(listening("/pay"), inNest("PaymentsModule"), underLease),
  "netlify-create-locks": inTurn((app) => app.default(), underLease),
  "netlify-send-digest": job((app) => app.default()),
  "netlify-send-reminders": job(lambda, edit("0 9 * * *", DAILY)),
  "next": inTurn(post, underLease),
  "nuxt": inTurn((app) => app.default(), underLease),
  "react-publish": inTurn((app) => app.publish("42"), workIn("async (lease) =>")),
  "supabase-create-locks": inTurn(served, underLease),
  "supabase-create-once": once(served),
  "supabase-create-cron": job(served),
  "sveltekit-post": inTurn(post, underLease),

  "cron-fire": job((app) => app.fire(), inBlock, skipsDuplicates),
  "cron-missed-after-ms": job(get),
  "cron-cloudflare-is-first": job(trigger, poll),
  "cron-cloudflare-add-totals": job(trigger, edit("0 3 * * *", DAILY)),
  "cron-node-nest": job((app) => new app.ReportService().sendReports(), inBlock, skipsDuplicates),
  "cron-node-sync": job((app) => app.sync(), inBlock, skipsDuplicates, neverRetries, briefly),
  "cron-qstash-hono": once(hono("/report")),
  "cron-vercel-route": job(get, workAt("return Response")),
  "cron-vercel-find-task": job(get),
  "cron-vercel-is-first": job(get, poll, spare("the work is slow", "A slow poll may meet the next one.")),
  "cron-vercel-after": job(async (app, caller) => (await get(app, caller)) && app.registered()),
  "cron-vercel-from-vercel": job((app) => app.cleanUp({ name: "cleanup", scheduledAt: scheduledAt() }), inBlock),
  "cron-vercel-res-end": job(vercelFunction, workAt("res.end")),
  "cron-vercel-sveltejs": job(withEvent("GET")),

  "chat-stream-text": inTurn(chat),
  "debounce": sideBySide((app) => app.debounce("index", 1000, work), skipsDuplicates),
  "double-click-form-data": once(postForm, workAt('console.log("ordering"'), neverRetries),
  "double-click-create-once": once(action, workIn("async () =>"), requiresId),
  "durable-object-worker > cloudflareCron": job(trigger, workAt('console.log("sending'), noNamespace),
  "durable-object-worker > handleEvent": once(worker, workAt('console.log("handling'), noNamespace),
  "durable-object-get-locks": inTurn((app) => app.getLocks().request("42", work), noNamespace),
  "durable-object-once-in-both": once((app, { id }) => app.onceInBoth(app.newOnce, app.oldOnce, id, work), twoNamespaces, forThreeDays, noNamespace),
  "first-warn-of-full-disk": once((app, { id }) => app.warnOfFullDisk(id), workAt("emails++"), neverRetries, skipsDuplicates, briefly),
  "idempotency-ordering": once(post, workAt('console.log("ordering"'), neverRetries),
  "idempotency-execution-context": once(worker, neverRetries),
  "idempotency-locals": once(withEvent("POST"), neverRetries),
  "idempotency-express": once(({ app }, caller) => caller.send(app, "/orders"), workAt("response.status(201)"), neverRetries),
  "idempotency-fastify": once(listening("/orders"), { start: 'await app.listen({ host: "127.0.0.1" });' }, workAt("return reply.code(201)"), neverRetries),
  "idempotency-scoped-key": once(post),
  "leader": inTurn(candidate),
  "limit-concurrency": sideBySide((app) => app.callPartner(EVENT.url), { permits: 5 }),
  "locks-pay": once((app, { id }) => app.pay(`new-${id}`), workAt("paid.add")),
  "locks-export-data": inTurn((app, caller) => app.exportData(caller.request()), inCallback),
  "locks-payments": inTurn(program),
  "locks-try-acquire": inTurn(program, edit('locks.tryAcquire("report:2026-11")', "work()")),
  "locks-adopt": inTurn(program, workAt("console.log")),
  "locks-book-parcel": once(shipment, neverRetries, writesLast),
  "once-charge-order": once((app, { id }) => app.chargeOrder(id), inBlock),
  "queue-consumer": once(queue, requiresId),
  "region": inTurn((app) => app.sell("lamp"), workAt("});\n}")),
  "sharing-read-write": inTurn(program, edit('console.log("writing alone")', "work()")),
  "sharing-acquire-all": inTurn(program, workAt("console.log")),
  "sharing-add-line": inTurn((app) => app.addLine("42"), inCallback),
  "sql-transactions": inTurn((app) => app.deposit(1), workAt("const row"), edit("length: 20", "length: 0")),
  "staging-vercel-env": inTurn(({ locks }) => locks.request("42", work)),
  "stores-rest-store": inTurn(program, inCallback, ownDatabase),
  "stores-ioredis-store": inTurn(program, inCallback, keptOpen),
  "stores-node-redis-store": inTurn(program, inCallback, keptOpen),
  "stores-create-store": inTurn(({ locks }) => locks.update("42", () => work().then(() => "new")), ownDatabase, writesLast),
  "token-refresh-call-api": once((app) => app.accessToken(refresh), oneToken),
  "token-refresh-refresh-session": once((app, { id }) => app.refreshSession(id, work), requiresId, briefly),
  "token-refresh-rotation": once((app) => app.accessToken(refresh), writesLast, oneToken),
  "transactions-transfer": inTurn((app) => app.transfer("ada", "bob", 1), workIn("([funds]) => {"), writesLast),
  "transactions-ticket": once(program, edit("([assignee])", "async ([assignee])"), workAt("return ["), writesLast, oneId),
  "transactions-credit": inTurn((app) => app.credit("ada", "pay-1", 1), workIn("([state]) => {"), writesLast),
  "transactions-may-try": inTurn((app) => app.mayTry("ada"), workIn("([[now], [count, endsAt]]) => {"), writesLast),
  "update-add-to-cart": inTurn((app) => app.addToCart("42", "book"), workIn("(cart) =>"), writesLast),
  "update-may-export": inTurn((app) => app.mayExport("ada"), workIn("(used: string | null) => {"), writesLast),
  "update-free-all": inTurn((app) => app.hold("1A", "ada"), workIn("(current) => {"), writesLast),
  "update-withdraw": inTurn((app) => app.withdraw("ada", 1), workIn("(funds) => {"), writesLast),
  "web-locks": inTurn(({ manager }) => manager.request("42", work)),
  "webhook-is-signed": once(post, forThreeDays, requiresId, serializesEvents),
  "webhook-check-signature": once(({ app }, caller) => caller.send(app, "/webhook"), inExpress),
  "webhook-answer-once": once((app, { id }) => app.answerOnce(id, askProvider), forThreeDays, requiresId),
  "webhook-acknowledge-first > replyOnce": once((app, { event }) => app.replyOnce(event, askProvider), requiresId, serializesEvents),
  "webhook-acknowledge-first > answerFirst": once(answeredFirst, serializesEvents),
  "without-the-lock": inTurn((app) => app.getPage("42", { get: async () => undefined, set: async () => {} }, work), runsUnlocked),
  "workflow-lock": inTurn(workflow),

  "migrating": inTurn(program, workAt("console.log")),
  "migrating-own-lock-syncing": inTurn(program, inBlock),
  "migrating-own-lock-welcome": once((app, { id }) => app.welcome(id), workAt("sentTo.push")),
  "migrating-redis-semaphore": inTurn(({ locks }) => locks.request("42", work), keptOpen),
  "migrating-redlock": inTurn(program, workAt("console.log"), noNamespace),
  "migrating-upstash-lock": inTurn(program, workAt("console.log"), noNamespace, skipsDuplicates, notRenewed),

  "service-hono-once-per-key": once(hono("/payments"), edit("(c) => {", "async (c) => {"), workAt("return c.json"), neverRetries, timesOut),
  "service-hono-slow-bank": once(hono("/payments"), edit("new Promise((resolve) => setTimeout(resolve, 2500))", "work()"), neverRetries, timesOut),
  "service-hono-lock-route": inTurn(hono("/invoices/42/pay"), edit("(c) => c.json", "async (c) => (await work()) ?? c.json"), timesOut),
  "service-hono-lock-service": inTurn(overService("default")),
};

import { DAY_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { TOKEN } from "../../support/fixture.ts";
import type { FAULTS } from "./faults.ts";
import { callProvider, work, workWithStatusCode } from "./mock-external-service.ts";
import {
  type Call,
  callAckFirstWebhook,
  callBunRoute,
  callHonoApp,
  callNodeServer,
  callRegisteredHandler,
  callServerAction,
  callVercelFunction,
  callWithEvent,
  callWorker,
  DAILY_CRON,
  deliverQueueBatch,
  EVENT,
  fireCronTick,
  fireCronTrigger,
  get,
  invokeLambda,
  post,
  postForm,
  postShipment,
  requestViaService,
  runCandidate,
  runWorkflow,
  scheduledAt,
  sendChatMessage,
  submitToFormAction,
} from "./simulated-callers.ts";

/** A recipe's guarantees. Only set a flag or skip a fault if the recipe's page documents that behavior. */
export interface RecipeSpec {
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
  readonly neverRetries?: true;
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
  readonly skippedFaults?: Partial<Record<keyof typeof FAULTS, string>>;
}

function specBuilder(runs: RecipeSpec["runs"]) {
  return (call: RecipeSpec["call"], ...overrides: Partial<RecipeSpec>[]): RecipeSpec => ({
    runs,
    call,
    ...Object.assign({}, ...overrides),
    edits: Object.assign({}, ...overrides.map(({ edits }) => edits)),
    skippedFaults: Object.assign({}, ...overrides.map(({ skippedFaults: spared }) => spared)),
  });
}
const once = specBuilder("once");
const job: typeof once = (call, ...overrides) =>
  once(call, { isScheduled: true, duplicateAfterMs: 600_000 }, ...overrides);
const serialized = specBuilder("in turn");
const concurrent = specBuilder("side by side");
const asScript = undefined;

const edit = (placeholder: string, replacement: string) => ({ edits: { [placeholder]: replacement } });
/** Inserts `work()` before this statement or comment. */
const insertWorkBefore = (statement: string) => edit(statement, `await work(); ${statement}`);
/** Inserts `work()` into the function that starts with `head`. */
const insertWorkInto = (head: string) =>
  edit(
    head,
    `async ${head.replace("async ", "")} ${head.endsWith("{") ? "await work();" : "(await work()) ??"}`,
  );
/** Satisfies a placeholder for authentication, which reads the token with this expression. */
const signInAsAnn = (readToken: string) => edit(readToken, '"Bearer ann"');
const skipFault = (fault: keyof typeof FAULTS, reason: string) => ({ skippedFaults: { [fault]: reason } });

const neverRetries = { neverRetries: true } as const;
const skipsDuplicates = { skipsDuplicates: true } as const;
const runsUnlocked = { runsUnlocked: true } as const;
const writesLast = {
  writesLast: true,
  data: { "funds:ada": "100", "crm:refresh-token:ann": "first" },
} as const;
const timesOut = { timesOut: true } as const;
const requiresId = { requiresId: true } as const;
const serializesEvents = { serializesEvents: true } as const;
const threeDayDedupe = { duplicateAfterMs: 3 * DAY_MS };
const shortDedupe = { duplicateAfterMs: 20_000 };
const singleId = skipFault("another id", "It is written for one piece of work.");
const singleToken = { ...singleId, duplicateAfterMs: 58 * 60_000 };
const nestBootstrap = (module: string) => ({
  start: `import { NestFactory } from "@nestjs/core";
    await (await NestFactory.create(${module}, { logger: console })).listen(3000);`,
});
const notRenewed = skipFault("the work is slow", "Like the original, it does not renew.");
/** A server closes its client on shutdown, not after each call. */
const keepClientOpen = edit("await locks.close()", "Promise.resolve()");
const expressSetup = edit(
  "app.post(",
  `import express from "express";
  import { createOnce } from "holdfast/once";
  const checkSignature = express.json();
  const handleOnce = ({ id }) => createOnce()(id, work);
  export const app = express().post(`,
);
const pollingJob = { ...neverRetries, ...skipsDuplicates, ...runsUnlocked, ...shortDedupe };
const workInLeaseCallback = insertWorkInto("(lease) =>");
const workInCallback = insertWorkInto("() =>");
/** The sample runs in the background, but the scenarios need its result. */
const awaitCatchUp = { edits: { "createCron()": "await createCron()", ".catch(console.error)": "" } };
const workInAsyncBlock = insertWorkInto("async () => {");
const dailySchedule = edit("* * * * * *", DAILY_CRON);
const noNamespace = skipFault("a namespace is set", "The page says that it reads none.");
const twoNamespaces = {
  start: `import { createOnce } from "holdfast/once";
    export const newOnce = createOnce({ namespace: "tenant-1" });
    export const oldOnce = createOnce();`,
};
const useTestDatabase = {
  edits: { '"http://127.0.0.1:8079"': "process.env.UPSTASH_REDIS_REST_URL", "local-token": TOKEN },
};
/** A token refresh request that ignores the response status. */
const refresh = async () => (await callProvider()).json();

/** Recipes, keyed by address (see `sourcesAt`). */
// biome-ignore format: a line for each recipe
export const RECIPES: Readonly<Record<string, RecipeSpec>> = {
  "examples/aws-lambda/src/handler.ts": once(invokeLambda),
  "examples/aws-lambda/src/on-schedule.ts": job(invokeLambda, { queuesRuns: true }),
  "examples/bun-server/server.ts": once(callBunRoute),
  "examples/cloudflare-worker/src/index.ts": once(callWorker),
  "examples/cloudflare-worker/src/scheduled.ts": job(fireCronTrigger),
  "examples/deno-deploy/cron.ts": job(fireCronTick, edit("* * * * *", DAILY_CRON)),
  "examples/deno-deploy/main.ts": once(callRegisteredHandler),
  "examples/next/app/buy/page.tsx": once(callServerAction, requiresId),
  "examples/next/app/checkout/route.ts": once(postForm, neverRetries),
  "examples/next/app/cron/report/route.ts": job(get),
  "examples/next/app/invoices/[id]/pay/route.ts": once(post),
  "examples/next/app/orders/route.ts": once(post, signInAsAnn('request.headers.get("authorization")')),
  "examples/next/app/qstash/report/route.ts": once(post),
  "examples/next/app/stock/page.tsx": serialized((app) => app.Stock(), insertWorkInto("async (lease) =>")),
  "examples/node-servers/src/express.ts": once(callNodeServer()),
  "examples/node-servers/src/fastify.ts": once(callNodeServer(), edit('level: "error"', 'level: "error", stream: { write: console.error }')),
  "examples/node-servers/src/nest.ts": once(callNodeServer(), edit('["error", "warn"]', "console"), edit("app.enableShutdownHooks();", "")),
  "examples/node-servers/src/nest-orders.ts": once(callNodeServer("/orders"), nestBootstrap("OrdersModule"), insertWorkBefore("return { order"), signInAsAnn("request.headers.authorization"), neverRetries),
  "examples/one-editor/server/locks.ts": serialized(requestViaService("service")),
  "examples/schedulers/src/croner.ts": job(fireCronTick, dailySchedule, skipsDuplicates),
  "examples/schedulers/src/node-cron.ts": job(fireCronTick, dailySchedule, skipsDuplicates),
  "examples/schedulers/src/qstash.ts": once(callWorker),

  "readme-locks-request": serialized(asScript, workInLeaseCallback),
  "readme-cloudflare-cron": job(fireCronTrigger, insertWorkInto("async (run) =>")),
  "leases": serialized(asScript, insertWorkBefore("for (")),
  "start-install": serialized(asScript, workInAsyncBlock),
  "aws-lambda-create-locks": serialized(invokeLambda, workInLeaseCallback),
  "aws-lambda-answer-once": once((app, { id }) => app.answerOnce("payments", id, workWithStatusCode), threeDayDedupe),
  "browser-tab-lock-service": serialized(requestViaService("service")),
  "bun-server": serialized(callWorker, workInLeaseCallback),
  "cloudflare-worker": serialized(callWorker, workInLeaseCallback),
  "deno-deploy": serialized(callWorker, workInLeaseCallback),
  "express": serialized(({ app }, caller) => caller.send(app, "/pay"), workInLeaseCallback),
  "nestjs": serialized(callNodeServer("/pay"), nestBootstrap("PaymentsModule"), workInLeaseCallback),
  "netlify-create-locks": serialized((app) => app.default(), workInLeaseCallback),
  "netlify-send-digest": job((app) => app.default()),
  "netlify-send-reminders": job(invokeLambda, edit("0 9 * * *", DAILY_CRON)),
  "next": serialized(post, workInLeaseCallback),
  "nuxt": serialized(callWithEvent("default"), workInLeaseCallback),
  "react-publish": serialized((app) => app.publish("42"), insertWorkInto("async (lease) =>")),
  "supabase-create-locks": serialized(callRegisteredHandler, workInLeaseCallback),
  "supabase-create-once": once(callRegisteredHandler),
  "supabase-create-cron": job(callRegisteredHandler),
  "sveltekit-form-action": once((app, caller) => submitToFormAction(app, caller.form()), workInAsyncBlock, requiresId),
  "sveltekit-post": serialized(post, workInLeaseCallback),

  "cron-fire": job((app) => app.fire(), workInAsyncBlock, skipsDuplicates),
  "cron-steps": job((app) => app.billTenant("acme"), insertWorkBefore("// Send"), edit("0 2 1 * *", DAILY_CRON), skipsDuplicates),
  "occurrences-fired-by": job((app) => app.report(DAILY_CRON), workInAsyncBlock, skipsDuplicates),
  "cron-node-takeover": job(fireCronTick, workInAsyncBlock, edit(", { timezone: nightly.timeZone }", "")),
  "cron-eventbridge-tenants": job(invokeLambda, insertWorkBefore("// Send"), edit("event.tenant", '"acme"'), { queuesRuns: true }),
  "cron-missed-after-ms": job(get),
  "cron-catch-up": job(asScript, workInAsyncBlock, neverRetries, awaitCatchUp),
  "cron-cloudflare-is-first": job(fireCronTrigger, pollingJob),
  "cron-cloudflare-add-totals": job(fireCronTrigger, edit("0 3 * * *", DAILY_CRON)),
  "cron-cloudflare-resume": job(fireCronTrigger, edit("0 2 1 * *", DAILY_CRON), edit('"acme", "globex"', '"acme"'), insertWorkBefore("// Charge")),
  "cron-cloudflare-rerun": serialized(
    (app) => app.rerun(scheduledAt().toISOString(), work, process.env, { waitUntil() {} }),
    // `force` needs an occurrence that's recorded or scheduled.
    edit('job: "report",', `job: "report", schedule: "${DAILY_CRON}", timeZone: "UTC",`),
  ),
  "cron-node-nest": job((app) => new app.ReportService().sendReports(), workInAsyncBlock, skipsDuplicates),
  "cron-node-sync": job((app) => app.sync(), workInAsyncBlock, skipsDuplicates, neverRetries, shortDedupe),
  "cron-qstash-hono": once(callHonoApp("/report")),
  "cron-vercel-route": job(get, insertWorkBefore("return Response")),
  "cron-vercel-find-task": job(get),
  "cron-vercel-is-first": job(get, pollingJob, skipFault("the work is slow", "A slow poll may meet the next one.")),
  "cron-vercel-after": job(async (app, caller) => (await get(app, caller)) && app.registered()),
  "cron-vercel-from-vercel": job((app) => app.cleanUp({ name: "cleanup", scheduledAt: scheduledAt() }), workInAsyncBlock),
  "cron-vercel-res-end": job(callVercelFunction, insertWorkBefore("res.end")),
  "cron-vercel-sveltejs": job(callWithEvent("GET")),

  "chat-stream-text": serialized(sendChatMessage),
  "debounce": concurrent((app) => app.debounce("index", 1000, work), skipsDuplicates),
  "double-click-form-data": once(postForm, insertWorkBefore('console.log("ordering"'), neverRetries),
  "double-click-create-once": once(callServerAction, insertWorkInto("async () =>"), requiresId),
  "durable-object-worker > cloudflareCron": job(fireCronTrigger, insertWorkBefore('console.log("sending'), noNamespace),
  "durable-object-worker > handleEvent": once(callWorker, insertWorkBefore('console.log("handling'), noNamespace),
  "durable-object-get-locks": serialized((app) => app.getLocks().request("42", work), noNamespace),
  "durable-object-once-in-both": once((app, { id }) => app.onceInBoth(app.newOnce, app.oldOnce, id, work), twoNamespaces, threeDayDedupe, noNamespace),
  "first-warn-of-full-disk": once((app, { id }) => app.warnOfFullDisk(id), insertWorkBefore("emails++"), neverRetries, skipsDuplicates, shortDedupe),
  "idempotency-ordering": once(post, insertWorkBefore('console.log("ordering"'), signInAsAnn('request.headers.get("authorization")'), neverRetries),
  "idempotency-transaction": once(post, insertWorkBefore('db.exec("BEGIN")')),
  "idempotency-tenant-scope": once(post, edit("authenticate(request)", '{ tenantId: "acme", userId: "ann" }'), neverRetries),
  "idempotency-execution-context": once(callWorker, neverRetries),
  "idempotency-locals": once(callWithEvent("POST"), neverRetries),
  "idempotency-express": once(({ app }, caller) => caller.send(app, "/orders"), insertWorkBefore("response.status(201)"), neverRetries),
  "idempotency-fastify": once(callNodeServer("/orders"), { start: 'await app.listen({ host: "127.0.0.1" });' }, insertWorkBefore("return reply.code(201)"), neverRetries),
  "idempotency-scoped-key": once(post),
  "leader": serialized(runCandidate),
  "limit-concurrency": concurrent((app) => app.callPartner(EVENT.url), { permits: 5 }),
  "locks-pay": once((app, { id }) => app.pay(`new-${id}`), insertWorkBefore("paid.add")),
  "locks-export-data": serialized((app, caller) => app.exportData(caller.request()), workInCallback),
  "locks-payments": serialized(asScript),
  "locks-try-acquire": serialized(asScript, edit('locks.tryAcquire("report:2026-11")', "work()")),
  "locks-adopt": serialized(asScript, insertWorkBefore("console.log")),
  "locks-book-parcel": once(postShipment, neverRetries, writesLast),
  "once-charge-order": once((app, { id }) => app.chargeOrder(id), workInAsyncBlock),
  "queue-consumer": once(deliverQueueBatch, requiresId),
  "region": serialized((app) => app.sell("lamp"), insertWorkInto("(stock) =>"), writesLast),
  "sharing-read-write": serialized(asScript, edit('console.log("writing alone")', "work()")),
  "sharing-acquire-all": serialized(asScript, insertWorkBefore("console.log")),
  "sharing-add-line": serialized((app) => app.addLine("42"), workInCallback),
  "sql-transactions": serialized((app) => app.deposit(1), insertWorkBefore("const row"), edit("length: 20", "length: 0")),
  "staging-vercel-env": serialized(({ locks }) => locks.request("42", work)),
  "stores-rest-store": serialized(asScript, workInCallback, useTestDatabase),
  "stores-upstash-store": serialized(asScript, workInCallback),
  "stores-ioredis-store": serialized(asScript, workInCallback, keepClientOpen),
  "stores-node-redis-store": serialized(asScript, workInCallback, keepClientOpen),
  "stores-create-store": serialized(({ locks }) => locks.update("42", () => work().then(() => "new")), useTestDatabase, writesLast),
  "token-refresh-call-api": once((app) => app.accessToken(refresh), singleToken),
  "token-refresh-refresh-session": once((app, { id }) => app.refreshSession(id, work), requiresId, shortDedupe),
  "token-refresh-rotation": once((app) => app.accessToken("ann", refresh), writesLast, singleToken),
  "transactions-transfer": serialized((app) => app.transfer("ada", "bob", 1), insertWorkInto("([funds]) => {"), writesLast),
  "transactions-ticket": once(asScript, edit("([assignee])", "async ([assignee])"), insertWorkBefore("return ["), writesLast, singleId),
  "transactions-credit": serialized((app) => app.credit("ada", "pay-1", 1), insertWorkInto("([state]) => {"), writesLast),
  "transactions-may-try": serialized((app) => app.mayTry("ada"), insertWorkInto("([[now], [count, endsAt]]) => {"), writesLast),
  "update-add-to-cart": serialized((app) => app.addToCart("42", "book"), insertWorkInto("(cart) =>"), writesLast),
  "update-may-export": serialized((app) => app.mayExport("ada"), insertWorkInto("(used: string | null) => {"), writesLast),
  "update-free-all": serialized((app) => app.hold("1A", "ada"), insertWorkInto("(current) => {"), writesLast),
  "update-withdraw": serialized((app) => app.withdraw("ada", 1), insertWorkInto("(funds) => {"), writesLast),
  "web-locks": serialized(({ manager }) => manager.request("42", work)),
  "webhook-is-signed": once(post, threeDayDedupe, requiresId, serializesEvents),
  "webhook-hash-fields": once((app, { id }) => app.handleScanOnce({ parcel: id, status: "delivered", scannedAt: "09:00" }, work), threeDayDedupe, requiresId),
  "webhook-check-signature": once(({ app }, caller) => caller.send(app, "/webhook"), expressSetup),
  "webhook-answer-once": once((app, { id }) => app.answerOnce("orders", id, callProvider), threeDayDedupe, requiresId),
  "webhook-acknowledge-first > replyOnce": once((app, { event }) => app.replyOnce(event, callProvider), requiresId, serializesEvents),
  "webhook-acknowledge-first > answerFirst": once(callAckFirstWebhook, serializesEvents),
  "without-the-lock": serialized((app) => app.getPage("42", { get: async () => undefined, set: async () => {} }, work), runsUnlocked, skipFault("the work is slow", "Another caller takes over after 10 seconds. See cache-recipe.test.ts.")),
  "workflow-lock": serialized(runWorkflow),

  "migrating": serialized(asScript, insertWorkBefore("console.log")),
  "migrating-own-lock-syncing": serialized(asScript, workInAsyncBlock),
  "migrating-own-lock-welcome": once((app, { id }) => app.welcome(id), insertWorkBefore("sentTo.push")),
  "migrating-redis-semaphore": serialized(({ locks }) => locks.request("42", work), keepClientOpen),
  "migrating-redlock": serialized(asScript, insertWorkBefore("console.log"), noNamespace),
  "migrating-upstash-lock": serialized(asScript, insertWorkBefore("console.log"), skipsDuplicates, notRenewed),

  "service-hono-once-per-key": once(callHonoApp("/payments"), edit("(c) => c.json", "async (c) => (await work()) ?? c.json"), neverRetries, timesOut),
  "service-hono-timeout": once(callHonoApp("/orders"), insertWorkBefore("return c.json"), neverRetries, timesOut),
  "service-hono-lock-route": serialized(callHonoApp("/invoices/42/pay"), edit("(c) => c.json", "async (c) => (await work()) ?? c.json"), timesOut),
  "service-hono-lock-service": serialized(requestViaService("default")),
};

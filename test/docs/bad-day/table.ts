import { DAY_MS } from "../../../packages/sdk/runs/check.ts";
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
import { askProvider, work, workWithStatusCode } from "./provider.ts";
import type { TROUBLES } from "./troubles.ts";

/** What a recipe promises. Set a flag, or spare it a trouble, only if its page tells the reader so. */
export interface Row {
  readonly runs: "once" | "in turn" | "side by side";
  /** Without it, the recipe is a program, and each call runs all of it. */
  readonly call: Call | undefined;
  /** The placeholders that a reader replaces, and what with. */
  readonly edits?: Readonly<Record<string, string>>;
  /** The reader's code that starts a server. */
  readonly start?: string;
  /** The reader's keys in Redis. */
  readonly data?: Readonly<Record<string, string>>;
  /** Work that has failed is not tried again. */
  readonly neverRetries?: true | "after a throw";
  /** The caller of slow work gets an error, while the work goes on. */
  readonly timesOut?: true;
  /** A duplicate ends without an error while the work still runs. */
  readonly skipsDuplicates?: true;
  /** In an outage, the work runs without the database. */
  readonly runsUnlocked?: true;
  /** The work ends with a write to the database, so an outage makes it fail. */
  readonly writesLast?: true;
  /** The time names the piece of work, so another one comes the next day. */
  readonly isScheduled?: true;
  /** An occurrence waits for the run of the one before it. */
  readonly queuesRuns?: true;
  /** It refuses a call without an id. */
  readonly requiresId?: true;
  /** How late a duplicate may come. Default: almost a day. */
  readonly duplicateAfterMs?: number;
  /** The troubles that do not apply, and why. */
  readonly spared?: Partial<Record<keyof typeof TROUBLES, string>>;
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
/** Puts the reader's work in front of this statement or comment. */
const workAt = (statement: string) => edit(statement, `await work(); ${statement}`);
/** Puts it into the function that begins so. */
const workIn = (head: string) =>
  edit(
    head,
    `async ${head.replace("async ", "")} ${head.endsWith("{") ? "await work();" : "(await work()) ??"}`,
  );
const spare = (trouble: keyof typeof TROUBLES, why: string) => ({ spared: { [trouble]: why } });

const neverRetries = { neverRetries: true } as const;
const skipsDuplicates = { skipsDuplicates: true } as const;
const runsUnlocked = { runsUnlocked: true } as const;
const writesLast = { writesLast: true, data: { "funds:ada": "100", "crm:refresh-token": "first" } } as const;
const timesOut = { timesOut: true } as const;
const requiresId = { requiresId: true } as const;
const forThreeDays = { duplicateAfterMs: 3 * DAY_MS };
const briefly = { duplicateAfterMs: 20_000 };
const oneId = spare("another id", "It is written for one piece of work.");
const oneToken = { ...oneId, duplicateAfterMs: 58 * 60_000 };
const inNest = (module: string) => ({
  start: `import { NestFactory } from "@nestjs/core";
    await (await NestFactory.create(${module}, { logger: console })).listen(3000);`,
});
const ownHono = edit("app.get(", 'import { Hono } from "hono";\nconst app = new Hono().get(');
const notRenewed = spare("the work is slow", "Like the original, it does not renew.");
/** A server closes its client when it stops, and not after each call. */
const keptOpen = edit("await locks.close();", "");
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
/** A reader's request to a provider of tokens, which does not look at the status. */
const refresh = async () => (await askProvider()).json();

/** The recipes, by their address: see `sourcesAt`. */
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

  "README.md > locks.request": inTurn(program, underLease),
  "README.md > cloudflareCron": job(trigger, workIn("async (run) =>")),
  "concepts/leases.md": inTurn(program, workAt("for (")),
  "start/install.md": inTurn(program, inBlock),
  "start/platforms/aws-lambda.md > createLocks": inTurn(lambda, underLease),
  "start/platforms/aws-lambda.md > answerOnce": once((app, { id }) => app.answerOnce(id, workWithStatusCode), forThreeDays),
  "start/platforms/browser-tab.md > lockService": inTurn(overService("service")),
  "start/platforms/bun-server.md": inTurn(worker, underLease),
  "start/platforms/cloudflare-worker.md": inTurn(worker, underLease),
  "start/platforms/deno-deploy.md": inTurn(worker, underLease),
  "start/platforms/express.md": inTurn(({ app }, caller) => caller.send(app, "/pay"), underLease),
  "start/platforms/nestjs.md": inTurn(listening("/pay"), inNest("PaymentsModule"), underLease),
  "start/platforms/netlify.md > createLocks": inTurn((app) => app.default(), underLease),
  "start/platforms/netlify.md > sendDigest": job((app) => app.default()),
  "start/platforms/netlify.md > sendReminders": job(lambda, edit("0 9 * * *", DAILY)),
  "start/platforms/next.md": inTurn(post, underLease),
  "start/platforms/nuxt.md": inTurn((app) => app.default(), underLease),
  "start/platforms/react.md > publish": inTurn((app) => app.publish("42"), workIn("async (lease) =>")),
  "start/platforms/supabase.md > createLocks": inTurn(served, underLease),
  "start/platforms/supabase.md > createOnce": once(served),
  "start/platforms/supabase.md > createCron": job(served),
  "start/platforms/sveltekit.md > POST": inTurn(post, underLease),

  "guides/cron.md > fire()": job((app) => app.fire(), inBlock, skipsDuplicates),
  "guides/cron.md > missedAfterMs": job(get),
  "guides/cron/cloudflare.md > isFirst": job(trigger, poll),
  "guides/cron/cloudflare.md > addTotals": job(trigger, edit("0 3 * * *", DAILY)),
  "guides/cron/node.md > @Cron": job((app) => new app.ReportService().sendReports(), inBlock, skipsDuplicates),
  "guides/cron/node.md > sync()": job((app) => app.sync(), inBlock, skipsDuplicates, neverRetries, briefly),
  "guides/cron/qstash.md > Hono": once(hono("/report")),
  "guides/cron/vercel.md > sent: 3": job(get, workAt("return Response")),
  "guides/cron/vercel.md > findTask": job(get),
  "guides/cron/vercel.md > isFirst": job(get, poll, spare("the work is slow", "A slow poll may meet the next one.")),
  "guides/cron/vercel.md > after(": job(async (app, caller) => (await get(app, caller)) && app.registered()),
  "guides/cron/vercel.md > REPORTS_URL": job(get),
  "guides/cron/vercel.md > fromVercel": job((app) => app.cleanUp({ name: "cleanup", scheduledAt: scheduledAt() }), inBlock),
  "guides/cron/vercel-frameworks.md > res.end": job(vercelFunction, workAt("res.end")),
  "guides/cron/vercel-frameworks.md > sveltejs": job(withEvent("GET")),
  "guides/cron/vercel-frameworks.md > astro": job(withEvent("GET")),
  "guides/cron/vercel-frameworks.md > H3Event": job((app, caller) => app.default({ req: caller.request() })),
  "guides/cron/vercel-frameworks.md > hono": job(hono("/cron/reminders", { method: "GET", body: null }), ownHono),

  "guides/chat.md > streamText": inTurn(chat),
  "guides/debounce.md": sideBySide((app) => app.debounce("index", 1000, work), skipsDuplicates),
  "guides/double-click.md > formData()": once(postForm, workAt('console.log("ordering"'), neverRetries),
  "guides/double-click.md > _request": once(post, workIn("async (_request: Request) =>"), neverRetries),
  "guides/double-click.md > createOnce": once(action, workIn("async () =>"), requiresId),
  "guides/durable-object.md > cloudflareCron": job(trigger, workAt('console.log("sending'), noNamespace),
  "guides/durable-object.md > handleEvent": once(worker, workAt('console.log("handling'), noNamespace),
  "guides/durable-object.md > getLocks": inTurn((app) => app.getLocks().request("42", work), noNamespace),
  "guides/durable-object.md > onceInBoth": once((app, { id }) => app.onceInBoth(app.newOnce, app.oldOnce, id, work), twoNamespaces, forThreeDays, noNamespace),
  "guides/first.md > warnOfFullDisk": once((app, { id }) => app.warnOfFullDisk(id), workAt("mails++"), neverRetries, skipsDuplicates, briefly),
  "guides/idempotency.md > ordering": once(post, workAt('console.log("ordering"'), neverRetries),
  "guides/idempotency.md > ExecutionContext": once(worker, neverRetries),
  "guides/idempotency.md > locals": once(withEvent("POST"), neverRetries),
  "guides/idempotency.md > express()": once(({ app }, caller) => caller.send(app, "/orders"), workAt("response.status"), neverRetries),
  "guides/idempotency.md > fastify()": once(listening("/orders"), { start: 'await app.listen({ host: "127.0.0.1" });' }, workAt("return reply"), neverRetries),
  "guides/idempotency.md > scopedKey": once(post),
  "guides/leader.md": inTurn(candidate),
  "guides/limit-concurrency.md": sideBySide((app) => app.callPartner(EVENT.url)),
  "guides/locks.md > function pay": once((app, { id }) => app.pay(`new-${id}`), workAt("paid.add")),
  "guides/locks.md > exportData": inTurn((app, caller) => app.exportData(caller.request()), inCallback),
  "guides/locks.md > payments.example": inTurn(program),
  "guides/locks.md > tryAcquire": inTurn(program, edit('locks.tryAcquire("report:2026-11")', "work()")),
  "guides/locks.md > adopt": inTurn(program, workAt("console.log")),
  "guides/locks.md > bookParcel": once(shipment, neverRetries, writesLast),
  "guides/once.md > chargeOrder": once((app, { id }) => app.chargeOrder(id), inBlock),
  "guides/queue-consumer.md": once(queue, requiresId),
  "guides/region.md": inTurn((app) => app.sell("lamp"), workAt("});\n}")),
  "guides/sharing.md > readWrite": inTurn(program, edit('console.log("writing alone")', "work()")),
  "guides/sharing.md > acquireAll": inTurn(program, workAt("console.log")),
  "guides/sharing.md > addLine": inTurn((app) => app.addLine("42"), inCallback),
  "guides/sql-transactions.md": inTurn((app) => app.deposit(1), workAt("const row"), edit("length: 20", "length: 0")),
  "guides/staging.md > VERCEL_ENV": inTurn(({ locks }) => locks.request("42", work)),
  "guides/stores.md > restStore": inTurn(program, inCallback, ownDatabase),
  "guides/stores.md > upstashStore": inTurn(program, inCallback),
  "guides/stores.md > ioredisStore": inTurn(program, inCallback, keptOpen),
  "guides/stores.md > nodeRedisStore": inTurn(program, inCallback, keptOpen),
  "guides/stores.md > createStore": inTurn(({ locks }) => locks.update("42", () => work().then(() => "new")), ownDatabase, writesLast),
  "guides/token-refresh.md > callApi": once((app) => app.accessToken(refresh), oneToken),
  "guides/token-refresh.md > refreshSession": once((app, { id }) => app.refreshSession(id, work), requiresId, briefly),
  "guides/token-refresh.md > type Exchange": once((app) => app.accessToken(refresh), writesLast, oneToken),
  "guides/transactions.md > transfer": inTurn((app) => app.transfer("ada", "bob", 1), workIn("([funds]) => {"), writesLast),
  "guides/transactions.md > ticket": once(program, edit("([assignee])", "async ([assignee])"), workAt("return ["), writesLast, oneId),
  "guides/transactions.md > seat": inTurn((app) => app.book("ada", "1A", 1), workIn("([owner, funds]) => {"), writesLast),
  "guides/transactions.md > mayTry": inTurn((app) => app.mayTry("ada"), workIn("([[now], [count, endsAt]]) => {"), writesLast),
  "guides/update.md > addToCart": inTurn((app) => app.addToCart("42", "book"), workIn("(cart) =>"), writesLast),
  "guides/update.md > mayExport": inTurn((app) => app.mayExport("ada"), workIn("(used: string | null) => {"), writesLast),
  "guides/update.md > freeAll": inTurn((app) => app.hold("1A", "ada"), workIn("(current) => {"), writesLast),
  "guides/update.md > withdraw": inTurn((app) => app.withdraw("ada", 1), workIn("(funds) => {"), writesLast),
  "guides/web-locks.md": inTurn(({ manager }) => manager.request("42", work)),
  "guides/webhook.md > isSigned": once(post, forThreeDays, requiresId),
  "guides/webhook.md > checkSignature": once(({ app }, caller) => caller.send(app, "/webhook"), inExpress),
  "guides/webhook.md > answerOnce": once((app, { id }) => app.answerOnce(id, askProvider), forThreeDays, requiresId),
  "guides/webhook.md > replyOnce": once((app, { event }) => app.replyOnce(event, askProvider), requiresId),
  "guides/webhook.md > answerFirst": once(answeredFirst),
  "guides/without-the-lock.md": inTurn((app) => app.getPage("42", { get: async () => undefined, set: async () => {} }, work), runsUnlocked),
  "guides/workflow-lock.md": inTurn(workflow),

  "guides/migrating/README.md": inTurn(program, workAt("console.log")),
  "guides/migrating/own-lock.md > syncing": inTurn(program, inBlock),
  "guides/migrating/own-lock.md > welcome": once((app, { id }) => app.welcome(id), workAt("sentTo.push")),
  "guides/migrating/redis-semaphore.md": inTurn(({ locks }) => locks.request("42", work), keptOpen),
  "guides/migrating/redlock-universal.md": inTurn(program, workAt('console.log("transferring"'), keptOpen),
  "guides/migrating/redlock.md": inTurn(program, workAt("console.log"), noNamespace),
  "guides/migrating/upstash-lock.md": inTurn(program, workAt("console.log"), noNamespace, skipsDuplicates, notRenewed),

  "guides/service/hono.md > oncePerKey": once(hono("/payments"), edit("(c) => {", "async (c) => {"), workAt("return c.json"), neverRetries, timesOut),
  "guides/service/hono.md > slow bank": once(hono("/payments"), edit("new Promise((resolve) => setTimeout(resolve, 2500))", "work()"), neverRetries, timesOut),
  "guides/service/hono.md > lockRoute": inTurn(hono("/invoices/42/pay"), edit("(c) => c.json", "async (c) => (await work()) ?? c.json"), timesOut),
  "guides/service/hono.md > lockService": inTurn(overService("default")),
};

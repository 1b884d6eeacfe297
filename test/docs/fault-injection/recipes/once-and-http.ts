import { createLocks } from "../../../../packages/sdk/core/index.ts";
import { createOnce } from "../../../../packages/sdk/once/index.ts";
import type { RecipeExports } from "../load-recipe.ts";
import { callProvider, work } from "../mock-external-service.ts";
import {
  type Call,
  callAckFirstWebhook,
  callHonoApp,
  callServerAction,
  deliverQueueBatch,
  post,
  postForm,
} from "../simulated-callers.ts";
import type { ExcludedSamples, Recipes } from "./recipe-spec.ts";
import {
  edit,
  insertWorkBefore,
  neverRetries,
  once,
  requiresId,
  serialized,
  serializesEvents,
  shortDedupe,
  signInAsAnn,
  singleId,
  skipsDuplicates,
  threeDayDedupe,
  timesOut,
  workInAsyncBlock,
  writesLast,
} from "./recipe-spec.ts";

const tokenLifetime = { duplicateAfterMs: 58 * 60_000 };
const ACCOUNT = "acme";
const EXAMPLES = "examples/recipes/src";
/** Adds the account that the event is for. */
const withAccount =
  (call: Call): Call =>
  (app, caller) =>
    call(app, Object.create(caller, { event: { value: { ...caller.event, account: ACCOUNT } } }));
const botOf = (app: RecipeExports) => app.createBot(createOnce(), createLocks(), callProvider);
const callAckFirstBot: Call = (app, caller) => {
  const answerFirst = (event: object, _reply: unknown, waitUntil: unknown) =>
    botOf(app).answerFirst(event, waitUntil);
  return callAckFirstWebhook({ answerFirst }, caller);
};
const purchaseSetup = {
  edits: {
    "await verifiedEvent(request)": `await request.json().then((event) => ({ ...event, type: "checkout.paid", account: "${ACCOUNT}", payment: event.id }))`,
    "await addCredits(event)": "await work()",
  },
};
const sqliteSetup = {
  start: `import { DatabaseSync as Database } from "node:sqlite";
  export const POST = createOrderRoute(new Database(":memory:"), userIdOf);`,
};
const rotationSetup = {
  start: "export const tokens = createTokens({ env: process.env });",
  data: { "crm:holdfast:refresh-token:ann": "first", "crm:staging:refresh-token:ann": "first" },
};
/** A token refresh request that ignores the response status. */
const refresh = async () => (await callProvider()).json();

// biome-ignore format: a line for each recipe
export const recipes: Recipes = {
  "double-click-form-data": once(postForm, insertWorkBefore('console.log("ordering"'), neverRetries),
  "double-click-create-once": once(callServerAction, workInAsyncBlock, requiresId),
  "first-warn-of-full-disk": once((app, { id }) => app.warnOfFullDisk(id), insertWorkBefore("emails++"), neverRetries, skipsDuplicates, shortDedupe),
  "idempotency-ordering": once(post, insertWorkBefore('console.log("ordering"'), signInAsAnn('request.headers.get("authorization")'), neverRetries),
  [`${EXAMPLES}/idempotency/sqlite-orders.ts`]: once(post, sqliteSetup, insertWorkBefore('db.exec("BEGIN")')),
  "idempotency-tenant-scope": once(post, edit("authenticate(request)", '{ tenantId: "acme", userId: "ann" }'), neverRetries),
  "idempotency-scoped-key": once(post),
  "once-charge-order": once((app, { id }) => app.chargeOrder(id), workInAsyncBlock),
  "examples/cloudflare-worker/src/queue-consumer.ts": once(withAccount(deliverQueueBatch), requiresId),
  "token-refresh-call-api": once((app, { id }) => app.accessToken(createOnce(), id, refresh), tokenLifetime),
  [`${EXAMPLES}/tokens/cookie-session.ts`]: once((app, { id }) => app.refreshSession(createOnce(), id, work), requiresId, shortDedupe),
  [`${EXAMPLES}/tokens/rotation.ts`]: once(({ tokens }) => tokens.accessToken("ann", refresh), writesLast, rotationSetup, tokenLifetime, singleId),
  "webhook-is-signed": once((app, caller) => app.receive(caller.request(), createOnce(), createLocks()), purchaseSetup, threeDayDedupe, requiresId, serializesEvents),
  [`${EXAMPLES}/webhooks/answer-once.ts`]: once(withAccount((app, { event }) => app.answerOnce(createOnce(), "orders", event, callProvider)), threeDayDedupe, requiresId),
  [`${EXAMPLES}/webhooks/acknowledge-first.ts > replyOnce`]: once(withAccount((app, { event }) => botOf(app).replyOnce(event)), requiresId, serializesEvents),
  [`${EXAMPLES}/webhooks/acknowledge-first.ts > answerFirst`]: once(withAccount(callAckFirstBot), serializesEvents),
  "service-hono-timeout": once(callHonoApp("/orders"), insertWorkBefore("return c.json"), neverRetries, timesOut),
  "service-hono-lock-route": serialized(callHonoApp("/invoices/42/pay"), edit("(c) => c.json", "async (c) => (await work()) ?? c.json"), timesOut),
};

export const excluded: ExcludedSamples = {
  "It sets something up, and has no work of its own.": ["double-click-page", "double-click-error-page"],
};

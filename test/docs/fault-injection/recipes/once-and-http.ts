import { callProvider, work } from "../mock-external-service.ts";
import {
  callAckFirstWebhook,
  callHonoApp,
  callNodeServer,
  callServerAction,
  callWithEvent,
  callWorker,
  deliverQueueBatch,
  post,
  postForm,
  requestViaService,
} from "../simulated-callers.ts";
import type { ExcludedSamples, Recipes } from "./recipe-spec.ts";
import {
  edit,
  insertWorkBefore,
  insertWorkInto,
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

const singleToken = { ...singleId, duplicateAfterMs: 58 * 60_000 };
const expressSetup = edit(
  "app.post(",
  `import express from "express";
  import { createOnce } from "holdfast/once";
  const checkSignature = express.json();
  const handleOnce = ({ id }) => createOnce()(id, work);
  export const app = express().post(`,
);
/** A token refresh request that ignores the response status. */
const refresh = async () => (await callProvider()).json();

// biome-ignore format: a line for each recipe
export const recipes: Recipes = {
  "double-click-form-data": once(postForm, insertWorkBefore('console.log("ordering"'), neverRetries),
  "double-click-create-once": once(callServerAction, insertWorkInto("async () =>"), requiresId),
  "first-warn-of-full-disk": once((app, { id }) => app.warnOfFullDisk(id), insertWorkBefore("emails++"), neverRetries, skipsDuplicates, shortDedupe),
  "idempotency-ordering": once(post, insertWorkBefore('console.log("ordering"'), signInAsAnn('request.headers.get("authorization")'), neverRetries),
  "idempotency-transaction": once(post, insertWorkBefore('db.exec("BEGIN")')),
  "idempotency-tenant-scope": once(post, edit("authenticate(request)", '{ tenantId: "acme", userId: "ann" }'), neverRetries),
  "idempotency-execution-context": once(callWorker, neverRetries),
  "idempotency-locals": once(callWithEvent("POST"), neverRetries),
  "idempotency-express": once(({ app }, caller) => caller.send(app, "/orders"), insertWorkBefore("response.status(201)"), neverRetries),
  "idempotency-fastify": once(callNodeServer("/orders"), { start: 'await app.listen({ host: "127.0.0.1" });' }, insertWorkBefore("return reply.code(201)"), neverRetries),
  "idempotency-scoped-key": once(post),
  "once-charge-order": once((app, { id }) => app.chargeOrder(id), workInAsyncBlock),
  "queue-consumer": once(deliverQueueBatch, requiresId),
  "staging-vercel-env": serialized(({ locks }) => locks.request("42", work)),
  "token-refresh-call-api": once((app) => app.accessToken(refresh), singleToken),
  "token-refresh-refresh-session": once((app, { id }) => app.refreshSession(id, work), requiresId, shortDedupe),
  "token-refresh-rotation": once((app) => app.accessToken("ann", refresh), writesLast, singleToken),
  "webhook-is-signed": once(post, threeDayDedupe, requiresId, serializesEvents),
  "webhook-hash-fields": once((app, { id }) => app.handleScanOnce({ parcel: id, status: "delivered", scannedAt: "09:00" }, work), threeDayDedupe, requiresId),
  "webhook-check-signature": once(({ app }, caller) => caller.send(app, "/webhook"), expressSetup),
  "webhook-answer-once": once((app, { id }) => app.answerOnce("orders", id, callProvider), threeDayDedupe, requiresId),
  "webhook-acknowledge-first > replyOnce": once((app, { event }) => app.replyOnce(event, callProvider), requiresId, serializesEvents),
  "webhook-acknowledge-first > answerFirst": once(callAckFirstWebhook, serializesEvents),
  "service-hono-once-per-key": once(callHonoApp("/payments"), edit("(c) => c.json", "async (c) => (await work()) ?? c.json"), neverRetries, timesOut),
  "service-hono-timeout": once(callHonoApp("/orders"), insertWorkBefore("return c.json"), neverRetries, timesOut),
  "service-hono-lock-route": serialized(callHonoApp("/invoices/42/pay"), edit("(c) => c.json", "async (c) => (await work()) ?? c.json"), timesOut),
  "service-hono-lock-service": serialized(requestViaService("default")),
};

export const excluded: ExcludedSamples = {
  "It sets something up, and has no work of its own.": [
    "double-click-page",
    "double-click-error-page",
    "service-hono-dashboard",
  ],
  "It is for a page, whose failures need a browser: see test/client/browser.": [
    "double-click-add-event-listener",
  ],
  "It answers a failure with 200 on purpose, so webhook-recipe.test.ts tests it.": [
    "webhook-answer-quietly",
    "webhook-create-inbox",
  ],
};

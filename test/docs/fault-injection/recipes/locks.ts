import { work } from "../mock-external-service.ts";
import { type Call, EVENT, runCandidate, runWorkflow, sendChatMessage } from "../simulated-callers.ts";
import type { ExcludedSamples, Recipes } from "./recipe-spec.ts";
import {
  asScript,
  concurrent,
  edit,
  insertWorkBefore,
  insertWorkInto,
  once,
  runsUnlocked,
  serialized,
  skipFault,
  skipsDuplicates,
  workInCallback,
  writesLast,
} from "./recipe-spec.ts";

/** Does the work while the body is streaming, after the response has been returned. */
const streamReply: Call = async ({ reply }) => {
  const start = (body: ReadableStreamDefaultController) => work().then(() => body.close());
  const response = await reply("7", async () => new Response(new ReadableStream({ start })));
  await response.text();
  return { status: response.status };
};

// biome-ignore format: a line for each recipe
export const recipes: Recipes = {
  "chat-locked-response": serialized(streamReply),
  "examples/recipes/src/chat/chat.ts": serialized(sendChatMessage),
  "examples/recipes/src/debounce/debounce.ts": concurrent((app) => app.debounce("index", 1000, work), skipsDuplicates),
  "leader": serialized(runCandidate),
  "limit-concurrency": concurrent((app) => app.callPartner(EVENT.url), { permits: 5 }),
  "limit-concurrency > per tenant": concurrent((app) => app.callPartnerFor("acme", EVENT.url), { permits: 2 }),
  "resource-pool": concurrent((app) => app.withSigningKey(work), { permits: 4 }),
  "locks-pay": once((app, { id }) => app.pay(`new-${id}`), insertWorkBefore("paid.add")),
  "locks-export-data": serialized((app, caller) => app.exportData(caller.request()), workInCallback),
  "locks-payments": serialized(asScript),
  "locks-try-acquire": serialized(asScript, edit('locks.tryAcquire("report:2026-11")', "work()")),
  "locks-adopt": serialized(asScript, insertWorkBefore("console.log")),
  "sharing-read-write": serialized(asScript, edit('console.log("writing alone")', "work()")),
  "sharing-acquire-all": serialized(asScript, insertWorkBefore("console.log")),
  "sharing-add-line": serialized((app) => app.addLine("42"), workInCallback),
  "examples/recipes/src/fenced-writes/sqlite-deposit.ts": serialized((app) => app.deposit(1), insertWorkBefore("const row"), edit("length: 20", "length: 0")),
  "transactions-transfer": serialized((app) => app.transfer("ada", "bob", 1), insertWorkInto("([funds]) => {"), writesLast),
  "transactions-book-seat": serialized((app) => app.book("1A", "ada"), insertWorkInto("([isTaken]) => {"), writesLast),
  "transactions-credit": serialized((app) => app.credit("ada", "pay-1", 1), insertWorkInto("([state]) => {"), writesLast),
  "examples/recipes/src/attempt-limit/may-try.ts": serialized((app) => app.mayTry("ada"), insertWorkInto("([[now], [count, endsAt]]) => {"), writesLast),
  "update-add-to-cart": serialized((app) => app.addToCart("42", "book"), insertWorkInto("(cart) =>"), writesLast),
  "examples/recipes/src/quota/may-export.ts": serialized((app) => app.mayExport("ada"), insertWorkInto("(used: string | null) => {"), writesLast),
  "examples/recipes/src/checkout/slots.ts": serialized((app) => app.hold("1A", "ada"), insertWorkInto("(current) => {"), writesLast),
  "web-locks": serialized(({ manager }) => manager.request("42", work)),
  "without-the-lock": serialized((app) => app.getPage("42", { get: async () => undefined, set: async () => {} }, work), runsUnlocked, skipFault("the work is slow", "Another caller takes over after 10 seconds. See cache-recipe.test.ts.")),
  "workflow-lock": serialized(runWorkflow),
};

export const excluded: ExcludedSamples = {
  "It only shows what a call answers, and snippets.tools.test.ts runs it.": [
    "fenced-writes-paused",
    "sharing-count-down",
  ],
  "Its streams never end, so recipes.test.ts tests it.": [
    "examples/recipes/src/event-proxy/forward-events.ts",
  ],
  "It needs a Durable Object, and is tested in workerd.": ["fenced-writes-durable-object"],
};

import { work } from "../mock-external-service.ts";
import { EVENT, postShipment, runCandidate, runWorkflow, sendChatMessage } from "../simulated-callers.ts";
import type { ExcludedSamples, Recipes } from "./recipe-spec.ts";
import {
  asScript,
  concurrent,
  edit,
  insertWorkBefore,
  insertWorkInto,
  neverRetries,
  once,
  runsUnlocked,
  serialized,
  singleId,
  skipFault,
  skipsDuplicates,
  workInCallback,
  writesLast,
} from "./recipe-spec.ts";

// biome-ignore format: a line for each recipe
export const recipes: Recipes = {
  "leases": serialized(asScript, insertWorkBefore("for (")),
  "chat-stream-text": serialized(sendChatMessage),
  "debounce": concurrent((app) => app.debounce("index", 1000, work), skipsDuplicates),
  "leader": serialized(runCandidate),
  "limit-concurrency": concurrent((app) => app.callPartner(EVENT.url), { permits: 5 }),
  "locks-pay": once((app, { id }) => app.pay(`new-${id}`), insertWorkBefore("paid.add")),
  "locks-export-data": serialized((app, caller) => app.exportData(caller.request()), workInCallback),
  "locks-payments": serialized(asScript),
  "locks-try-acquire": serialized(asScript, edit('locks.tryAcquire("report:2026-11")', "work()")),
  "locks-adopt": serialized(asScript, insertWorkBefore("console.log")),
  "locks-book-parcel": once(postShipment, neverRetries, writesLast),
  "sharing-read-write": serialized(asScript, edit('console.log("writing alone")', "work()")),
  "sharing-acquire-all": serialized(asScript, insertWorkBefore("console.log")),
  "sharing-add-line": serialized((app) => app.addLine("42"), workInCallback),
  "sql-transactions": serialized((app) => app.deposit(1), insertWorkBefore("const row"), edit("length: 20", "length: 0")),
  "transactions-transfer": serialized((app) => app.transfer("ada", "bob", 1), insertWorkInto("([funds]) => {"), writesLast),
  "transactions-ticket": once(asScript, edit("([assignee])", "async ([assignee])"), insertWorkBefore("return ["), writesLast, singleId),
  "transactions-credit": serialized((app) => app.credit("ada", "pay-1", 1), insertWorkInto("([state]) => {"), writesLast),
  "transactions-may-try": serialized((app) => app.mayTry("ada"), insertWorkInto("([[now], [count, endsAt]]) => {"), writesLast),
  "update-add-to-cart": serialized((app) => app.addToCart("42", "book"), insertWorkInto("(cart) =>"), writesLast),
  "update-may-export": serialized((app) => app.mayExport("ada"), insertWorkInto("(used: string | null) => {"), writesLast),
  "update-free-all": serialized((app) => app.hold("1A", "ada"), insertWorkInto("(current) => {"), writesLast),
  "update-withdraw": serialized((app) => app.withdraw("ada", 1), insertWorkInto("(funds) => {"), writesLast),
  "web-locks": serialized(({ manager }) => manager.request("42", work)),
  "without-the-lock": serialized((app) => app.getPage("42", { get: async () => undefined, set: async () => {} }, work), runsUnlocked, skipFault("the work is slow", "Another caller takes over after 10 seconds. See cache-recipe.test.ts.")),
  "workflow-lock": serialized(runWorkflow),
};

export const excluded: ExcludedSamples = {
  "It only shows what a call answers, and snippets.tools.test.ts runs it.": [
    "fenced-writes-paused",
    "sharing-count-down",
  ],
  "It is for the reader's tests.": ["transactions-credit-test"],
  "It sets something up, and has no work of its own.": ["chat-cloudflare-workers", "locks-track-requests"],
  "It needs the AI SDK's client, so chat-recipe-tools.test.ts tests it.": ["chat-stop-button"],
  "It needs a Durable Object, and is tested in workerd.": ["fenced-writes-durable-object"],
};

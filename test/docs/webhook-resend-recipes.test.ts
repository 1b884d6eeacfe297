import { expect, it, vi } from "vitest";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import type { RecipeExports } from "./fault-injection/load-recipe.ts";
import { compileSample, passTime, useNewNamespace } from "./recipe-helpers.ts";

const [HOUR_MS, DAY_MS] = [3_600_000, 86_400_000];
const startRoute = await compileSample("webhook-is-signed", { "addCredits(event)": "credit()" });
const startScans = await compileSample("webhook-hash-fields");
const startChat = await compileSample("webhook-acknowledge-first");
const startInbox = await compileSample("webhook-create-inbox");
const HELPERS = [
  ["the webhook guide's answerOnce", await compileSample("webhook-answer-once")],
  ["the Lambda page's answerOnce", await compileSample("aws-lambda-answer-once")],
] as const;

type Deliver = (work: () => Promise<Response>) => Promise<unknown>;
const PURCHASE = { type: "purchase", id: "evt_1", customer: "ann", credits: 10 };
const SCAN = { parcel: "1", status: "delivered", scannedAt: "09:00" };

onEveryEngine("the webhook samples", (f) => {
  useNewNamespace(f);

  it.each<[string, Deliver]>([
    ["the route", async (credit) => (await startRoute({ credit })).handleOnce(PURCHASE)],
    ["handleScanOnce", async (work) => (await startScans()).handleScanOnce(SCAN, work)],
    ["replyOnce", async (work) => (await startChat()).replyOnce({ id: "1", thread: "7" }, work)],
    ...HELPERS.map(([name, start]): [string, Deliver] => [
      name,
      async (work) => (await start()).answerOnce("orders", "evt_1", work),
    ]),
  ])("%s skips an event that's resent after 30 days, but not after 32", async (_, deliver) => {
    const work = vi.fn(async () => new Response());
    const runCounts: number[] = [];
    for (const days of [0, 30, 2]) {
      await passTime(days * DAY_MS);
      await deliver(work);
      runCounts.push(work.mock.calls.length);
    }
    expect(runCounts).toEqual([1, 1, 2]);
  });

  it.each(HELPERS)("%s runs each handler once if two receive the same event", async (_, start) => {
    const { answerOnce } = await start();
    const ran: string[] = [];
    const deliver = (name: string) => answerOnce(name, "evt_1", async () => void ran.push(name));
    await Promise.all(["ship", "receipt", "ship", "receipt"].map(deliver));
    expect(ran.sort()).toEqual(["receipt", "ship"]);
  });

  /** Receives an event whose first step succeeds, and whose second fails until `mail.isUp` is set. */
  async function receiveFailingEvent() {
    const rows = new Map<string, { event: object; savedAt: Date }>();
    const table = {
      async insertIfNew(event: { id: string }) {
        if (!rows.has(event.id)) rows.set(event.id, { event, savedAt: new Date() });
      },
      delete: async (id: string) => void rows.delete(id),
      list: async () => [...rows.values()],
    };
    const [once, keep] = [createOnce(), { keepForMs: 31 * DAY_MS }];
    const [mail, done] = [{ isUp: false }, { credits: 0, receipts: 0 }];
    function sendReceipt() {
      if (!mail.isUp) throw new Error("invalid recipient");
      done.receipts++;
    }
    async function credit() {
      await once("credit:evt_1", () => done.credits++, keep);
      await once("receipt:evt_1", sendReceipt, keep);
    }
    const { handleOnce } = await startRoute({ credit });
    const inbox: RecipeExports = (await startInbox()).createInbox(table, handleOnce);
    await inbox.receive(PURCHASE);
    async function retryDaily(days: number) {
      for (let day = 0; day < days; day++) await passTime(DAY_MS).then(inbox.retry);
    }
    return { inbox, mail, retryDaily, state: () => ({ ...done, saved: rows.size }) };
  }

  it("the inbox doesn't repeat a finished step, and reports the event, if a later step fails for 70 days", async () => {
    const { retryDaily, state } = await receiveFailingEvent();
    await retryDaily(70);
    expect(state()).toEqual({ credits: 1, receipts: 0, saved: 1 });
    expect(console.error).toHaveBeenLastCalledWith(expect.stringMatching(/evt_1.*no longer retried/));
  });

  it("the inbox finishes an event if its failing step recovers just within 30 days", async () => {
    const { inbox, mail, state } = await receiveFailingEvent();
    await passTime(30 * DAY_MS - HOUR_MS);
    mail.isUp = true;
    await inbox.retry();
    expect(state()).toEqual({ credits: 1, receipts: 1, saved: 0 });
  });

  it("the inbox runs only the unfinished step if the event is received again after 30 days", async () => {
    const { inbox, mail, retryDaily, state } = await receiveFailingEvent();
    await retryDaily(30);
    mail.isUp = true;
    await inbox.receive(PURCHASE);
    expect(state()).toEqual({ credits: 1, receipts: 1, saved: 0 });
  });
});

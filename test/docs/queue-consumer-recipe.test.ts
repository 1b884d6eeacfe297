import { expect, it, vi } from "vitest";
import { DAY_MS } from "../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "./fault-injection/mock-external-service.ts";
import { compileSample, useNewNamespace } from "./recipe-helpers.ts";

const startConsumer = await compileSample("queue-consumer");

onEveryEngine("the queue consumer sample", (f) => {
  useNewNamespace(f);

  /** Delivers one event to a new process, and returns whether it did the work. */
  async function deliver(queue: string): Promise<boolean> {
    const send = vi.fn(async () => new Response());
    const message = { body: { id: "order-42", url: "https://work.test" }, ack: vi.fn() };
    await (await startConsumer({ fetch: send })).default.queue({ queue, messages: [message] });
    expect(message.ack).toHaveBeenCalledOnce();
    return send.mock.calls.length > 0;
  }

  it("handles an event once per queue if it's sent to two queues", async () => {
    expect([await deliver("mail"), await deliver("invoices")]).toEqual([true, true]);
    expect([await deliver("mail"), await deliver("invoices")]).toEqual([false, false]);
  });

  it("skips a copy that's sent back from the dead letter queue within 14 days", async () => {
    await deliver("mail");
    await sleep(14 * DAY_MS - 1000);
    expect(await deliver("mail")).toBe(false);
    await sleep(2000);
    expect(await deliver("mail")).toBe(true);
  });
});

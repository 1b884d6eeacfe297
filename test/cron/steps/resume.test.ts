import { expect, it, vi } from "vitest";
import { type FaultyFetch, faultyFetch } from "../../../packages/dev/testing/index.ts";
import { restStore } from "../../../packages/sdk/core/index.ts";
import { createCron, type Run, step } from "../../../packages/sdk/cron/index.ts";
import {
  acquireAndBeginScript,
  readListedScript,
} from "../../../packages/sdk/once/commands/scripts.generated.ts";
import { DAY_MS, HOUR_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { restOptions } from "../../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { cronClient, runsScript } from "../client-helpers.ts";
import { deliverSteps, range } from "./resume-helpers.ts";
import { decline, hang, pass } from "./step-helpers.ts";

const isPage = runsScript(readListedScript);

/** The first page only finds names, and one single request is for the occurrence's claim. */
function countReads({ requests }: FaultyFetch): { pages: number; single: number } {
  const count = (isMatch: typeof isPage) => requests.filter(({ commands }) => isMatch(commands, 0)).length;
  return { pages: count(isPage), single: count(runsScript(acquireAndBeginScript)) };
}

onEveryEngine("a resumed job", (f) => {
  const newTask = () => ({ job: f.name(), occurrence: "1" });
  const listKeyOf = ({ job }: { job: string }) => `holdfast:{cron:${job}}:steps:1`;

  /** Returns a client whose scripts are loaded, and a task with these finished steps. */
  async function finish(ids: number[], work?: (id: number) => unknown) {
    const [client, task] = [cronClient(f), newTask()];
    for (let i = 0; i < 2; i++) await deliverSteps(client.cron, task, ids, work);
    client.network.clear();
    return { ...client, task };
  }

  it("replays 310 finished steps in two pages, also in reverse, in parallel, or with force", async () => {
    const ids = range(310);
    const { cron, network, task } = await finish(ids);
    const inParallel = (run: Run) => Promise.all(ids.map((id) => step(run, `charge:${id}`, decline)));
    const deliveries = [
      async () => (await deliverSteps(cron, task, ids, decline)).results,
      async () => (await deliverSteps(cron, task, ids.toReversed(), decline)).results.toReversed(),
      async () => Reflect.get(await cron.run({ ...task, attempts: 100 }, inParallel), "result"),
      async () => (await deliverSteps(cron, { ...task, force: true }, ids, decline)).results,
    ];
    for (const deliver of deliveries) {
      network.clear();
      expect(await deliver()).toEqual(ids);
      expect(countReads(network)).toEqual({ pages: 3, single: 1 });
    }
  });

  it("reads no page in its first attempt", async () => {
    const { cron, network } = cronClient(f);
    await deliverSteps(cron, newTask(), range(3));
    expect(countReads(network).pages).toBe(0);
  });

  it("bills 200 tenants in 15 invocations that the platform ends after 50 requests", async () => {
    const [task, charged] = [{ ...newTask(), ttlMs: 1500, attempts: 100 }, new Set<number>()];
    function invoke(): Promise<unknown> {
      const cutOff = Promise.withResolvers<undefined>();
      let requestCount = 0;
      const spend = () =>
        ++requestCount <= 50 ? undefined : Promise.resolve(cutOff.resolve(undefined)).then(hang);
      const store = restStore({ ...restOptions(f), fetch: (...request) => spend() ?? fetch(...request) });
      const outcome = createCron({ store }).run(task, async (run) => {
        for (const id of range(200)) await step(run, `charge:${id}`, () => spend() ?? charged.add(id).size);
      });
      return Promise.race([cutOff.promise, outcome]);
    }
    let invocationCount = 1;
    for (; !(await invoke()) && invocationCount < 20; invocationCount++) await pass(2000);
    expect(charged.size).toBe(200);
    expect(invocationCount).toBeLessThanOrEqual(15);
  });

  it("runs a listed step that failed, and replays each kind of result as it was stored", async () => {
    const [{ cron }, task] = [cronClient(f), newTask()];
    const values = [undefined, null, new Date(0), new Map([[1n, "語"]])];
    await expect(
      deliverSteps(cron, task, range(5), (id) => (id < 4 ? values[id] : decline())),
    ).rejects.toThrow("declined");
    expect(await deliverSteps(cron, task, range(5))).toEqual({ ran: [4], results: [...values, 4] });
  });

  it("returns a placeholder for a result that couldn't be stored", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    const { cron, task } = await finish([0], () => "x".repeat(1_000_001)).finally(() => warn.mockRestore());
    const { results } = await deliverSteps(cron, task, [0]);
    expect(() => (results[0] as string).length).toThrow('the step "charge:0"');
  });

  it("reads any amount of results in order, even if each exceeds a page", async () => {
    const { cron, network, task } = await finish(range(6), () => "é".repeat(900_000));
    expect((await deliverSteps(cron, task, range(6))).ran).toEqual([]);
    expect(countReads(network)).toEqual({ pages: 7, single: 1 });
  });

  it("sends no list to a store that says it's a cluster", async () => {
    const [network, task] = [faultyFetch(), newTask()];
    const cron = createCron({
      store: { ...restStore({ ...restOptions(f), fetch: network.fetch }), slotOf: () => 0 },
    });
    for (const ran of [[0], []]) expect((await deliverSteps(cron, task, [0])).ran).toEqual(ran);
    expect(network.requests.filter(({ body }) => body?.includes(listKeyOf(task)))).toEqual([]);
  });

  it("repeats no step if its list is lost, and lists the steps again as it replays them", async () => {
    const { cron, network, task } = await finish(range(20));
    await f.gateway.command("DEL", listKeyOf(task));
    expect((await deliverSteps(cron, task, range(20))).ran).toEqual([]);
    network.clear();
    expect((await deliverSteps(cron, task, range(20))).ran).toEqual([]);
    expect(countReads(network)).toEqual({ pages: 2, single: 1 });
  });

  it("repeats no step, and waits only ten seconds, if its pages get no response", async () => {
    const { cron, network, task } = await finish(range(5));
    network.fail({ action: "delay-reply", delayMs: 60_000, times: Number.POSITIVE_INFINITY, when: isPage });
    const startedAt = Date.now();
    expect(await deliverSteps(cron, task, range(5))).toEqual({ ran: [], results: range(5) });
    expect(Date.now() - startedAt).toBeLessThan(11_000);
  });

  it("reads a page whose reply takes four seconds", async () => {
    const { cron, network, task } = await finish(range(5));
    network.fail({ action: "delay-reply", delayMs: 4000, times: Number.POSITIVE_INFINITY, when: isPage });
    await deliverSteps(cron, task, range(5));
    expect(countReads(network)).toEqual({ pages: 2, single: 1 });
  });

  it("doesn't replay a listed step's result if it belongs to another job", async () => {
    const [{ cron }, job] = [cronClient(f), f.name()];
    await deliverSteps(cron, { job, occurrence: "eu:42" }, [1]);
    await f.gateway.command("HSET", `holdfast:{once:${job}:eu:42:charge:1}:task`, "print", "other");
    await expect(deliverSteps(cron, { job, occurrence: "eu:42" }, [1])).rejects.toMatchObject({
      code: "kind-mismatch",
    });
  });

  it("repeats a step that was forgotten before the attempt, or by the job after its page was read", async () => {
    const { cron, once, task } = await finish(range(4));
    const forget = (id: number) => once.forget(`${task.job}:1:charge:${id}`);
    await forget(1);
    expect((await deliverSteps(cron, task, range(4), (id) => id === 1 && forget(3))).ran).toEqual([1, 3]);
  });

  it("repeats a step that the job forgot through another copy of the package", async () => {
    const { cron, task } = await finish(range(2));
    await cronClient(f).once.forget(`${task.job}:1:charge:0`);
    vi.resetModules();
    const otherCopy = await import("../../../packages/sdk/once/index.ts");
    // That copy loaded in virtual time, so later files in this process mustn't get its modules.
    vi.resetModules();
    const once = otherCopy.createOnce({ store: restStore(restOptions(f)) });
    expect(
      (await deliverSteps(cron, task, range(2), () => once.forget(`${task.job}:1:charge:1`))).ran,
    ).toEqual([0, 1]);
  });

  it("rejects with its signal's reason without waiting for a page", async () => {
    const { cron, network, task } = await finish(range(3));
    network.fail({ action: "delay-reply", delayMs: 60_000, times: Number.POSITIVE_INFINITY, when: isPage });
    const startedAt = Date.now();
    const delivery = deliverSteps(cron, { ...task, signal: AbortSignal.timeout(200) }, range(3));
    await expect(delivery).rejects.toMatchObject({ name: "TimeoutError" });
    expect(Date.now() - startedAt).toBeLessThan(1000);
  });

  it("replays no more steps once its signal has aborted", async () => {
    const [{ cron, task }, controller, afterAbort] = [await finish(range(2)), new AbortController(), vi.fn()];
    const outcome = cron.run({ ...task, attempts: 100, signal: controller.signal }, async (run) => {
      await step(run, "charge:0", decline);
      controller.abort(new Error("enough"));
      await step(run, "charge:1", decline).then(afterAbort);
    });
    await expect(outcome).rejects.toThrow("enough");
    expect(afterAbort).not.toHaveBeenCalled();
  });

  it("reads at most a megabyte of results per page, and stops when the unused ones fill its memory", async () => {
    const { cron, network, task } = await finish(range(9), () => "x".repeat(600_000));
    const { ran } = await deliverSteps(cron, task, [8]);
    // The names, and then seven results, which are just over the limit.
    expect(countReads(network)).toEqual({ pages: 8, single: 2 });
    expect(ran).toEqual([]);
  });

  it.each([
    { stepKeepForMs: 366 * DAY_MS, lockAtMostForMs: HOUR_MS, hours: 8 * 24 },
    { stepKeepForMs: 2 * HOUR_MS, lockAtMostForMs: HOUR_MS, hours: 2 },
    { stepKeepForMs: 1000, lockAtMostForMs: 5 * HOUR_MS, hours: 5 },
  ])(
    "keeps its list for $hours hours if steps last $stepKeepForMs ms and attempts $lockAtMostForMs ms",
    async ({ stepKeepForMs, lockAtMostForMs, hours }) => {
      const task = { ...newTask(), lockAtMostForMs };
      await cronClient(f).cron.run(task, (run) => step(run, "charge", () => 1, { keepForMs: stepKeepForMs }));
      expect(Math.floor(Number(await f.gateway.command("PTTL", listKeyOf(task))) / HOUR_MS)).toBe(hours);
    },
  );
});

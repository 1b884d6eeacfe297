import { describe, expect, it, vi } from "vitest";
import type { Script } from "../../../../packages/sdk/core/index.ts";
import {
  acquireAndBeginJobScript,
  finishAndReleaseJobScript,
  withdrawJobStartScript,
} from "../../../../packages/sdk/cron/commands/scripts.generated.ts";
import type { Run } from "../../../../packages/sdk/cron/index.ts";
import { cronClient, isBeginRequest, runsScript, startRun, throwing } from "../../../cron/client-helpers.ts";
import { onRealEngine } from "../../../support/fixture.ts";

const occurrence = "first";
const describeRun = ({ attempt, interrupted }: Run) => ({ attempt, interrupted });
const ATTEMPTS = [
  ["the first attempt", 1],
  ["an attempt after a failure", 2],
] as const;

onRealEngine("a combined lock and cron job script interrupted at any command", (f) => {
  async function warmClient(waitUntil = (_: Promise<unknown>) => {}) {
    const client = cronClient(f, { waitUntil });
    await client.cron.run({ job: f.name(), occurrence }, () => {});
    return client;
  }

  /** Runs the scenario with a new job at each stop point, until the script completes. */
  async function atEachPoint(script: Script, scene: (job: string, stop: () => void) => Promise<void>) {
    for (let afterCalls = 0; ; afterCalls++) {
      const job = f.name();
      const when = ({ commands }: { commands: readonly (readonly string[])[] }) =>
        runsScript(script)(commands, 0) && commands.flat().includes(`holdfast:{cron:${job}}:job`);
      await scene(job, () => void f.gateway.faults.inject({ action: "stop-script", afterCalls, when }));
      await expectLifetimes(job);
      if (!f.gateway.faults.lastScript?.stopped) return expect(afterCalls).toBeGreaterThanOrEqual(5);
    }
  }

  async function expectLifetimes(job: string): Promise<void> {
    for (const stored of (await f.gateway.command("KEYS", `holdfast:{cron:${job}}*`)) as string[])
      expect(await f.gateway.command("PTTL", stored), stored).not.toBe(-1);
  }

  /** Starts a delivery whose client dies right after sending the script. Returns how many times its function ran. */
  async function deliverAndDie(job: string, script: Script, stop: () => void): Promise<number> {
    const { cron, network } = await warmClient();
    const before = f.gateway.faults.lastScript;
    let isDead = false;
    const diesAfterScript = (commands: readonly (readonly string[])[]) => {
      const wasDead = isDead;
      isDead ||= runsScript(script)(commands, 0);
      return wasDead;
    };
    network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY, when: diesAfterScript });
    network.fail({ action: "drop-reply", when: runsScript(script) });
    stop();
    const fn = vi.fn(() => "first");
    cron.run({ job, occurrence, graceMs: 0 }, fn).catch(() => {});
    await vi.waitFor(() => expect(f.gateway.faults.lastScript).not.toBe(before), 10_000);
    await expectLifetimes(job);
    return fn.mock.calls.length;
  }

  describe.each([acquireAndBeginJobScript, finishAndReleaseJobScript])("$name", (script) => {
    it.each(ATTEMPTS)("retrying the script completes %s", async (_, attempt) => {
      const { cron } = await warmClient();
      await atEachPoint(script, async (job, stop) => {
        if (attempt === 2) await cron.run({ job, occurrence }, throwing("declined")).catch(() => {});
        stop();
        const result = { attempt, interrupted: false };
        expect(await cron.run({ job, occurrence }, describeRun)).toMatchObject({
          outcome: "ran",
          result,
          recorded: true,
        });
        const states = (await cron.history(job)).map(({ state }) => state);
        expect(states).toEqual(["succeeded", "failed"].slice(0, attempt));
        expect(await f.client().locks.inspect(`cron:${job}`)).toMatchObject({ held: false });
      });
    });

    it("if the client dies, the next delivery gets the stored result or runs, with interrupted set on a rerun", () =>
      atEachPoint(script, async (job, stop) => {
        const runs = await deliverAndDie(job, script, stop);
        const [{ cron }, { locks }] = [cronClient(f), f.client()];
        // The lock isn't released until the outcome is recorded.
        const { held } = await locks.inspect(`cron:${job}`);
        if (runs > 0 && !held) expect(await cron.look(job, occurrence)).toMatchObject({ state: "succeeded" });
        await locks.forceRelease(`cron:${job}`);
        const next = await cron.run<unknown>({ job, occurrence }, describeRun);
        if (next.outcome !== "ran") expect(next).toMatchObject({ why: "succeeded", result: "first" });
        else if (runs > 0) expect(next.result).toEqual({ attempt: 2, interrupted: true });
        const states = (await cron.history(job)).map(({ state }) => state);
        expect(states.filter((state) => state === "succeeded" || state === "running")).toEqual(["succeeded"]);
      }));
  });

  it("retrying the script lists a duplicate of a running attempt once", async () => {
    const { cron } = await warmClient();
    await atEachPoint(acquireAndBeginJobScript, async (job, stop) => {
      const run = await startRun(cron, { job, occurrence });
      stop();
      expect(await cron.run({ job, occurrence }, describeRun)).toMatchObject({ why: "running" });
      expect((await cron.history(job)).map(({ state }) => state).sort()).toEqual(["running", "skipped"]);
      run.end();
      await run.outcome;
    });
  });

  it.each(ATTEMPTS)(
    "retrying the withdraw-job-start script cancels %s and frees its lock",
    async (_, attempt) => {
      const work: Promise<unknown>[] = [];
      const { cron, network } = await warmClient((one) => void work.push(one));
      /** Starts an attempt and aborts before the response arrives. */
      async function loseStart(job: string) {
        const giveUp = new AbortController();
        network.fail({ action: "delay-reply", delayMs: 5000, when: isBeginRequest });
        const run = cron.run({ job, occurrence, signal: giveUp.signal }, () => expect.unreachable());
        await vi.waitFor(
          async () => expect(await cron.look(job, occurrence)).toMatchObject({ state: "running" }),
          5000,
        );
        giveUp.abort(new Error("no more time"));
        await expect(run).rejects.toThrow("no more time");
        await Promise.all(work);
      }
      await loseStart(f.name());
      await atEachPoint(withdrawJobStartScript, async (job, stop) => {
        if (attempt === 2) await cron.run({ job, occurrence }, throwing("declined")).catch(() => {});
        stop();
        await loseStart(job);
        expect(await f.client().locks.inspect(`cron:${job}`)).toMatchObject({ held: false });
        const result = { attempt, interrupted: false };
        expect(await cron.run({ job, occurrence }, describeRun)).toMatchObject({ result });
        expect(await cron.history(job)).toHaveLength(attempt);
      });
    },
  );
});

import { describe, expect, it, vi } from "vitest";
import type { Script } from "../../../../packages/sdk/core/index.ts";
import type { OnceRun } from "../../../../packages/sdk/cron/index.ts";
import {
  acquireAndBeginScript,
  finishAndReleaseScript,
  forgetScript,
  withdrawStartScript,
} from "../../../../packages/sdk/once/commands/scripts.generated.ts";
import { cronClient, runsScript, throwing } from "../../../cron/client-helpers.ts";
import { onRealEngine } from "../../../support/fixture.ts";

const describeRun = ({ attempt, interrupted }: OnceRun) => ({ attempt, interrupted });

onRealEngine("a once script interrupted at any command", (f) => {
  async function warmClient() {
    const client = cronClient(f);
    await client.once(f.name(), () => {});
    return client;
  }

  /** Runs the scenario with a new key at each stop point, until the script completes. */
  async function atEachPoint(
    script: Script,
    scene: (key: string, stop: () => void) => Promise<void>,
    minPoints = 5,
  ) {
    for (let afterCalls = 0; ; afterCalls++) {
      const key = f.name();
      const when = ({ commands }: { commands: readonly (readonly string[])[] }) =>
        runsScript(script)(commands, 0) && commands.flat().includes(`holdfast:{once:${key}}:task`);
      await scene(key, () => void f.gateway.faults.inject({ action: "stop-script", afterCalls, when }));
      await expectLifetimes(key);
      if (!f.gateway.faults.lastScript?.stopped) return expect(afterCalls).toBeGreaterThanOrEqual(minPoints);
    }
  }

  async function expectLifetimes(key: string): Promise<void> {
    for (const stored of (await f.gateway.command("KEYS", `holdfast:{once:${key}}*`)) as string[])
      expect(await f.gateway.command("PTTL", stored), stored).not.toBe(-1);
  }

  /** Starts a call whose client dies right after sending the script. Returns how many times its function ran. */
  async function callAndDie(key: string, script: Script, stop: () => void): Promise<number> {
    const { once, network } = await warmClient();
    const before = f.gateway.faults.lastScript;
    let isDead = false;
    const diesAfterScript = (commands: readonly (readonly string[])[]) => {
      const wasDead = isDead;
      isDead ||= runsScript(script)(commands, 0);
      return wasDead;
    };
    network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY, when: diesAfterScript });
    stop();
    const fn = vi.fn(() => "first");
    once(key, fn, { ttlMs: 1000, graceMs: 0 }).catch(() => {});
    await vi.waitFor(() => expect(f.gateway.faults.lastScript).not.toBe(before), 10_000);
    await expectLifetimes(key);
    return fn.mock.calls.length;
  }

  describe.each([
    ["acquire-and-begin", acquireAndBeginScript],
    ["finish-and-release", finishAndReleaseScript],
  ])("%s", (_, script) => {
    it.each([
      ["the first attempt", 1],
      ["an attempt after a failure", 2],
    ])("retrying the script completes %s", (__, attempt) =>
      atEachPoint(script, async (key, stop) => {
        const { once } = await warmClient();
        if (attempt === 2) await once(key, throwing("declined")).catch(() => {});
        stop();
        const result = { attempt, interrupted: false };
        expect(await once(key, describeRun)).toMatchObject({ outcome: "ran", result, recorded: true });
        expect(await once(key, describeRun)).toEqual({ outcome: "remembered", result });
        expect(await f.client().locks.inspect(`once:${key}`)).toMatchObject({ held: false });
      }),
    );

    it("if the client dies, the next call gets the stored result or runs, with interrupted set on a rerun", () =>
      atEachPoint(script, async (key, stop) => {
        const runs = await callAndDie(key, script, stop);
        const { outcome, result } = await cronClient(f).once<unknown>(key, describeRun);
        if (outcome === "remembered") expect(result).toBe("first");
        else if (runs > 0) expect(result).toEqual({ attempt: 2, interrupted: true });
        expect(await cronClient(f).once(key, () => "third")).toEqual({ outcome: "remembered", result });
      }));
  });

  describe("forget", () => {
    /** Runs the scenario at each stop point, on a key with a stored result. */
    function withResult(scene: (key: string, stop: () => void) => Promise<void>) {
      const play = async (key: string, stop: () => void) => {
        const { once } = await warmClient();
        await once.forget(f.name());
        await once(key, () => new Date(0), { fingerprint: "a" });
        await scene(key, stop);
      };
      return atEachPoint(forgetScript, play, 3);
    }

    it("deletes the stored result when the script is retried", () =>
      withResult(async (key, stop) => {
        const { once } = cronClient(f);
        stop();
        expect(await once.forget(key)).toBe(true);
        const { result } = await once(key, describeRun, { fingerprint: "b" });
        expect(result).toEqual({ attempt: 1, interrupted: false });
      }));

    it("leaves the stored result either intact or fully deleted if no retry succeeds", async () => {
      const results: unknown[] = [];
      await withResult(async (key, stop) => {
        const { once, network } = cronClient(f);
        network.fail({ action: "status", times: Number.POSITIVE_INFINITY, when: (_, index) => index > 0 });
        stop();
        await once.forget(key).catch(() => {});
        results.push((await cronClient(f).once<unknown>(key, describeRun)).result);
      });
      const gone = { attempt: 1, interrupted: false };
      for (const result of results) expect([new Date(0), gone]).toContainEqual(result);
      expect([results[0], results.at(-1)]).toEqual([new Date(0), gone]);
    });
  });

  it.each([
    ["the first attempt", 1],
    ["an attempt after a failure", 2],
  ])("retrying the withdraw-start script cancels %s and frees its lock", (_, attempt) => {
    const scene = async (key: string, stop: () => void) => {
      const work: Promise<unknown>[] = [];
      const { once, network } = cronClient(f, { waitUntil: (one) => void work.push(one) });
      /** Starts an attempt and drops all responses. */
      async function loseStart(of: string) {
        network.fail({ action: "status", afterExecuting: true, times: 4 });
        await expect(once(of, () => expect.unreachable(), { waitMs: 0 })).rejects.toMatchObject({
          code: "unavailable",
        });
        await Promise.all(work);
      }
      await once(f.name(), () => "loads the scripts");
      await loseStart(f.name());
      if (attempt === 2) await once(key, throwing("declined")).catch(() => {});
      stop();
      await loseStart(key);
      expect(await f.client().locks.inspect(`once:${key}`)).toMatchObject({ held: false });
      expect((await once(key, describeRun)).result).toEqual({ attempt, interrupted: false });
    };
    return atEachPoint(withdrawStartScript, scene);
  });

  it("the withdraw-start script never frees the lock before the attempt is withdrawn, even if it isn't retried", async () => {
    const states = new Set<string>();
    await atEachPoint(withdrawStartScript, async (key, stop) => {
      const { once, network } = await warmClient();
      const before = f.gateway.faults.lastScript;
      const hasScriptRun = () => f.gateway.faults.lastScript !== before;
      const always = Number.POSITIVE_INFINITY;
      network.fail({
        action: "status",
        afterExecuting: true,
        times: always,
        when: runsScript(acquireAndBeginScript),
      });
      network.fail({ action: "drop-request", times: always, when: hasScriptRun });
      stop();
      await once(key, () => expect.unreachable(), { waitMs: 0 }).catch(() => {});
      await vi.waitUntil(hasScriptRun, 10_000);
      const { held } = await f.client().locks.inspect(`once:${key}`);
      states.add(`${await f.gateway.command("HGET", `holdfast:{once:${key}}:task`, "state")}, held: ${held}`);
    });
    expect([...states]).toEqual(["running, held: true", "idle, held: true", "idle, held: false"]);
  });
});

import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { startVirtualGateway } from "../support/virtual-time/socketless-gateway.ts";
import { loadSample, QUIET, useEmptyDatabase } from "./recipe-helpers.ts";

const quorumModule = await loadSample("quorum-create-locks");
const quorumSetup = await loadSample("quorum-found-quorum");
const upstashLock = await loadSample("migrating-upstash-lock", { 'console.log("working")': "await work()" });
const invoice = await loadSample("sharing-add-line", { 'console.log("added a line")': "work()" });
const partner = await loadSample("limit-concurrency");
const partnerWithTen = await loadSample("limit-concurrency", { "permits: 5": "permits: 10" });

onEveryEngine("exclusion in the locks guides", (f) => {
  useEmptyDatabase(f);

  it("a quorum doesn't grant a held lock to a process that starts after two nodes have lost their data", async () => {
    const gateways = [];
    for (const city of ["PARIS", "OREGON", "TOKYO"]) {
      const gateway = await startVirtualGateway(TOKEN);
      onTestFinished(() => gateway.close());
      vi.stubEnv(`${city}_URL`, gateway.url);
      vi.stubEnv(`${city}_TOKEN`, TOKEN);
      gateways.push(gateway);
    }
    vi.stubEnv("HOLDFAST_NAMESPACE", "shop");
    await quorumSetup({ modules: { "./quorum.js": await quorumModule(QUIET) }, globals: {} });
    const holder = await (await quorumModule(QUIET)).locks.acquire("invoice:7");
    await sleep(100);
    for (const gateway of gateways.slice(1)) await gateway.command("FLUSHALL");

    const { locks } = await quorumModule(QUIET);
    expect(await locks.tryAcquire("invoice:7").catch(() => null)).toBeNull();
    expect(holder.remainingMs()).toBeGreaterThan(0);
    await sleep(61_000);
    expect(await locks.request("invoice:7", () => "granted")).toBe("granted");
  });

  it("the migrated @upstash/lock sample excludes callers in its own namespace only", async () => {
    vi.stubEnv("HOLDFAST_NAMESPACE", "staging");
    const isHeld: boolean[] = [];
    async function work() {
      for (const locks of [createLocks(), createLocks({ namespace: "holdfast" })])
        isHeld.push((await locks.inspect("invoice:42")).held);
    }
    await upstashLock({ modules: {}, globals: { work } });
    expect(isHeld).toEqual([true, false]);
  });

  it("nested calls keep every update if they're awaited in turn, but not if they run in parallel", async () => {
    let lines = 0;
    async function work() {
      const seen = lines;
      await sleep(20);
      lines = seen + 1;
    }
    const { locks, addLine } = await invoice({ modules: {}, globals: { work } });
    await locks.request("invoice:42", async (lease: unknown) => {
      lines = 0;
      for (let i = 0; i < 5; i++) await addLine("42", lease);
      expect(lines).toBe(5);
      await Promise.all(Array.from({ length: 5 }, () => addLine("42", lease)));
      expect(lines).toBe(6);
    });
  });

  describe("a semaphore that was resized to 3 permits", () => {
    it.each([
      [3, "only raises permits to 10", false],
      [10, "also calls resize(10)", true],
    ])("grants %i under steady traffic if a deployment %s", async (expected, _, resizes) => {
      await (await partner(QUIET)).slots.resize(3);
      const { slots } = await partnerWithTen(QUIET);
      if (resizes) await slots.resize(10);
      for (let i = 0; i < 20; i++) await slots.request(() => sleep(30_000));
      let granted = 0;
      while (await slots.tryAcquire()) granted++;
      expect(granted).toBe(expected);
    });
  });
});

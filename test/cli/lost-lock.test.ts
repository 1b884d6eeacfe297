import { describe, expect, it } from "vitest";
import type { FaultRequest } from "../../packages/dev/gateway/index.ts";
import { onRealEngine } from "../support/fixture.ts";
import { setupCli } from "./cli.ts";

const LOST = 75;

onRealEngine("holdfast lock when the lock is lost", (fixture) => {
  const cli = setupCli(() => fixture.gateway);

  describe("when the server stops responding to renewals", () => {
    it.each([
      ["sent SIGTERM before the lease expires", `trap 'date +told%s%3N; exit 0' TERM`, /told(\d+)/],
      ["killed before the lease expires if it ignores SIGTERM", `trap '' TERM`, /(?:beat(\d+)\n)+$/],
    ])("P5 the command is %s", async (_what, trap, sign) => {
      const name = fixture.name();
      const work = `${trap}; echo ready; while :; do date +beat%s%3N; sleep 0.05; done`;
      const held = cli.start(["lock", name, "--ttl", "2003ms", "--", "sh", "-c", work]);
      await held.waitForOutput("ready");
      // Block all renewals, so a waiter gets the lock when the lease expires.
      const renews = ({ commands }: FaultRequest) => commands.flat().some((word) => /\b2003\b/.test(word));
      fixture.gateway.faults.inject({ action: "hang", times: Number.POSITIVE_INFINITY, when: renews });
      const next = await fixture.client().locks.acquire(name);
      const { code, out, err } = await held.ended;
      expect(Number(sign.exec(out)?.[1])).toBeLessThan(next.fence / 1000);
      expect(code).toBe(LOST);
      expect(err).toContain("the lock couldn't be renewed in time; stopping the command.");
      expect(err).toContain("the lock couldn't be renewed in time; the command exited with code");
      await next.release();
    });
  });

  it("sends one SIGTERM to the command and each child process, then kills them if they keep running", async () => {
    const name = fixture.name();
    const stubborn = `trap 'echo told $0' TERM; echo ready; while :; do sleep 0.05; done`;
    const work = `sh -c "$1" child & setsid sh -c "$1" session & eval "$1"`;
    const command = ["sh", "-c", work, "parent", stubborn];
    const held = cli.start(["lock", name, "--ttl", "6s", "--grace", "2s", "--", ...command]);
    await held.waitForOutput(/(ready\n){3}/);
    await fixture.client().locks.forceRelease(name);
    const { code, out, err } = await held.ended;
    expect(code).toBe(LOST);
    expect(err).toContain("the lock was lost; stopping the command.");
    expect(out.match(/told .*/g)?.sort()).toEqual(["told child", "told parent", "told session"]);
  });

  it.each([
    ["2s", "2s"],
    ["7s", "6s"],
  ])(
    "stops the command, names the flag, and exits with code 75 after --max-hold %s with --ttl %s",
    async (limit, ttl) => {
      const command = ["--ttl", ttl, "--max-hold", limit, "--", "sleep", "30"];
      const { code, err } = await cli.run(["lock", fixture.name(), ...command]);
      expect(code).toBe(LOST);
      expect(err).toContain("the --max-hold time limit is almost up; stopping the command.");
      expect(err).not.toMatch(/lost|renewed/);
    },
  );

  it("lowers the default --ttl to fit --max-hold, but rejects an explicit --ttl that is longer", async () => {
    const run = (...flags: string[]) => cli.run(["lock", fixture.name(), ...flags, "--", "sleep", "10"]);
    expect((await run("--max-hold", "2s")).code).toBe(LOST);
    expect((await run("--max-hold", "2s", "--ttl", "30s")).err).toContain("--max-hold must be");
  });

  it("exits with code 75 if only the release reveals that the lock was lost", async () => {
    const name = fixture.name();
    const held = cli.start(["lock", name, "--ttl", "10m", "--", "sh", "-c", "echo ready; cat"]);
    await held.waitForOutput("ready");
    await fixture.client().locks.forceRelease(name);
    held.child.stdin?.end();
    const { code, err } = await held.ended;
    expect(code).toBe(LOST);
    expect(err).toContain("the lock was lost; the command exited with code 0.");
  });

  it("keeps the command's exit code if the release gets no response, and prints when the lock will expire", async () => {
    const name = fixture.name();
    const held = cli.start(["lock", name, "--ttl", "5s", "--", "sh", "-c", "echo ready; cat; exit 4"]);
    await held.waitForOutput("ready");
    fixture.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    held.child.stdin?.end();
    const { code, err } = await held.ended;
    expect(code).toBe(4);
    expect(err).toMatch(/^holdfast: the lock could not be released; it will expire within \S+\.\n$/);
  });
});

import { expect, it } from "vitest";
import { cronClient } from "../../../cron/client-helpers.ts";
import { deliverSteps, range } from "../../../cron/steps/resume-helpers.ts";
import { onRealEngine } from "../../../support/fixture.ts";

onRealEngine("a script that uses an occurrence's list of steps, interrupted at any command", (f) => {
  it.each([
    ["creates the list", "keep"],
    ["lists a step", "add"],
    ["reads a page", ":charge:2}:task", ":charge:0}:task"],
  ])("repeats no step and leaves no key without a TTL if it %s", async (_, ...markers) => {
    const { cron } = cronClient(f);
    const when = ({ commands }: { commands: readonly (readonly string[])[] }) =>
      markers.every((marker) => commands.flat().some((word) => word.endsWith(marker)));
    const warmUp = { job: f.name(), occurrence: "1" };
    for (let i = 0; i < 2; i++) await deliverSteps(cron, warmUp, range(3));
    for (let afterCalls = 0; ; afterCalls++) {
      const task = { job: f.name(), occurrence: "1" };
      f.gateway.faults.inject({ action: "stop-script", afterCalls, when });
      expect(await deliverSteps(cron, task, range(3))).toEqual({ ran: range(3), results: range(3) });
      expect(await deliverSteps(cron, task, range(3))).toEqual({ ran: [], results: range(3) });
      for (const key of (await f.gateway.command("KEYS", `*:${task.job}[:}]*`)) as string[])
        expect(await f.gateway.command("PTTL", key), key).not.toBe(-1);
      if (!f.gateway.faults.lastScript?.stopped) return expect(afterCalls).toBeGreaterThan(3);
    }
  });
});

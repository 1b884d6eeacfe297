import { expect, it, vi } from "vitest";
import { PendingWaits } from "./pending-waits.ts";

it("never delays a steady stream of scripts by more than a tenth of a healthy round trip", () => {
  const roundTripMs = 100;
  let now = 0;
  using _now = vi.spyOn(performance, "now").mockImplementation(() => now);
  const pendingWaits = new PendingWaits(() => true);
  const endBySendTime = new Map<number, (wasAcknowledged: boolean) => void>();
  for (; now < 20 * roundTripMs; now++) {
    endBySendTime.get(now - roundTripMs)?.(true);
    if (pendingWaits.msUntilRoom() === 0) endBySendTime.set(now, pendingWaits.add([1000]));
  }
  const steadySendTimes = [...endBySendTime.keys()].filter((time) => time > 10 * roundTripMs);
  const gapsMs = steadySendTimes.slice(1).map((time, i) => time - (steadySendTimes[i] ?? 0));
  expect(gapsMs.length).toBeGreaterThan(90);
  expect(Math.max(...gapsMs)).toBeLessThanOrEqual(roundTripMs / 10);
});

import { expect, it, vi } from "vitest";
import type { OnceRun } from "../../packages/sdk/cron/index.ts";
import { cronClient } from "../cron/client-helpers.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";

onEveryEngine("once() when the running call is aborted", (f) => {
  it.each([
    ["combined lock and record requests", () => ({})],
    ["separate lock and record requests", () => ({ locks: f.client().locks })],
  ])("runs a waiting call's own function, even with shareFailure (%s)", async (_, optionsOf) => {
    const key = f.name();
    const began = gate();
    const runUntilCancelled = ({ signal }: OnceRun) => {
      began.open();
      return new Promise((__, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
    };
    const controller = new AbortController();
    const options = { shareFailure: true, signal: controller.signal };
    const cancelled = cronClient(f, optionsOf()).once(key, runUntilCancelled, options).catch(String);
    await began.opened;

    const { once, network } = cronClient(f, optionsOf());
    const waiting = once(key, () => "own result", { shareFailure: true }).catch(String);
    // The call subscribes once it finds the other call running.
    const isListening = () => network.requests.some(({ url }) => url.includes("/subscribe/"));
    await vi.waitFor(() => expect(isListening()).toBe(true), 10_000);
    controller.abort("the visitor has left");

    expect(await cancelled).toBe("the visitor has left");
    expect(await waiting).toMatchObject({ outcome: "ran", result: "own result" });
  });
});

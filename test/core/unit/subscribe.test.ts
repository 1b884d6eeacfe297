import { expect, it, vi } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { systemClock } from "../../../packages/sdk/core/clock.ts";
import { createSubscribe } from "../../../packages/sdk/core/store/subscribe.ts";

it("a subscription rejects and closes its connection if its signal aborts while it's opening", async () => {
  const ended = vi.fn();
  const subscribe = createSubscribe(systemClock, 5000, (_channel, _events, signal) => {
    return new Promise((resolve) => signal.addEventListener("abort", () => resolve(ended())));
  });
  const stop = new AbortController();
  const opening = subscribe("channel", () => {}, stop.signal);
  stop.abort();
  await expect(opening).rejects.toMatchObject({ code: "unavailable" });
  expect(ended).toHaveBeenCalledOnce();
});

it("a subscription rejects and closes if the server doesn't confirm it within timeoutMs", async () => {
  const clock = manualClock();
  let opened: AbortSignal | undefined;
  const subscribe = createSubscribe(clock, 5000, (_channel, _events, signal) => {
    opened = signal;
    return new Promise(() => {});
  });
  const opening = subscribe("channel", () => {}, new AbortController().signal);
  const failed = expect(opening).rejects.toMatchObject({ code: "unavailable" });
  await clock.advance(4999);
  expect(opened?.aborted).toBe(false);
  await clock.advance(1);
  await failed;
  expect(opened?.aborted).toBe(true);
  expect(clock.pendingTimers).toBe(0);
});

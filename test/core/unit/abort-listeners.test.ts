import { expect, it, vi } from "vitest";
import { watchListeners } from "../../../packages/dev/testing/index.ts";
import { onAbort } from "../../../packages/sdk/core/abort-signals.ts";

it("onAbort removes its shared listener with the last callback and adds one for the next callback", () => {
  const { signal } = new AbortController();
  const listeners = watchListeners(signal);
  const stops = [1, 2].map(() => onAbort(signal, () => {}));
  stops[0]?.();
  expect(listeners.size).toBe(1);
  stops[1]?.();
  expect(listeners.size).toBe(0);
  const again = onAbort(signal, () => {});
  for (const stop of stops) stop();
  expect(listeners.size).toBe(1);
  again();
  expect(listeners.size).toBe(0);
});

it("onAbort doesn't call a callback that an earlier callback unregistered", () => {
  const controller = new AbortController();
  const second = vi.fn();
  onAbort(controller.signal, () => stop());
  const stop = onAbort(controller.signal, second);
  controller.abort();
  expect(second).not.toHaveBeenCalled();
});

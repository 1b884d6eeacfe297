import { expect, vi } from "vitest";
import type { Store } from "../../../../packages/sdk/core/index.ts";
import { durableObjectStore } from "../../../../packages/sdk/stores/durable-object/index.ts";
import type { InWorkerMethods } from "./in-worker-lock-operations.ts";
import type { WatchedObject, WatchMethod } from "./instrumented-object.ts";
import { callObject, type ForwardingOptions, forwardingBinding } from "./node-to-workerd-binding.ts";
import type { Runtime } from "./workerd-process.ts";

/** Start time for frozen clocks, far enough ahead that alarms never fire automatically. */
export const START_MS = Date.UTC(2100, 0, 1);

/** A generous timeout that catches hangs without failing slow tests. */
export const WAIT_OPTIONS = { timeout: 50_000, interval: 10 };

/** Creates a `durableObjectStore` in Node, backed by the objects in workerd. */
export function objectStore(runtime: Runtime, forwarding?: ForwardingOptions): Store {
  return durableObjectStore(forwardingBinding(runtime, forwarding));
}

/** Calls an `in-worker-lock-operations.ts` method in a separate request. */
export function callInWorker<Method extends keyof InWorkerMethods>(
  runtime: Runtime,
  method: Method,
  ...args: Parameters<InWorkerMethods[Method]>
) {
  return callObject<Awaited<ReturnType<InWorkerMethods[Method]>>>(runtime, { method, args });
}

/** Exposes the named object's `WatchedObject` methods. */
export function objectControls(
  runtime: Runtime,
  object: string,
  { now, evicts }: Pick<ForwardingOptions, "now" | "evicts"> = {},
) {
  const call = <Method extends WatchMethod>(method: Method, ...args: Parameters<WatchedObject[Method]>) =>
    callObject<Awaited<ReturnType<WatchedObject[Method]>>>(runtime, {
      object,
      method,
      args,
      now: now?.(),
      evicts,
    });
  return {
    look: () => call("look"),
    sql: (query: string, ...values: unknown[]) => call("sql", query, ...values),
    takeRows: () => call("takeRows"),
    fill: (from: number, to: number) => call("fill", object, from, to, false),
    fillFinished: (from: number, to: number) => call("fill", object, from, to, true),
    refuseNextAlarm: (message: string) => call("refuseNextAlarm", message),
    empty: () => call("empty"),
    mark: () => call("mark"),
    crash: () => expect(call("crash")).rejects.toMatchObject({ durableObjectReset: true }),
    /** Fires the alarm and waits for the object to handle it. */
    async ring() {
      const { alarms } = await call("look");
      await call("ring");
      await vi.waitFor(async () => expect((await call("look")).alarms).toBeGreaterThan(alarms), WAIT_OPTIONS);
    },
    untilSockets: (count: number) =>
      vi.waitFor(async () => expect((await call("look")).sockets).toBe(count), WAIT_OPTIONS),
  };
}

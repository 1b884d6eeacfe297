import { expect, test } from "vitest";
import type { RunOptions, Store } from "../store/store.ts";
import { lockCommands } from "./lock-scripts.ts";

// Tests multi-slot stores such as Redis Cluster. packages/sdk/stores/redis tests the same behavior on a real cluster.

interface Request {
  readonly script: string;
  readonly names: string[];
}

function spreading(answer: (name: string) => number = () => 1): { store: Store; requests: Request[] } {
  const requests: Request[] = [];
  const nameOf = (key: string) => /\{(.*)\}/.exec(key)?.[1] ?? "";
  return {
    requests,
    store: {
      slotOf: (key) => (nameOf(key) < "n" ? 1 : 2),
      async run({ name }, keys, _, options) {
        options?.onSend?.();
        const names = keys.filter((key) => key.endsWith("}")).map(nameOf);
        requests.push({ script: name, names });
        return names.map(answer);
      },
    },
  };
}

const claim = { attempt: "attempt", owner: "owner" };
const row = (name: string) => ({ name, ...claim, ttlMs: 1000, fence: 1 });
const names = ["a", "z", "b", "y"];
const order: Record<string, number> = { a: 10, z: 20, b: 30, y: 40 };

test("extend sends one request per hash slot and returns the results in lease order", async () => {
  const { store, requests } = spreading((name) => order[name] ?? 0);
  const commands = lockCommands(store, "ns", undefined);
  expect(await commands.extend(names.map(row), {})).toEqual([10, 20, 30, 40]);
  expect(requests.map((request) => request.names)).toEqual([
    ["a", "b"],
    ["z", "y"],
  ]);
});

test("a release across hash slots returns true only if every lock was released", async () => {
  const released = await lockCommands(spreading().store, "ns", undefined).release(names.map(row), claim, {});
  expect(released).toBe(true);
  const partly = spreading((name) => (name === "y" ? 0 : 1)).store;
  expect(await lockCommands(partly, "ns", undefined).release(names.map(row), claim, {})).toBe(false);
});

test("P1 extend calls onSend only once across multiple hash slots, but on every attempt for a single slot", async () => {
  const { store } = spreading();
  const repeating: Store = {
    ...store,
    run: (script, keys, args, options: RunOptions = {}) => {
      options.onSend?.();
      return store.run(script, keys, args, options);
    },
  };
  const commands = lockCommands(repeating, "ns", undefined);
  let sent = 0;
  await commands.extend(names.map(row), { onSend: () => sent++ });
  expect(sent).toBe(1);
  await commands.extend([row("a"), row("b")], { onSend: () => sent++ });
  expect(sent).toBe(3);
});

import slotOf from "cluster-key-slot";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createGuard, createLocks, HoldfastError, type Store } from "../../packages/sdk/core/index.ts";
import { buildLockKeys, parseLockName } from "../../packages/sdk/core/lock-names-and-keys.ts";
import { namedLockCalls } from "./client-call-fixtures.ts";
import { anything, names, namespaces, strings } from "./fast-check-generators.ts";

/** The keys and arguments of the scripts that a client sent. */
interface Sent {
  readonly keys: readonly string[];
  readonly args: readonly string[];
}

/** A store that records and rejects requests, so each method sends only its first. */
function refusing(): { store: Store; sent: Sent[] } {
  const sent: Sent[] = [];
  const run: Store["run"] = async (_script, keys, args) => {
    sent.push({ keys, args });
    throw new HoldfastError("refused", "enough seen");
  };
  return { store: { run, subscribe: () => Promise.reject(new Error("no streams")) }, sent };
}

async function codeOf(call: () => Promise<unknown>): Promise<unknown> {
  try {
    return await call();
  } catch (error) {
    return error instanceof HoldfastError ? error.code : error;
  }
}

/** All keys that a client uses for a lock. */
async function keysBehind(namespace: string, name: string): Promise<Set<string>> {
  const { store, sent } = refusing();
  const locks = createLocks({ store, namespace });
  for (const [verb, call] of Object.entries(namedLockCalls))
    expect(await codeOf(() => call(locks, name)), verb).toBe("refused");
  return new Set(sent.flatMap(({ keys }) => keys));
}

/** The key as the server sees it, after JSON and UTF-8 encoding. */
function bytesOf(key: string): Buffer {
  return Buffer.from(JSON.parse(JSON.stringify(key)), "utf8");
}

type Pair = readonly [namespace: string, name: string, otherSpace: string, otherName: string];

/** Two names in two namespaces: random ones, or similar ones that a careless encoding would merge. */
const pairs: fc.Arbitrary<Pair> = fc.oneof(
  fc.tuple(namespaces, names, namespaces, names),
  // One name has an extra part in the middle. The other has nothing there, or something resembling its escaped form.
  fc
    .record({
      namespace: namespaces,
      name: names,
      more: fc.constantFrom("%", "}", ":queue", "}:queue", "\0", "\ud800", "0", " ", "_", "ä"),
      other: fc.constantFrom("", "%", "_", "%25"),
      at: fc.nat(512),
    })
    .map(({ namespace, name, more, other, at }): Pair => {
      const escaped = other && other + more.charCodeAt(0).toString(16).padStart(4, "0");
      const put = (text: string) => (name.slice(0, at) + text + name.slice(at)).slice(0, 512);
      return [namespace, put(more), namespace, put(escaped)];
    }),
  fc
    .tuple(namespaces, names)
    .map(([namespace, name]): Pair => [namespace, name, namespace, name.toUpperCase().slice(0, 512)]),
  fc.tuple(namespaces, names).map(([namespace, name]): Pair => {
    return [namespace, name, `${namespace}:${namespace}`.slice(0, 64), name];
  }),
);

const slots = (keys: Iterable<string>) => new Set([...keys].map((key) => slotOf(bytesOf(key))));

describe("P11 lock names and Redis keys", () => {
  it("a simple name appears unescaped in its key, and parseLockName recovers any name from its key", async () => {
    expect(buildLockKeys("app", "invoice:42/émile-🔒")[0]).toBe("app:{invoice:42/émile-🔒}");
    await fc.assert(
      fc.property(namespaces, names, (namespace, name) => {
        expect(parseLockName(namespace, buildLockKeys(namespace, name)[0] ?? "")).toBe(name);
      }),
    );
  });

  it("all of a lock's keys are in the same cluster slot, for every method", async () => {
    await fc.assert(
      fc.property(namespaces, names, async (namespace, name) => {
        const keys = await keysBehind(namespace, name);
        expect(keys.size).toBeGreaterThan(1);
        expect(slots(keys).size).toBe(1);
      }),
    );
  });

  it("different names or namespaces never share a key, and keys survive JSON and UTF-8 encoding", async () => {
    await fc.assert(
      fc.property(pairs, async ([namespace, name, otherSpace, otherName]) => {
        fc.pre(namespace !== otherSpace || name !== otherName);
        const all = [...(await keysBehind(namespace, name)), ...(await keysBehind(otherSpace, otherName))];
        expect(new Set(all.map((key) => bytesOf(key).toString("hex"))).size).toBe(all.length);
        for (const key of all) expect(bytesOf(key).toString("utf8")).toBe(key);
      }),
      { numRuns: 300 },
    );
  });

  it("different latches never share a channel, and channel names need no URL escaping", async () => {
    const channelOf = async (namespace: string, name: string): Promise<string> => {
      const { store, sent } = refusing();
      await codeOf(() =>
        createLocks({ store, namespace }).latch(name, { count: 1, keepMs: 3_600_000 }).countDown(),
      );
      return sent[0]?.args.at(-1) ?? "";
    };
    await fc.assert(
      fc.property(pairs, async ([namespace, name, otherSpace, otherName]) => {
        const channel = await channelOf(namespace, name);
        expect(new URL(`subscribe/${channel}`, "https://example.com/").pathname).toBe(
          `/subscribe/${channel}`,
        );
        if (namespace !== otherSpace || name !== otherName)
          expect(await channelOf(otherSpace, otherName)).not.toBe(channel);
      }),
      { numRuns: 500 },
    );
  });

  it("every method rejects an empty, too long, or non-string name without sending a request", async () => {
    const none = fc.oneof(
      fc.constant(""),
      strings(513, 600),
      anything.filter((value) => typeof value !== "string"),
    );
    const { store, sent } = refusing();
    const locks = createLocks({ store });
    await fc.assert(
      fc.property(none, async (name) => {
        for (const [verb, call] of Object.entries(namedLockCalls))
          expect(await codeOf(() => call(locks, name as string)), verb).toBe("invalid-argument");
        expect(await codeOf(() => locks.acquireAll(["one", name as string, "two"]))).toBe("invalid-argument");
        expect(sent).toEqual([]);
      }),
    );
  });
});

describe("P11 guarded keys", () => {
  it("each guarded key stores its fencing token in a unique key in the same cluster slot", async () => {
    const keys = fc.oneof(
      strings(1, 512),
      fc.stringMatching(/^[a{}:]{1,8}$/),
      fc.stringMatching(/^[a{}]{1,4}::?fence$/),
    );
    const fenceOf = async (key: string): Promise<string | undefined> => {
      const { store, sent } = refusing();
      const code = await codeOf(() => createGuard({ store }).set(key, "value", { fence: 1 }));
      expect(code).toBe(sent.length > 0 ? "refused" : "invalid-argument");
      if (!sent[0]) return undefined;
      expect(sent[0].keys[0]).toBe(key);
      expect(slots(sent[0].keys).size).toBe(1);
      return sent[0].keys[1];
    };
    await fc.assert(
      fc.property(keys, keys, async (key, other) => {
        const [fence, otherFence] = [await fenceOf(key), await fenceOf(other)];
        fc.pre(fence !== undefined);
        // The fencing token's key can't itself be guarded, so a guarded value never overwrites a token.
        expect(await fenceOf(fence as string)).toBeUndefined();
        if (key !== other) expect(otherFence).not.toBe(fence);
      }),
      { numRuns: 1000 },
    );
  });
});

import { afterEach, describe, expect, it, vi } from "vitest";
import { createLocksOver, storeConnection } from "../../../packages/sdk/core/commands/index.ts";
import { createGuard, createLocks, type GuardOptions, restStore } from "../../../packages/sdk/core/index.ts";
import { createMutexes } from "../../../packages/sdk/core/mutex/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

const rejectionIn = (namespace: string) => ({
  code: "invalid-argument",
  message: expect.stringContaining(`doesn't contain the namespace "${namespace}"`),
});

/** Each call stores "new" in a key. */
const WRITERS: Record<string, (options: Omit<GuardOptions, "keepMs">, key: string) => Promise<unknown>> = {
  update: (options, key) => createLocks(options).update(key, () => "new"),
  "createMutexes' update": (options, key) => createMutexes(options).update(key, () => "new"),
  transaction: (options, key) => createLocks(options).transaction(key, [], () => [["SET", key, "new"]]),
  guard: (options, key) => createGuard(options).set(key, "new", { fence: 1 }),
};

onEveryEngine("the app's keys in a namespace", (f) => {
  const redis = (...args: string[]) => f.gateway.command(...args);
  const connect = () => restStore({ url: f.gateway.url, token: TOKEN });
  const envOf = (namespace: string) => ({
    UPSTASH_REDIS_REST_URL: f.gateway.url,
    UPSTASH_REDIS_REST_TOKEN: TOKEN,
    HOLDFAST_NAMESPACE: namespace,
  });
  afterEach(() => void vi.unstubAllEnvs());

  describe.each(Object.entries(WRITERS))("%s", (_, write) => {
    it("rejects a plain key in staging, and writes it in production", async () => {
      const key = f.name();
      await expect(write({ env: envOf("staging") }, key)).rejects.toMatchObject(rejectionIn("staging"));
      await expect(write({ store: connect(), namespace: "qa" }, key)).rejects.toMatchObject(
        rejectionIn("qa"),
      );
      expect(await redis("GET", key)).toBeNull();
      await write({ env: envOf("") }, key);
      expect(await redis("GET", key)).toBe("new");
    });

    it("gives plain keys only to the namespace that plainKeysNamespace names", async () => {
      const key = f.name();
      const writeIn = (namespace: string) =>
        write({ env: envOf(namespace), plainKeysNamespace: "shop" }, key);
      await expect(writeIn("staging")).rejects.toMatchObject(rejectionIn("staging"));
      await expect(writeIn("")).rejects.toMatchObject(rejectionIn("holdfast"));
      await writeIn("shop");
      expect(await redis("GET", key)).toBe("new");
    });

    it.each(["a.b:c", "a.b:c:ID", "ID:a.b:c", "app/a.b:c/ID", "{a.b:c}ID", "{ID}a.b:c"])(
      "writes %s as given in the namespace a.b:c",
      async (pattern) => {
        const key = pattern.replace("ID", f.name());
        await redis("DEL", key);
        await write({ env: envOf("a.b:c") }, key);
        expect(await redis("GET", key)).toBe("new");
      },
    );

    it.each(["xa.b:c:1", "a.b:cx:1", "a.b:c-1", "axb:c:1", "a.b/c:1", "A.B:C:1", "a.b:1"])(
      "rejects %s in the namespace a.b:c",
      async (key) => {
        await expect(write({ env: envOf("a.b:c") }, key)).rejects.toMatchObject(rejectionIn("a.b:c"));
      },
    );

    it("throws if plainKeysNamespace is a boolean", () => {
      expect(() => write({ env: envOf("staging"), plainKeysNamespace: true as never }, "a")).toThrow(
        "plainKeysNamespace must be",
      );
    });
  });

  it("rejects an update or a transaction's read before any request, and before the function runs", async () => {
    const { locks, network } = f.client({ namespace: "staging" });
    const fn = vi.fn();
    await expect(locks.update("cart", fn, { lock: "staging:cart" })).rejects.toMatchObject(
      rejectionIn("staging"),
    );
    await expect(locks.transaction("a", [["MGET", "staging:a", "b"]], fn)).rejects.toMatchObject(
      rejectionIn("staging"),
    );
    expect([fn.mock.calls, network.requests]).toEqual([[], []]);
  });

  it("writes nothing and releases the lock if only a transaction's last key is plain", async () => {
    const { locks } = f.client({ namespace: "staging" });
    const [name, key] = [f.name(), `staging:${f.name()}`];
    const renameTo = (target: string) =>
      locks.transaction(name, [["TIME"]], () => [
        ["SET", key, 1],
        ["RENAME", key, target],
      ]);
    await expect(renameTo("funds")).rejects.toMatchObject(rejectionIn("staging"));
    expect([await redis("EXISTS", key, "funds"), (await locks.inspect(name)).held]).toEqual([0, false]);
    expect((await renameTo("staging:funds")).written).toBe(true);
  });

  it("rejects a plain key in a transaction over a store connection", async () => {
    const locks = createLocksOver(storeConnection(connect(), "staging"));
    await expect(locks.transaction("a", [["GET", "a"]], () => {})).rejects.toMatchObject(
      rejectionIn("staging"),
    );
  });

  it("follows a variable that's set after the client and guard are created", async () => {
    const env = envOf("");
    const [locks, guard] = [createLocks({ env }), createGuard({ env })];
    env.HOLDFAST_NAMESPACE = "staging";
    await expect(locks.update("a", () => "new")).rejects.toMatchObject(rejectionIn("staging"));
    await expect(guard.get("a", { fence: 1 })).rejects.toMatchObject(rejectionIn("staging"));
    await expect(guard.delete("a", { fence: 1 })).rejects.toMatchObject(rejectionIn("staging"));
  });

  it("a guard follows HOLDFAST_NAMESPACE if its store is set in code", async () => {
    vi.stubEnv("HOLDFAST_NAMESPACE", "staging");
    const [guard, key] = [createGuard({ store: connect() }), f.name()];
    await expect(guard.set(key, "new", { fence: 1 })).rejects.toMatchObject(rejectionIn("staging"));
    expect((await guard.set(`staging:${key}`, "new", { fence: 1 })).outcome).toBe("written");
  });

  it("a guard without a namespace uses that of the lease it's given", async () => {
    const [guard, key] = [createGuard({ store: connect() }), f.name()];
    await f.client({ namespace: "staging" }).locks.request(key, async (lease) => {
      await expect(guard.set(key, "new", lease)).rejects.toMatchObject(rejectionIn("staging"));
      expect((await guard.set(`staging:${key}`, "new", lease)).outcome).toBe("written");
    });
  });
});

it("a memory store accepts a plain key in any namespace", async () => {
  const options = { store: memoryStore(), namespace: "staging" };
  expect(await createLocks(options).update("cart", () => "full")).toBe("full");
  expect((await createGuard(options).set("state", "paid", { fence: 1 })).outcome).toBe("written");
});

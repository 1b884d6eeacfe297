import { describe, expect, it } from "vitest";
import { createGuard, createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { versionMismatchError } from "../../../packages/sdk/stores/durable-object/wire-protocol.ts";
import { objectStore } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const runtime = withRuntime();

function connect(namespace = "shop") {
  const store = objectStore(runtime);
  const locks = createLocks({ store, namespace });
  const key = crypto.randomUUID();
  const guard = createGuard({ store });
  return {
    store,
    locks,
    key,
    guard,
    read: () => locks.request(key, (lease) => guard.get(key, lease)),
    write: (value: string) => locks.request(key, (lease) => guard.set(key, value, lease)),
  };
}

describe.each(["holdfast", "shop"])("in the namespace %s", (namespace) => {
  it("a guard that's given a lease and update read each other's writes and deletions", async () => {
    const { locks, key, guard, read, write } = connect(namespace);
    await locks.update(key, () => "100");
    expect(await read()).toMatchObject({ value: "100" });
    await write("90");
    expect(await locks.update(key, (value) => `${value}!`)).toBe("90!");
    expect(await read()).toMatchObject({ value: "90!" });
    await locks.update(key, () => null);
    expect(await read()).toMatchObject({ value: null });
    await locks.update(key, () => "80");
    await locks.request(key, (lease) => guard.delete(key, lease));
    expect(await locks.update(key, (value) => value ?? "missing")).toBe("missing");
  });

  it("a guard that's given only a token reads update's value if it has the namespace option", async () => {
    const { store, locks, key } = connect(namespace);
    await locks.update(key, () => "100");
    const guard = createGuard({ store, namespace });
    expect(await guard.get(key, { fence: 2 })).toMatchObject({ value: "100" });
    expect(await guard.set(key, "stale", { fence: 1 })).toEqual({ outcome: "stale", fence: 2 });
    expect(await locks.update(key, (value) => value)).toBe("100");
  });

  it("a guard finds the namespace of a nested or adopted lease", async () => {
    const { locks, key, guard } = connect(namespace);
    await locks.update(key, () => "100");
    await using lease = await locks.acquire(key);
    await using nested = await locks.acquire(key, { within: lease });
    for (const held of [nested, locks.adopt(lease.handOver())])
      expect(await guard.get(key, held)).toMatchObject({ value: "100" });
  });

  it("a guard finds the namespace of a once call", async () => {
    const { store, locks, key, guard } = connect(namespace);
    await locks.update(key, () => "100");
    const { result } = await createOnce({ store, namespace })(key, (call) => guard.get(key, call));
    expect(result).toMatchObject({ value: "100" });
  });

  it("a guard accepts a leadership", async () => {
    const { locks, key, guard } = connect(namespace);
    await using leadership = await locks.election(key).campaign();
    expect(await guard.set(key, "1", leadership)).toMatchObject({ outcome: "written" });
  });
});

it("a guard without a namespace rejects a bare token for a key that this Worker updated in another one", async () => {
  const { locks, key, guard } = connect();
  expect(await guard.get(key, { fence: 1 })).toMatchObject({ value: null });
  await locks.update(key, () => "100");
  await expect(guard.get(key, { fence: 1 })).rejects.toMatchObject({
    code: "invalid-argument",
    message: expect.stringContaining("createGuard({ store, namespace })"),
  });
});

describe("during a rolling deployment", () => {
  it("a guard shares values and tokens with an older Worker's, which only uses the default object", async () => {
    const { store, key, read, write } = connect();
    const olderGuard = createGuard({ store, namespace: "holdfast" });
    await olderGuard.set(key, "1", { fence: 1 });
    expect(await read()).toMatchObject({ value: "1" });
    const { fence } = await write("2");
    expect(await olderGuard.set(key, "stale", { fence: fence - 1 })).toMatchObject({ outcome: "stale" });
    expect(await olderGuard.get(key, { fence })).toMatchObject({ value: "2" });
    await olderGuard.set(key, "3", { fence });
    expect(await read()).toMatchObject({ value: "3" });
  });

  function failingCopies(store: Store, error: Error): Store {
    return {
      ...store,
      run: (script, ...rest) =>
        script.name === "guard-copy" ? Promise.reject(error) : store.run(script, ...rest),
    };
  }

  it("a guard keeps working while its namespace's object is older, but reports any other error from it", async () => {
    const { store, key, read } = connect();
    const set = (error: Error) =>
      createGuard({ store: failingCopies(store, error), namespace: "shop" }).set(key, "1", { fence: 1 });
    expect(await set(versionMismatchError("the Worker", "its Durable Object"))).toMatchObject({
      outcome: "written",
    });
    expect(await read()).toMatchObject({ value: "1" });
    const other = createGuard({ store: failingCopies(store, new Error("overloaded")), namespace: "shop" });
    await expect(other.set(`${key}:other`, "1", { fence: 1 })).rejects.toThrow("overloaded");
  });
});

import { describe, expect, it } from "vitest";
import { createGuard, createLocks } from "../../../packages/sdk/core/index.ts";
import { objectStore } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const runtime = withRuntime();

describe.each([undefined, "holdfast", "shop"])("with the namespace %s", (namespace) => {
  it("a guard and update read each other's writes and deletions", async () => {
    const [store, key] = [objectStore(runtime), crypto.randomUUID()];
    const [locks, guard] = [
      createLocks({ store, namespace }),
      createGuard({ store, namespace: namespace ?? "holdfast" }),
    ];
    const read = () => locks.request(key, (lease) => guard.get(key, lease));
    await locks.update(key, () => "100");
    expect(await read()).toMatchObject({ value: "100" });
    await locks.request(key, ({ fence }) => guard.set(key, "90", { fence }));
    expect(await guard.set(key, "stale", { fence: 1 })).toMatchObject({ outcome: "stale" });
    expect(await locks.update(key, (value) => `${value}!`)).toBe("90!");
    await locks.update(key, () => null);
    expect(await read()).toMatchObject({ value: null });
    await locks.update(key, () => "80");
    await locks.request(key, (lease) => guard.delete(key, lease));
    expect(await locks.update(key, (value) => value ?? "missing")).toBe("missing");
  });
});

it("a guard without a namespace accepts only a lease from the default one, whatever other clients exist", async () => {
  const [store, key] = [objectStore(runtime), crypto.randomUUID()];
  const guard = createGuard({ store });
  const rejection = {
    code: "invalid-argument",
    message: expect.stringContaining("createGuard({ store, namespace })"),
  };
  await expect(guard.get(key, { fence: 1 })).rejects.toMatchObject(rejection);
  await using shopLease = await createLocks({ store, namespace: "shop" }).acquire(key);
  await expect(guard.get(key, shopLease)).rejects.toMatchObject(rejection);
  await using lease = await createLocks({ store }).acquire(key);
  await guard.set(key, "stored", lease);
  expect(await createGuard({ store, namespace: "holdfast" }).get(key, { fence: lease.fence })).toMatchObject({
    value: "stored",
  });
});

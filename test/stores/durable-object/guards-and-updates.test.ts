import { describe, expect, it } from "vitest";
import { createGuard, createLocks } from "../../../packages/sdk/core/index.ts";
import { objectStore } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const runtime = withRuntime();

describe.each([undefined, "holdfast", "shop"])("with the namespace %s", (namespace) => {
  it("a guard and update read each other's writes and deletions", async () => {
    const [store, key] = [objectStore(runtime), crypto.randomUUID()];
    const [locks, guard] = [createLocks({ store, namespace }), createGuard({ store, namespace })];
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

it("a guard needs a namespace if the Worker's locks have one, and finds its earlier values in the default", async () => {
  const [store, key] = [objectStore(runtime), crypto.randomUUID()];
  const guard = createGuard({ store });
  await guard.set(key, "earlier", { fence: 1 });
  await using lease = await createLocks({ store, namespace: "shop" }).acquire(key);
  for (const options of [lease, { fence: lease.fence }])
    await expect(guard.get(key, options)).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining("createGuard({ store, namespace })"),
    });
  expect(await createGuard({ store, namespace: "holdfast" }).get(key, lease)).toMatchObject({
    value: "earlier",
  });
});

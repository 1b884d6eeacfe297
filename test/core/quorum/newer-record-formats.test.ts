import { expect, it } from "vitest";
import { foundQuorum } from "../../../packages/sdk/core/index.ts";
import { describeQuorum } from "./support/quorum-fixture.ts";

const refused = { code: "refused", message: expect.stringMatching(/node-\d: .*newer version.*Upgrade/) };

describeQuorum("quorum nodes with records written by a newer version", 3, (f) => {
  const store = (nodes: readonly number[], key: string, value: string) =>
    Promise.all(nodes.map((i) => f.nodes[i]?.gateway.command("SET", key, value)));
  const stored = (key: string) => Promise.all(f.nodes.map(({ gateway }) => gateway.command("GET", key)));

  it.each([
    ["an unknown format", () => "v2 voting abc 0 0 0 60000 - -"],
    ["an unknown state", (now: string) => now.replace("voting", "leaving")],
  ])("a node doesn't vote or change its membership record if the record has %s", async (_, change) => {
    const namespace = f.name();
    const key = `${namespace}:member`;
    const { locks, store: quorum, stores } = f.client({ namespace });
    await foundQuorum(stores, { namespace, nodeTimeoutMs: 10_000 });
    const [first] = await stored(key);
    const newer = change(String(first));
    await store([0], key, newer);
    const lease = await locks.acquire("a");
    expect(await lease.release()).toBe("released");
    expect((await quorum.health(namespace)).map(({ state }) => state)).toEqual([
      "refused",
      "voting",
      "voting",
    ]);

    await store([1], key, newer);
    await expect(locks.tryAcquire("a")).rejects.toMatchObject(refused);
    await expect(foundQuorum(stores, { namespace })).rejects.toMatchObject(refused);
    expect((await stored(key)).slice(0, 2)).toEqual([newer, newer]);
  });

  it("a node still votes and preserves unknown fields in its membership record", async () => {
    const namespace = "newer-fields";
    const key = `${namespace}:member`;
    const { locks, store: quorum, stores } = f.client({ namespace });
    await foundQuorum(stores, { namespace, nodeTimeoutMs: 10_000 });
    for (const [i, text] of (await stored(key)).entries()) await store([i], key, `${text}\tregion eu`);
    const lease = await locks.acquire("a");
    expect((await quorum.health(namespace)).map(({ state }) => state)).toEqual([
      "voting",
      "voting",
      "voting",
    ]);
    expect(await lease.release()).toBe("released");
    // The membership record also stores the highest fencing token.
    const texts = (await stored(key)).map(String);
    expect(texts.filter((text) => text.includes(String(lease.fence))).length).toBeGreaterThan(1);
    for (const text of texts) expect(text).toMatch(/^voting .*\tregion eu$/);
  });

  it("a lock in an unknown format can't be acquired, extended, released, force-released, or inspected", async () => {
    const { locks } = f.client();
    const name = f.name();
    const key = `holdfast:{${name}}`;
    const lease = await locks.acquire(name);
    await store([0, 1, 2], key, "v2 something else");
    await expect(lease.extend()).rejects.toMatchObject(refused);
    await expect(locks.tryAcquire(name)).rejects.toMatchObject(refused);
    await expect(locks.forceRelease(name)).rejects.toMatchObject(refused);
    await expect(locks.inspect(name)).rejects.toMatchObject({ code: "refused" });
    await expect(lease.release()).rejects.toMatchObject(refused);
    expect(await stored(key)).toEqual(Array(3).fill("v2 something else"));
  });
});

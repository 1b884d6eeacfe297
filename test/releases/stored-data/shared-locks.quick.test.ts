import { expect, it } from "vitest";
import { type RecordedLock, readRecord } from "../../../packages/sdk/core/commands/index.ts";
import { HOUR_MS, MINUTE_MS } from "./inputs.ts";
import { forEachFixture, type OpenedFixture, skipTime } from "./open-fixture.ts";

/** The service decodes records in TypeScript instead of Lua. */
async function decodeRecord(
  { command }: OpenedFixture<unknown>,
  name: string,
): Promise<RecordedLock | undefined> {
  const key = `holdfast:{${name}}`;
  return readRecord("holdfast", key, String(await command("GET", key)), Date.now());
}

forEachFixture("semaphore", "a semaphore with holders in its overflow", (f) => {
  const permits = f.expected.leases.length + 1;

  it("grants only the free permit", async () => {
    const pool = f.locks.semaphore("pool", { permits });
    const fences = f.expected.leases.map(({ fence }) => fence);
    expect((await pool.tryAcquire())?.fence).toBeGreaterThan(Math.max(...fences));
    expect(await pool.tryAcquire()).toBeNull();
  });

  it("each lease can be adopted, extended, and released, which frees every permit", async () => {
    for (const lease of f.expected.leases.map((json) => f.locks.adopt(json))) {
      expect(await lease.extend(2 * HOUR_MS)).toBeGreaterThan(HOUR_MS);
      expect(await lease.release()).toBe("released");
    }
    expect(await f.locks.semaphore("pool", { permits }).tryAcquire({ weight: permits })).not.toBeNull();
  });
});

forEachFixture("readWrite", "read/write locks", (f) => {
  const { readers, writer } = f.expected;

  it("readers admit another reader, and exclude a writer until the last one releases", async () => {
    const { read, write } = f.locks.readWrite("read");
    expect(await (await read.tryAcquire())?.release()).toBe("released");
    for (const reader of readers) {
      expect(await write.tryAcquire()).toBeNull();
      expect(await f.locks.adopt(reader).release()).toBe("released");
    }
    expect(await write.tryAcquire()).not.toBeNull();
  });

  it("inspect counts each reader once, although the record's weight is padded", async () => {
    expect(await f.locks.inspect("read")).toMatchObject({ kind: "readwrite", used: readers.length });
  });

  it("readRecord counts each reader once, although the record's weight is padded", async () => {
    expect(await decodeRecord(f, "read")).toMatchObject({ used: readers.length });
  });

  it("a writer excludes readers until it's downgraded, even if its lease's JSON has no kind", async () => {
    const lock = f.locks.readWrite("written");
    expect(await lock.read.tryAcquire()).toBeNull();
    await lock.downgrade(f.locks.adopt(writer));
    expect((await lock.read.tryAcquire())?.fence).toBeGreaterThan(writer.fence);
  });
});

forEachFixture("stolenByOldestBuild", "a read lock that b1fa972 stole and released", (f) => {
  it("the reader has lost its lease, although the record still lists it", async () => {
    await expect(f.locks.adopt(f.expected.victim).extend()).rejects.toMatchObject({ code: "lost" });
    expect(await f.locks.readWrite("doc").write.tryAcquire()).not.toBeNull();
  });

  it("readRecord finds no holders", async () => {
    expect(await decodeRecord(f, "doc")).toMatchObject({ used: 0, holders: 0 });
  });
});

forEachFixture("delayedByOldestBuild", "a semaphore whose lock-delay b1fa972 started", (f) => {
  it("keeps its other holder, and grants nothing until the delay ends", async () => {
    expect(await f.locks.adopt(f.expected.lease).extend()).toBeGreaterThan(0);
    const pool = f.locks.semaphore("pool", { permits: 2 });
    expect(await pool.tryAcquire()).toBeNull();
    skipTime(MINUTE_MS);
    expect(await pool.tryAcquire()).not.toBeNull();
  });
});

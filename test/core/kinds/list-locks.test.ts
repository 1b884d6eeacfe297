import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { listPages } from "../../support/read-all-lock-pages.ts";
import { scriptRequests, untilWaiting } from "../waiting/waiter-and-queue-helpers.ts";

onEveryEngine("list", (fixture) => {
  let namespaces = 0;
  const inNewNamespace = () => {
    const namespace = `list-${++namespaces}`;
    return { namespace, locks: fixture.client({ namespace }).locks };
  };

  it("returns mutexes, read/write locks, semaphores, and recently released locks", async () => {
    const { locks } = inNewNamespace();
    await locks.acquire("mutex");
    await locks.readWrite("readwrite").read.acquire();
    await locks.semaphore("semaphore", { permits: 2 }).acquire();
    await (await locks.acquire("released")).release();
    const found = (await listPages(locks)).flat();
    expect(new Map(found.map(({ name, kind, held }) => [name, `${kind} ${held}`]))).toEqual(
      new Map([
        ["mutex", "mutex true"],
        ["readwrite", "readwrite true"],
        ["semaphore", "semaphore true"],
        ["released", "mutex false"],
      ]),
    );
  });

  it("omits keys that are not locks, and other namespaces", async () => {
    const { locks, namespace } = inNewNamespace();
    await locks.acquire("mine");
    await inNewNamespace().locks.acquire("theirs");
    const { command } = fixture.gateway;
    await command("SADD", `${namespace}:{set}`, "something");
    await command("LPUSH", `${namespace}:{list}`, "something");
    for (const key of ["{foreign}", "{}", "{a}b}", "{%zzzz}", "plain"])
      await command("SET", `${namespace}:${key}`, "something");
    expect((await listPages(locks)).flat()).toMatchObject([{ name: "mine" }]);
  });
});

onEveryEngine("listing hundreds of locks", (fixture) => {
  it("sends about one request per 100 locks and reports each lock's holders and waiter count", async () => {
    const { locks, network } = await fixture.warmClient();
    const prefix = fixture.name();
    const names = Array.from({ length: 230 }, (_, i) => `${prefix}:${i}`);
    const [first = "", second = "", third = ""] = names;
    await Promise.all(names.map((name) => locks.acquire(name, { metadata: { name } })));
    // Another client, so that its polls aren't counted.
    const waiting = fixture.client().locks.acquire(first);
    await untilWaiting(fixture, first, 1);
    await locks.forceRelease(second);
    await fixture.gateway.command("DEL", `holdfast:{${third}}`);
    await fixture.gateway.command("SADD", `holdfast:{${third}}`, "somebody else's");

    const before = scriptRequests(network).length;
    const pages = await listPages(locks, { prefix, limit: 1000 });
    expect(scriptRequests(network).length - before).toBeLessThanOrEqual(3 + pages.length);
    const listed = new Map(pages.flat().map((lock) => [lock.name, lock]));

    expect([...listed.keys()].sort()).toEqual(names.filter((name) => name !== third).sort());
    expect(listed.get(first)).toMatchObject({
      held: true,
      waiting: 1,
      holders: [{ metadata: { name: first } }],
    });
    expect(listed.get(second)).toMatchObject({ held: false, waiting: 0 });
    await locks.forceRelease(first);
    await (await waiting).release();
  });
});

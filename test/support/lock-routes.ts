import { beforeEach, describe } from "vitest";
import { createLocks, type Locks, type Store } from "../../packages/sdk/core/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { clientOf, type Instance, useVirtualService } from "../service/virtual-service.ts";

/** One way to reach a set of locks, in virtual time. */
export interface LockRoute {
  /** Creates a client that behaves like another process. */
  connect(): Locks;
  readonly isQuorum: boolean;
}

/** Runs the tests on the memory store, Redis, and a quorum, and on the last two through the lock service. */
export function onEveryRoute(title: string, defineTests: (route: LockRoute) => void): void {
  const { startInstance } = useVirtualService();
  const ROUTES: Readonly<Record<string, () => Promise<LockRoute["connect"]>>> = {
    "the memory store": async () => direct(memoryStore()),
    "one database": async () => direct((await startInstance("one database")).store),
    "a quorum": async () => direct((await startInstance("a quorum")).store),
    "the service": async () => throughService(await startInstance("one database")),
    "a quorum service": async () => throughService(await startInstance("a quorum")),
  };
  describe.each(Object.entries(ROUTES))(`${title}, on %s`, (routeName, start) => {
    let connect: LockRoute["connect"];
    beforeEach(async () => {
      connect = await start();
    });
    defineTests({ connect: () => connect(), isQuorum: routeName.includes("quorum") });
  });
}

function direct(store: Store): LockRoute["connect"] {
  return () => createLocks({ store });
}

function throughService(service: Instance): LockRoute["connect"] {
  return () => clientOf(service);
}

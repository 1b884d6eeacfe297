import { createRandom, type Random } from "../../../../packages/dev/testing/simulation/index.ts";
import { createClient } from "../../../../packages/sdk/client/index.ts";
import {
  type Clock,
  createLocks,
  type Locks,
  quorumStore,
  restStore,
  systemClock,
} from "../../../../packages/sdk/core/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { Checker } from "../checker.ts";
import {
  type Addresses,
  createService,
  type Databases,
  type Link,
  OPERATOR_KEY,
  SERVICE_URL,
  startDatabases,
} from "../databases.ts";
import { createPost } from "../deployment.ts";
import type { Call } from "./calls.ts";
import { type FaultListener, Host } from "./host.ts";
import { NodeOutage } from "./node-outage.ts";
import { Rival } from "./rival.ts";
import { CALLERS, INSTANCES, ROUNDS, type Round } from "./rounds.ts";

export interface Route {
  readonly usesService: boolean;
  readonly nodeCount: number;
}

export interface Result {
  readonly violations: string[];
  /** Doesn't include the rival's leases. */
  grantCount: number;
  lateRequestCount: number;
}

const MAX_ROUND_MS = 3_600_000;
const HEALTHY_LINK: Link = { send: (_, handle) => handle(new AbortController().signal) };

export async function simulate(route: Route, seed: number): Promise<Result> {
  await using databases = await startDatabases(seed, route.nodeCount);
  const result: Result = { violations: [], grantCount: 0, lateRequestCount: 0 };
  for (const [i, round] of ROUNDS.entries()) {
    const name = `round-${i}`;
    await runRound(route, round, databases, name, (label) => createRandom(seed, `${name} ${label}`), result);
  }
  return result;
}

/** Two callers compete for a lock. One holds it briefly, and the other until every delayed request has arrived. */
async function runRound(
  route: Route,
  round: Round,
  databases: Databases,
  name: string,
  randomFor: (label: string) => Random,
  result: Result,
): Promise<void> {
  const random = randomFor("round");
  const checker = new Checker();
  const rival = new Rival(connectDirectly(databases.connect(() => HEALTHY_LINK)), checker, name);
  const ttlMs = random.pick([5000, 10_000, 30_000, 30_000]);
  let lastArrivalAt = 0;
  const faultListener: FaultListener = {
    onUnansweredRequest: () => void rival.probe(),
    onDelay(arrivesAt) {
      result.lateRequestCount++;
      lastArrivalAt = Math.max(lastArrivalAt, arrivesAt);
    },
    onOutage(forMs) {
      if (forMs > ttlMs && random.chance(0.6)) setTimeout(() => void rival.expireManyLeases(), ttlMs + 500);
    },
  };
  const hasLateRequests = () => Date.now() < lastArrivalAt + 2000;
  const faultyHosts = route.usesService ? random.pick(round.faultyHosts) : CALLERS;
  const outageCount = random.whole(1, 2);
  const createHost = (label: string) =>
    new Host(
      randomFor(`${label} host`),
      faultListener,
      faultyHosts.includes(label) ? outageCount : 0,
      ttlMs,
      round,
    );
  // If the last node misses the vote, the lease has a bare majority.
  const pickLastNodeDownMs = () => (route.nodeCount > 0 ? random.pick([0, random.between(2000, 8000)]) : 0);
  const sharedDownMs = pickLastNodeDownMs();
  const nodeOutage = new NodeOutage(randomFor("node outage"), route.nodeCount, ttlMs, rival);
  function addressesFor(host: Host): Addresses {
    // A retry can miss a node that the failed request reached, or the reverse.
    const downMs = round.hasOwnIds ? pickLastNodeDownMs() : sharedDownMs;
    return databases.connect((i) =>
      nodeOutage.add(i, host.createLink(i, i === route.nodeCount ? downMs : 0)),
    );
  }
  const instances = route.usesService
    ? INSTANCES.map((id) => createService(addressesFor(createHost(id))))
    : [];

  async function runCaller(label: "brief" | "lasting", waitMs: number): Promise<void> {
    const [host, random] = [createHost(label), randomFor(label)];
    const workMs = label === "brief" ? random.magnitude(50, 3000) : ttlMs;
    const use: Call["use"] = async (lease) => {
      result.grantCount++;
      using _ = checker.hold(lease);
      if (round.hasOwnIds) void nodeOutage.run();
      await sleep(workMs);
      while (label === "lasting" && hasLateRequests() && lease.remainingMs() > 0 && !lease.signal.aborted)
        await sleep(2000);
    };
    const call = { name, ttlMs, waitMs, random, use };
    await sleep(random.between(0, 500));
    if (!route.usesService) return round.callSdk(connectDirectly(addressesFor(host), host.clock), call);
    const link = host.createLink(0);
    let failureCount = 0;
    const fetchService: typeof fetch = (url, init) =>
      link.send(init, async (signal) => {
        // Callers with their own IDs stay with one instance until it fails, so a retry reaches the other.
        const instance = (round.hasOwnIds && instances[failureCount % 2]) || random.pick(instances);
        const response = await instance.fetch(new Request(url, { ...init, signal }));
        if (response.status >= 500) failureCount++;
        return response;
      });
    if (random.chance(round.httpChance))
      return round.callOverHttp(createPost(fetchService, OPERATOR_KEY), call);
    return round.callSdk(
      createClient({ url: SERVICE_URL, token: OPERATOR_KEY, fetch: fetchService, clock: host.clock }),
      call,
    );
  }

  async function loseData(): Promise<void> {
    await sleep(random.between(0, ttlMs / 2));
    checker.hasLostData = true;
    await databases.nodes[0]?.command("FLUSHALL");
  }

  if (random.chance(round.heldChance)) await rival.take(1000);
  const tasks = [
    runCaller("lasting", random.pick([10_000, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY])),
    ...(random.chance(0.5) ? [runCaller("brief", random.pick([0, 3000]))] : []),
    ...(route.nodeCount > 0 && random.chance(0.3) ? [loseData()] : []),
  ].map((task) => task.catch((error) => checker.checkError(error)));
  if (!(await Promise.race([Promise.all(tasks), sleep(MAX_ROUND_MS)]))) checker.fail("a call never ended");

  // A late request can wait for the lock and then hold it, and a node that lost its data needs a minute.
  do await sleep(Math.max(lastArrivalAt - Date.now(), 0) + 240_000);
  while (Date.now() < lastArrivalAt + 240_000);
  if (!(await rival.take(1000))) checker.fail(`a fresh caller failed: ${name}`);
  result.violations.push(...checker.violations);
}

function connectDirectly([main, ...nodes]: Addresses, clock: Clock = systemClock): Locks {
  const nodeStores = nodes.map((node) => restStore({ ...node, clock }));
  const store = nodes.length > 0 ? quorumStore(nodeStores, { clock }) : restStore({ ...main, clock });
  return createLocks({ store, clock });
}

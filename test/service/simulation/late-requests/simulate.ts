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
import { sleep } from "../../../core/fail-open/outage-and-outcome-helpers.ts";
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
import { type Call, callOverHttp, callSdk } from "./calls.ts";
import { type FaultListener, Host } from "./host.ts";
import { Rival } from "./rival.ts";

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

const ROUND_COUNT = 3;
const CALLERS = ["brief", "lasting"];
const INSTANCES = ["first", "second"];
/** Faults on one hop can keep a call from reaching a bug on the other, so some hosts usually stay healthy. */
const FAULTY_HOSTS = [
  CALLERS,
  CALLERS,
  ["first"],
  INSTANCES,
  [...CALLERS, "first"],
  [...CALLERS, ...INSTANCES],
];
const MAX_ROUND_MS = 3_600_000;
const HEALTHY_LINK: Link = { send: (_, handle) => handle(new AbortController().signal) };

export async function simulate(route: Route, seed: number): Promise<Result> {
  await using databases = await startDatabases(seed, route.nodeCount);
  const result: Result = { violations: [], grantCount: 0, lateRequestCount: 0 };
  for (let round = 0; round < ROUND_COUNT; round++) {
    const name = `round-${round}`;
    await runRound(route, databases, name, (label) => createRandom(seed, `${name} ${label}`), result);
  }
  return result;
}

/** Two callers compete for a lock. One holds it briefly, and the other until every delayed request has arrived. */
async function runRound(
  route: Route,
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
  const faultyHosts = route.usesService ? random.pick(FAULTY_HOSTS) : CALLERS;
  const outageCount = random.whole(1, 2);
  const createHost = (label: string) =>
    new Host(randomFor(`${label} host`), faultListener, faultyHosts.includes(label) ? outageCount : 0, ttlMs);
  // If the last node misses the vote, the lease has a bare majority.
  const lastNodeDownMs = route.nodeCount > 0 ? random.pick([0, random.between(2000, 8000)]) : 0;
  const addressesFor = (host: Host) =>
    databases.connect((i) => host.createLink(i, i === route.nodeCount ? lastNodeDownMs : 0));
  const instances = route.usesService
    ? INSTANCES.map((id) => createService(addressesFor(createHost(id))))
    : [];

  async function runCaller(label: "brief" | "lasting", waitMs: number): Promise<void> {
    const [host, random] = [createHost(label), randomFor(label)];
    const workMs = label === "brief" ? random.magnitude(50, 3000) : ttlMs;
    const use: Call["use"] = async (lease) => {
      result.grantCount++;
      using _ = checker.hold(lease);
      await sleep(workMs);
      while (label === "lasting" && hasLateRequests() && lease.remainingMs() > 0 && !lease.signal.aborted)
        await sleep(2000);
    };
    const call = { name, ttlMs, waitMs, random, use };
    await sleep(random.between(0, 500));
    if (!route.usesService) return callSdk(connectDirectly(addressesFor(host), host.clock), call);
    const link = host.createLink(0);
    const fetchService: typeof fetch = (url, init) =>
      link.send(init, async (signal) => random.pick(instances).fetch(new Request(url, { ...init, signal })));
    if (random.chance(0.2)) return callOverHttp(createPost(fetchService, OPERATOR_KEY), call);
    return callSdk(
      createClient({ url: SERVICE_URL, token: OPERATOR_KEY, fetch: fetchService, clock: host.clock }),
      call,
    );
  }

  async function loseData(): Promise<void> {
    await sleep(random.between(0, ttlMs / 2));
    checker.hasLostData = true;
    await databases.nodes[0]?.command("FLUSHALL");
  }

  if (random.chance(0.75)) await rival.take(1000);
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

import { foundQuorum, restStore } from "../../../packages/sdk/core/index.ts";
import { lockService } from "../../../packages/service/server/index.ts";
import { type LockGateway, startVirtualGateway } from "../../support/virtual-time/socketless-gateway.ts";
import type { FaultyLink } from "./faulty-link.ts";

const TOKEN = "database-token";
export const OPERATOR_KEY = "simulated-operator-key";
export const SERVICE_URL = "https://service.virtual";

export type Link = Pick<FaultyLink, "send">;
export interface Address {
  readonly url: string;
  readonly token: string;
}
export type Addresses = readonly [main: Address, ...nodes: Address[]];

export interface Databases extends AsyncDisposable {
  readonly nodes: readonly LockGateway[];
  /** Returns new addresses that reach each database through its link. Index 0 is the main database. */
  connect(linkTo: (index: number) => Link): Addresses;
}

/** Instances with equal options would share their state, so each one reaches the databases through its own URLs. */
let routeCount = 0;

/** Starts a main database and a quorum's nodes in virtual time. */
export async function startDatabases(seed: number, nodeCount: number): Promise<Databases> {
  const main = await startVirtualGateway(TOKEN, seed);
  const nodes: LockGateway[] = [];
  for (let i = 0; i < nodeCount; i++) nodes.push(await startVirtualGateway(TOKEN, seed));
  if (nodeCount > 0) await foundQuorum(nodes.map(({ url }) => restStore({ url, token: TOKEN })));

  // The service has no `fetch` option. Closing the databases restores the global.
  const fetchDatabase = globalThis.fetch;
  const routes = new Map<string, { readonly link: Link; readonly databaseUrl: string }>();
  globalThis.fetch = async (url, init) => {
    const { origin, pathname } = new URL(String(url));
    const route = routes.get(origin);
    if (!route) throw new TypeError("fetch failed");
    return route.link.send(init, () =>
      fetchDatabase(route.databaseUrl + pathname, { ...init, signal: null }),
    );
  };

  function addRoute({ url: databaseUrl }: LockGateway, link: Link): Address {
    const url = `https://route-${++routeCount}.virtual`;
    routes.set(url, { link, databaseUrl });
    return { url, token: TOKEN };
  }

  return {
    nodes,
    connect: (linkTo) => [
      addRoute(main, linkTo(0)),
      ...nodes.map((node, i) => addRoute(node, linkTo(i + 1))),
    ],
    async [Symbol.asyncDispose]() {
      for (const database of [main, ...nodes]) await database.close();
    },
  };
}

export function createService([redis, ...nodes]: Addresses): ReturnType<typeof lockService> {
  return lockService({
    redis,
    ...(nodes.length > 0 && { nodes }),
    operatorKey: OPERATOR_KEY,
    history: false,
  });
}

import { cronCommands } from "../../packages/sdk/client/cron/index.ts";
import { createClient } from "../../packages/sdk/client/index.ts";
import { createLocks, quorumStore, restStore } from "../../packages/sdk/core/index.ts";
import { createCronOver, createOnceOver } from "../../packages/sdk/cron/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { KEY } from "../client/start-lock-service.ts";
import { useVirtualQuorum } from "../core/quorum/support/virtual-quorum.ts";
import { TOKEN } from "../support/fixture.ts";
import { clientsFor } from "./calls.ts";
import type { Link } from "./link.ts";
import type { Backend } from "./scenarios.ts";

/** Each way to reach a lock, in virtual time. */
export function useVirtualBackends() {
  const { nodes } = useVirtualQuorum();
  const MAIN_DATABASE = 3;
  const credentials = (node: number) => ({ url: nodes[node]?.url ?? "", token: TOKEN });
  const connectTo = (node: number, link: Link, latencyMs?: number) =>
    restStore({ ...credentials(node), fetch: link.wrapFetch(fetch, latencyMs) });
  let service: ReturnType<typeof lockService> | undefined;

  const fetchService: typeof fetch = async (url, init) => {
    service ??= lockService({ redis: credentials(MAIN_DATABASE), operatorKey: KEY, history: false });
    return service.fetch(new Request(url, init));
  };

  return {
    REST: { connect: (link) => clientsFor(connectTo(MAIN_DATABASE, link)) },
    "a quorum": {
      withdrawsSeparately: true,
      connect(link) {
        const quorum = quorumStore([0, 1, 2].map((node) => connectTo(node, link)));
        // With equal latency to the main database, the callers start voting together, which is when votes split.
        return clientsFor(connectTo(MAIN_DATABASE, link, 10), createLocks({ store: quorum }));
      },
    },
    "the lock service": {
      withdrawsSeparately: true,
      connect(link) {
        const locks = createClient({
          url: "https://service.virtual",
          token: KEY,
          fetch: link.wrapFetch(fetchService),
        });
        const backend = { commands: cronCommands(locks), locks };
        return { locks, once: createOnceOver(backend), cron: createCronOver(backend) };
      },
    },
  } satisfies Record<string, Backend>;
}

import { HoldfastError, type QuorumStore, quorumStore, restStore, type Store } from "@holdfast/sdk";
import type { Claim, LockCommands } from "@holdfast/sdk/commands";
import { checkKnown } from "@holdfast/sdk/internal";
import { type LockNode, OPTION_NAMES, type ValidatedOptions } from "../options/options.ts";
import { misconfigured, validationProblem } from "../problem-response.ts";
import { RedisClient } from "./redis-client.ts";

export interface QuorumNodes {
  readonly labels: readonly string[];
  readonly clients: readonly RedisClient[];
  /**
   * Cleanup on slow nodes continues after the response.
   *
   * @param stores - Overrides the nodes' stores.
   */
  storeFor(waitUntil: (promise: Promise<unknown>) => void, stores?: readonly Store[]): QuorumStore;
}

const QUORUM_OPTION_NAMES = ["maxTtlMs", "nodeTimeoutMs", "driftFactor", "writeBack", "restarts"];

export function createQuorumNodes({ nodes, quorum, namespace }: ValidatedOptions): QuorumNodes | undefined {
  const optionNames = OPTION_NAMES;
  if (nodes === undefined) {
    if (quorum !== undefined) throw misconfigured(`${optionNames.quorum} requires ${optionNames.nodes}.`);
    return undefined;
  }
  checkNodes(nodes);
  try {
    const options = checkKnown(quorum ?? {}, QUORUM_OPTION_NAMES, "option");
    const labels = nodes.map(({ label }, i) => label ?? `node-${i + 1}`);
    const stores = nodes.map(({ url, token }) => restStore({ url, token }));
    // Store node membership in the service's namespace, so all tenants share it. Otherwise each new tenant would have
    // to wait before the nodes could vote.
    const sharedOptions = { ...options, labels, membership: namespace };
    const storeFor: QuorumNodes["storeFor"] = (waitUntil, nodeStores = stores) =>
      quorumStore(nodeStores, { ...sharedOptions, waitUntil });
    storeFor(() => {}); // validates the options
    return { labels, clients: nodes.map((node) => new RedisClient(node)), storeFor };
  } catch (error) {
    if (!(error instanceof HoldfastError)) throw error;
    throw misconfigured(`${optionNames.nodes} or ${optionNames.quorum} is invalid: ${error.message}`);
  }
}

function checkNodes(nodes: readonly LockNode[]): void {
  const optionName = OPTION_NAMES.nodes;
  if (!Array.isArray(nodes) || nodes.length < 3 || nodes.length > 9)
    throw misconfigured(`${optionName} must be a list of 3 to 9 databases, each with a url and token.`);
  const urls = new Set<string>();
  for (const [i, node] of nodes.entries()) {
    const { url, token } = (node ?? {}) as Partial<LockNode>;
    if (!url || !token) throw misconfigured(`${optionName}: node ${i + 1} must have a url and a token.`);
    if (urls.has(url))
      throw misconfigured(
        `${optionName}: node ${i + 1} is listed twice, but each database can only vote once.`,
      );
    urls.add(url);
  }
}

/**
 * Matches `<owner>.<retry>` and captures the client's owner token.
 *
 * On a quorum, each acquire retry adds its own suffix to that token, so a failed retry can be withdrawn without
 * affecting the next. The token without the suffix covers all retries. It's also the attempt ID if the client didn't
 * provide one.
 */
const RETRY_OWNER_PATTERN = /^(.+)\.[\w-]{8}$/;
/** An owner token has at most 128 characters, including the retry suffix. */
const MAX_OWNER_LENGTH = 128 - ".12345678".length;

export function withOwnerLengthLimit(commands: LockCommands): LockCommands {
  return {
    ...commands,
    acquire: async (lockTarget, claim, ...rest) =>
      commands.acquire(lockTarget, checkOwnerLength(claim), ...rest),
    acquireAll: async (names, claim, ...rest) => commands.acquireAll(names, checkOwnerLength(claim), ...rest),
  };
}

function checkOwnerLength(claim: Claim): Claim {
  if (claim.owner.length <= MAX_OWNER_LENGTH) return claim;
  const detail = `must be at most ${MAX_OWNER_LENGTH} characters long for quorum (multi-node) locks.`;
  throw validationProblem([{ field: "owner", detail }]);
}

export function stripRetrySuffix(owner: string): string {
  return RETRY_OWNER_PATTERN.exec(owner)?.[1] ?? owner;
}

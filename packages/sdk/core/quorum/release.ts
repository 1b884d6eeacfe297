import type { Claim } from "../commands/target.ts";
import type { RunOptions } from "../store/store.ts";
import { noMajority } from "./node-errors.ts";
import { poll, type Question } from "./poll.ts";
import type { QuorumClient } from "./quorum.ts";
import { askAll } from "./round.ts";
import { withdrawVote } from "./vote.ts";

/**
 * Ends an attempt with all its tries on every node. Returns whether all names were held until now, as far as is known.
 *
 * @throws HoldfastError `unavailable` if no majority answers.
 */
export async function endAttempt(
  client: QuorumClient,
  names: readonly string[],
  attempt: Claim,
  options: RunOptions,
): Promise<boolean> {
  const { majority, nodes } = client;
  const question: Question = {
    count: names.length,
    // A vote that is left over blocks the name, so a node gets a second request even if it is not needed.
    retries: 1,
    ask: (node, nodeOptions) => withdrawVote(client, node, names, attempt, "final", nodeOptions),
  };
  const { results, errors } = await poll(client, question, options);
  if (results.includes(undefined) && errors.length > nodes.length - majority)
    throw noMajority(client, errors);
  // If it is undecided, the lease may have been held on a node that did not answer.
  return results.every((held) => held !== 0);
}

/** Ends the leases of a name on every node. Returns whether any node had one. */
export async function forceRelease(
  client: QuorumClient,
  name: string,
  attempt: string,
  holder: string | undefined,
  options: RunOptions,
): Promise<boolean> {
  const { values, errors } = await askAll(
    client,
    options,
    (node, nodeOptions) => client.commandsFor(node).forceRelease(name, attempt, nodeOptions, holder),
    (released) => (released ? "yes" : "no"),
  );
  if (values.length < client.majority) throw noMajority(client, errors);
  return values.includes(true);
}

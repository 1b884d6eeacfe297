import type { LeaseJSON } from "../../packages/sdk/core/index.ts";
import { ignoreFaultErrors } from "./classify-error.ts";
import { convert, type HoldContext, release, weightOf } from "./hold-lease.ts";
import { type Caller, sleep } from "./simulated-caller.ts";

const MAX_DELIVERY_MS = 1000;

/**
 * Sends a lease to another process, which adopts, uses, and releases it. The sender may convert the lease after
 * serializing it, and may be closed while the adopter works.
 *
 * @param renews - Whether the sender renews the lease. If so, the sender must be closed, or the lease would outlive a
 * crashed adopter.
 */
export async function handOver(sender: Caller, holding: HoldContext, renews: boolean): Promise<void> {
  const { random, record } = sender;
  const { op, held } = holding;
  const json: LeaseJSON = JSON.parse(JSON.stringify(held.handOver?.()));
  // A conversion that got no response could still change the lease without the adopter knowing.
  if (!(await convert(sender, holding)) || held.signal.aborted) return release(sender, holding);

  const peer = random.pick(sender.peers);
  record.handed(op, peer.client.name);
  sender.spawn(peer, () => adopt({ ...sender, ...peer }, holding, json));
  if (!renews && random.chance(0.7)) return;
  await sleep(sender, random.magnitude(1, Math.min(MAX_DELIVERY_MS, holding.ttlMs)));
  await restartClient(sender);
}

async function adopt(
  adopter: Caller,
  { op, lockRequest, ttlMs, holdMs }: HoldContext,
  json: LeaseJSON,
): Promise<void> {
  const { library, random, record } = adopter;
  await sleep(adopter, random.magnitude(1, MAX_DELIVERY_MS));
  const held = library.adopt?.(json, { renew: random.chance(0.5) });
  if (!held) return;
  const observe = () => record.observed(op, held, weightOf(held, lockRequest));
  observe();
  record.note({ type: "extending", op, ttlMs });
  await ignoreFaultErrors(held.extend());
  observe();
  await sleep(adopter, random.magnitude(0.2, 5) * holdMs);
  observe();
  await release(adopter, { op, held });
}

/**
 * Closes the caller's client, as in a graceful shutdown. The client's other callers lose their leases and pending
 * waits.
 */
export async function restartClient({ client, library, record }: Caller): Promise<void> {
  if (!library.restart) return;
  record.note({ type: "fault", what: "close()", breaks: "nothing", client: client.name, feltMs: 0 });
  await ignoreFaultErrors(library.restart());
}

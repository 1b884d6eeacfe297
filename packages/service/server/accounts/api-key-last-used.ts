import { inBackground } from "../background-tasks.ts";
import { awaitReply } from "../instance/database-replies.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import type { Service } from "../instance/service-state.ts";
import { mapPerService } from "../instance/service-state.ts";
import { lastUsedHashKey } from "./api-key-records.ts";

/** Records when each key was last used, to the minute, so that unused keys can be found and revoked. */

const WRITE_INTERVAL_MS = 60_000;

const getLastWriteTimes = /* @__PURE__ */ mapPerService<number>(2000);

export function recordKeyUse(c: ServiceContext): void {
  const { principal, service } = c.var;
  if (principal?.via !== "key") return;
  const now = Date.now();
  const lastWriteTimes = getLastWriteTimes(service);
  if (now - (lastWriteTimes.get(principal.id) ?? 0) < WRITE_INTERVAL_MS) return;
  lastWriteTimes.set(principal.id, now);
  inBackground(c)(awaitReply(service.redis.hset(lastUsedHashKey(service), { [principal.id]: now })));
}

export async function readLastUsedTimes(
  service: Service,
  ids: readonly string[],
): Promise<Map<string, number>> {
  if (ids.length === 0) return new Map();
  const reply: unknown = await awaitReply(service.redis.hmget(lastUsedHashKey(service), ...ids));
  const timestamps = Array.isArray(reply) ? reply : [];
  return new Map(
    ids.flatMap((id, i) => {
      const lastUsedAt = Number(timestamps[i] ?? Number.NaN);
      return Number.isSafeInteger(lastUsedAt) && lastUsedAt > 0 ? [[id, lastUsedAt]] : [];
    }),
  );
}

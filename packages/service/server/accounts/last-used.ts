import { inBackground } from "../background.ts";
import type { ServiceContext } from "../instance/context.ts";
import { awaitReply } from "../instance/database.ts";
import type { Service } from "../instance/service.ts";
import { mapPerService } from "../instance/service.ts";
import { usesKey } from "./key-records.ts";

/** Records when each key was last used, to the minute, so that unused keys can be found and revoked. */

const EVERY_MS = 60_000;

const noted = /* @__PURE__ */ mapPerService<number>(2000);

export function noteUse(c: ServiceContext): void {
  const { principal, service } = c.var;
  if (principal?.via !== "key") return;
  const now = Date.now();
  const known = noted(service);
  if (now - (known.get(principal.id) ?? 0) < EVERY_MS) return;
  known.set(principal.id, now);
  inBackground(c)(awaitReply(service.redis.hset(usesKey(service), { [principal.id]: now })));
}

export async function lastUses(service: Service, ids: readonly string[]): Promise<Map<string, number>> {
  if (ids.length === 0) return new Map();
  const answer: unknown = await awaitReply(service.redis.hmget(usesKey(service), ...ids));
  const moments = Array.isArray(answer) ? answer : [];
  return new Map(
    ids.flatMap((id, i) => {
      const at = Number(moments[i] ?? Number.NaN);
      return Number.isSafeInteger(at) && at > 0 ? [[id, at]] : [];
    }),
  );
}

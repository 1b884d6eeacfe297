import type { LockGateway } from "../../../support/virtual-time/socketless-gateway.ts";
import type { StoredKey } from "../fixture-file.ts";

/** Reads every key, with its TTL as of `now`. */
export async function readKeys(gateway: LockGateway, now: number): Promise<StoredKey[]> {
  const keys: StoredKey[] = [];
  for (const key of ((await gateway.command("KEYS", "*")) as string[]).sort()) {
    const type = await gateway.command("TYPE", key);
    const expiresAt = Number(await gateway.command("PEXPIRETIME", key));
    const value = await readValue(gateway, String(type), key);
    if (JSON.stringify(value).includes("\ufffd"))
      throw new Error(`${key} isn't text, so JSON can't hold it.`);
    keys.push({ key, type, ttlMs: expiresAt === -1 ? null : expiresAt - now, value } as StoredKey);
  }
  return keys;
}

async function readValue({ command }: LockGateway, type: string, key: string): Promise<unknown> {
  if (type === "string") return command("GET", key);
  if (type === "list") return command("LRANGE", key, 0, -1);
  if (type === "set") return command("SMEMBERS", key);
  if (type === "hash") return toObject(await command("HGETALL", key));
  if (type === "zset") return toObject(await command("ZRANGE", key, 0, -1, "WITHSCORES"));
  if (type === "stream") return command("XRANGE", key, "-", "+");
  throw new Error(`${key} has the type ${type}, which fixtures can't hold.`);
}

function toObject(reply: unknown): Record<string, unknown> {
  const items = reply as readonly string[];
  return Object.fromEntries(items.flatMap((name, i) => (i % 2 === 0 ? [[name, items[i + 1]]] : [])));
}

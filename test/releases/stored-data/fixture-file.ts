/** A Redis key in a form that any server version can load, unlike `DUMP`. */
export type StoredKey = {
  readonly key: string;
  /** `null` if the key never expires. */
  readonly ttlMs: number | null;
} & (
  | { readonly type: "string"; readonly value: string }
  | { readonly type: "list" | "set"; readonly value: readonly string[] }
  /** A sorted set maps members to scores, which stay strings to keep their precision. */
  | { readonly type: "hash" | "zset"; readonly value: Readonly<Record<string, string>> }
  | { readonly type: "stream"; readonly value: readonly (readonly [id: string, fields: readonly string[]])[] }
);

/** What one scenario left in empty databases. */
export interface Recording<Expected = unknown> {
  /** The servers' time, which TTLs count from. */
  readonly now: number;
  /** What the recorded build returned to its caller, such as leases and API keys. */
  readonly expected: Expected;
  /** Each server's keys. Only a quorum has more than one server. */
  readonly servers: readonly (readonly StoredKey[])[];
}

/** Recordings by scenario name. */
export type FixtureFile = Readonly<Record<string, Recording>>;

export function fixtureUrl(commit: string): URL {
  return new URL(`fixtures/${commit}.json`, import.meta.url);
}

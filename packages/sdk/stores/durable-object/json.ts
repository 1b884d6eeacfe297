// JSON encoding for rows and calls that preserves maps, `Infinity`, and `undefined` in arrays. Each becomes an object
// with a `$` key. User objects that have this key are wrapped too, to avoid ambiguity.

type Tagged =
  | { readonly $: "Map" | "Object"; readonly entries: [string, unknown][] }
  | { readonly $: "Infinity" | "undefined" };

export function encode(value: unknown): string {
  return JSON.stringify(value, tag);
}

export function decode(text: string): unknown {
  return JSON.parse(text, untag);
}

function tag(this: unknown, _key: string, value: unknown): unknown {
  if (value instanceof Map) return { $: "Map", entries: [...value] };
  if (value === Number.POSITIVE_INFINITY) return { $: "Infinity" };
  if (value === undefined && Array.isArray(this)) return { $: "undefined" };
  return isTagged(value) ? { $: "Object", entries: Object.entries(value) } : value;
}

function untag(_key: string, value: unknown): unknown {
  // When this reviver returns `undefined`, `JSON.parse` leaves a hole in the array. Spreading fills the holes, which
  // `map` would otherwise skip.
  if (Array.isArray(value)) return [...value];
  if (!isTagged(value)) return value;
  if (value.$ === "Map") return new Map(value.entries);
  if (value.$ === "Object") return Object.fromEntries(value.entries);
  return value.$ === "Infinity" ? Number.POSITIVE_INFINITY : undefined;
}

function isTagged(value: unknown): value is Tagged {
  return typeof value === "object" && value !== null && Object.hasOwn(value, "$");
}

// Encodes rows and calls as JSON. Plain JSON loses maps, `Infinity`, and `undefined` array elements, so each of those
// is encoded as an object with a `$` key. A user's object that already has a `$` key is wrapped too, so it isn't
// mistaken for one of them.

type TaggedValue =
  | { readonly $: "Map" | "Object"; readonly entries: [string, unknown][] }
  | { readonly $: "Infinity" | "undefined" };

export function encodeTaggedJson(value: unknown): string {
  return JSON.stringify(value, tagReplacer);
}

export function decodeTaggedJson(text: string): unknown {
  return JSON.parse(text, untagReviver);
}

function tagReplacer(this: unknown, _key: string, value: unknown): unknown {
  if (value instanceof Map) return { $: "Map", entries: [...value] };
  if (value === Number.POSITIVE_INFINITY) return { $: "Infinity" };
  if (value === undefined && Array.isArray(this)) return { $: "undefined" };
  return isTagged(value) ? { $: "Object", entries: Object.entries(value) } : value;
}

function untagReviver(_key: string, value: unknown): unknown {
  // When this reviver returns `undefined`, `JSON.parse` leaves a hole in the array. A later `map` call would skip that
  // element, so spread the array to fill its holes with `undefined`.
  if (Array.isArray(value)) return [...value];
  if (!isTagged(value)) return value;
  if (value.$ === "Map") return new Map(value.entries);
  if (value.$ === "Object") return Object.fromEntries(value.entries);
  return value.$ === "Infinity" ? Number.POSITIVE_INFINITY : undefined;
}

function isTagged(value: unknown): value is TaggedValue {
  return typeof value === "object" && value !== null && Object.hasOwn(value, "$");
}

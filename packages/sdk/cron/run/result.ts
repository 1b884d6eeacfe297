import { HoldfastError } from "../../core/index.ts";

// A result is stored as JSON. Values that JSON would change, such as a Date or a BigInt, are listed beside it with
// their paths and types. So earlier versions, which do not know the list, still read plain JSON.

/** A result as the store keeps it. */
export interface StoredResult {
  /** `null` for `undefined`, and if it cannot be stored. */
  readonly json: string | null;
  /** The JSON of the list, if it is not empty. */
  readonly types?: string | undefined;
  /** Why the result cannot be stored. */
  readonly refusal?: string | undefined;
}

type Path = readonly (string | number)[];

interface Codec {
  matches(value: unknown): boolean;
  /** Returns a value that is encoded in turn. */
  encode(value: never): unknown;
  decode(encoded: never): unknown;
}

const CODECS: Readonly<Record<string, Codec>> = {
  undefined: { matches: (value) => value === undefined, encode: () => undefined, decode: () => undefined },
  number: {
    matches: (value) => typeof value === "number" && !Number.isFinite(value),
    encode: String,
    decode: Number,
  },
  bigint: { matches: (value) => typeof value === "bigint", encode: String, decode: BigInt },
  Date: {
    matches: (value) => value instanceof Date,
    encode: (date: Date) => date.toJSON(),
    decode: (text: string | null) => new Date(text ?? Number.NaN),
  },
  URL: { matches: (value) => value instanceof URL, encode: String, decode: (text: string) => new URL(text) },
  Map: {
    matches: (value) => value instanceof Map,
    encode: (map: Map<unknown, unknown>) => [...map],
    decode: (entries: [unknown, unknown][]) => new Map(entries),
  },
  Set: {
    matches: (value) => value instanceof Set,
    encode: (set: Set<unknown>) => [...set],
    decode: (values: unknown[]) => new Set(values),
  },
  Buffer: {
    matches: (value) => nodeBuffer()?.isBuffer(value) === true,
    encode: (buffer: { toJSON(): unknown }) => buffer.toJSON(),
    decode: ({ data }: { data: number[] }) => (nodeBuffer() ?? Uint8Array).from(data),
  },
  Uint8Array: {
    matches: (value) => value instanceof Uint8Array,
    encode: (bytes: Uint8Array) => [...bytes],
    decode: (bytes: number[]) => Uint8Array.from(bytes),
  },
};

/** Only where the runtime has it. */
function nodeBuffer(): { isBuffer(value: unknown): boolean; from(bytes: number[]): Uint8Array } | undefined {
  return Reflect.get(globalThis, "Buffer");
}

/** Never throws: the work is done, whatever it has returned. */
export function encodeResult(result: unknown, maxLength: number): StoredResult {
  if (result === undefined) return { json: null };
  const walk: Walk = { typed: [], parents: new Set(), values: 0, maxLength };
  let json: string | undefined;
  try {
    json = JSON.stringify(toJsonValue(result, [], walk));
  } catch (error) {
    return { json: null, refusal: error instanceof Error ? error.message : "it cannot be read" };
  }
  if (json === undefined) return { json: null, refusal: "it is not data" };
  const types = walk.typed.length > 0 ? JSON.stringify(walk.typed) : undefined;
  if (json.length > maxLength)
    return { json: null, refusal: `it has ${json.length} characters of JSON, of at most ${maxLength}` };
  if (types !== undefined && types.length > MAX_TYPES_LENGTH)
    return { json: null, refusal: "it has too many values that are not JSON" };
  return { json, types };
}

const MAX_TYPES_LENGTH = 1_000_000;

/** The state of one pass through a result. */
interface Walk {
  /** From the inside out, which is the order in which the values can be restored. */
  readonly typed: [Path, string][];
  readonly parents: Set<unknown>;
  readonly maxLength: number;
  /** The values without parts so far. Each takes at least one character. */
  values: number;
}

function toJsonValue(value: unknown, path: Path, walk: Walk): unknown {
  // Reading a large result to its end would block the thread, and with it the renewal of the lease.
  if (isPlainValue(value)) {
    if (++walk.values > walk.maxLength)
      throw new Error(`it has more than ${walk.maxLength} characters of JSON`);
    return value;
  }
  const { typed, parents } = walk;
  if (parents.has(value)) throw new Error("it contains itself");
  const inner = (part: unknown, partPath: Path) => {
    parents.add(value);
    const encoded = toJsonValue(part, partPath, walk);
    parents.delete(value);
    return encoded;
  };
  const [type, codec] = Object.entries(CODECS).find(([, { matches }]) => matches(value)) ?? [];
  if (type !== undefined && codec) {
    const encoded = value === undefined ? undefined : inner(codec.encode(value as never), path);
    typed.push([path, type]);
    return encoded;
  }
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return Array.from(value, (part, i) => inner(part, [...path, i]));
  const { toJSON } = value as { toJSON?: unknown };
  const data: unknown = typeof toJSON === "function" ? toJSON.call(value) : value;
  if (data !== value) return inner(data, path);
  if (hidesItsContent(value)) throw new Error(`it contains a ${className(value)}`);
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, inner(part, [...path, key])]));
}

function isPlainValue(value: unknown): boolean {
  return value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value);
}

/** Whether an object has content that is not in its fields, as a Response or an Error does. */
function hidesItsContent(value: object): boolean {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return false;
  // Built-in classes have this tag. Instances of the caller's own classes are stored as their fields.
  return value instanceof Error || Symbol.toStringTag in value || Object.keys(value).length === 0;
}

/** Prefers the platform's name, since libraries replace some classes by their own. */
function className(value: { readonly [Symbol.toStringTag]?: string }): string {
  return value[Symbol.toStringTag] ?? value.constructor.name;
}

/** @throws HoldfastError `unavailable` if something else has written the record. */
export function decodeResult(json: string | null, types?: string): unknown {
  if (json === null) return undefined;
  try {
    const root = { value: JSON.parse(json) as unknown };
    for (const [path, type] of JSON.parse(types ?? "[]") as [Path, string][])
      restore(root, ["value", ...path], type);
    return root.value;
  } catch {
    throw new HoldfastError("unavailable", "the stored result is not JSON.");
  }
}

/** Follows own fields only, so that a key such as `__proto__` stays data. */
function restore(root: object, path: Path, type: string): void {
  const own = (parent: object, key: string | number) => Object.getOwnPropertyDescriptor(parent, key)?.value;
  const parent: object = path.slice(0, -1).reduce(own, root);
  const key = path.at(-1) ?? "";
  // A type of a later version stays JSON.
  if (!Object.hasOwn(CODECS, type)) return;
  const value = CODECS[type]?.decode(own(parent, key) as never);
  Object.defineProperty(parent, key, { value, enumerable: true, writable: true, configurable: true });
}

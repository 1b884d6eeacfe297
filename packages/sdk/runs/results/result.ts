import { HoldfastError } from "../../core/index.ts";
import { FIRST_NOTATION, type Notation, WHOLE_NOTATION } from "./codecs.ts";

// A result is stored as JSON. Values that JSON would change, such as a Date or a BigInt, are listed beside it with
// their paths and types. So legacy builds, which do not know the list, still read plain JSON.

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

/** Never throws: the work is done, whatever it has returned. */
export function encodeResult(result: unknown, maxLength: number, notation = FIRST_NOTATION): StoredResult {
  if (result === undefined) return { json: null };
  const codecs = Object.entries(notation);
  const walk: Walk = {
    codecs,
    path: [],
    typed: [],
    parents: new Set(),
    length: 0,
    typesLength: 1,
    maxLength,
  };
  let json: string | undefined;
  try {
    json = JSON.stringify(toJsonValue(result, walk));
  } catch (error) {
    return refusalFor(error);
  }
  if (json === undefined) return { json: null, refusal: "it is not data" };
  if (json.length > maxLength)
    return { json: null, refusal: `it has ${json.length} characters of JSON, of at most ${maxLength}` };
  return { json, types: walk.typed.length > 0 ? `[${walk.typed.join()}]` : undefined };
}

export function refusalFor(error: unknown): StoredResult {
  return { json: null, refusal: error instanceof Error ? error.message : "it cannot be read" };
}

const MAX_TYPES_LENGTH = 1_000_000;

/**
 * The state of one pass through a result. The pass ends at the limits: reading a large result to its end would block
 * the thread, and with it the renewal of the lease.
 */
interface Walk {
  readonly codecs: readonly [string, Notation[string]][];
  /** Where the current value is. */
  readonly path: Path[number][];
  /** Paths with their types, as JSON. From the inside out, which is the order in which the values can be restored. */
  readonly typed: string[];
  readonly parents: Set<unknown>;
  readonly maxLength: number;
  /** The values so far take at least this many characters. */
  length: number;
  typesLength: number;
}

function toJsonValue(value: unknown, walk: Walk): unknown {
  if (isPlainValue(value)) {
    count(walk, typeof value === "string" ? value.length + 1 : 1);
    return value;
  }
  if (walk.parents.has(value)) throw new Error("it contains itself");
  walk.parents.add(value);
  const encoded = encodeByType(value, walk);
  walk.parents.delete(value);
  return encoded;
}

function encodeByType(value: unknown, walk: Walk): unknown {
  const [type, codec] = walk.codecs.find(([, { matches }]) => matches(value)) ?? [];
  if (type !== undefined && codec) {
    checkRoom(walk, codec.minLength?.(value as never) ?? 0);
    const encoded = value === undefined ? undefined : toJsonValue(codec.encode(value as never), walk);
    noteType(walk, type);
    return encoded;
  }
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) {
    count(walk, 2);
    return Array.from(value, (part, i) => encodePart(i, part, walk));
  }
  const { toJSON } = value as { toJSON?: unknown };
  const data: unknown = typeof toJSON === "function" ? toJSON.call(value) : value;
  if (data !== value) return toJsonValue(data, walk);
  if (hidesItsContent(value)) throw new Error(`it contains a ${className(value)}`);
  count(walk, 2);
  return Object.fromEntries(
    Object.keys(value).map((key) => [key, encodePart(key, Reflect.get(value, key), walk)]),
  );
}

function encodePart(key: string | number, part: unknown, walk: Walk): unknown {
  walk.path.push(key);
  const encoded = toJsonValue(part, walk);
  walk.path.pop();
  // JSON leaves out a field without a value.
  const hasValue = !["undefined", "function", "symbol"].includes(typeof encoded);
  if (typeof key === "string" && hasValue) count(walk, key.length + '"":'.length);
  return encoded;
}

function count(walk: Walk, characters: number): void {
  checkRoom(walk, characters);
  walk.length += characters;
}

function checkRoom({ length, maxLength }: Walk, characters: number): void {
  if (length + characters > maxLength) throw new Error(`it has more than ${maxLength} characters of JSON`);
}

function noteType(walk: Walk, type: string): void {
  const entry = JSON.stringify([walk.path, type]);
  walk.typed.push(entry);
  walk.typesLength += entry.length + 1;
  if (walk.typesLength > MAX_TYPES_LENGTH) throw new Error("it has too many values that are not JSON");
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
  if (!Object.hasOwn(WHOLE_NOTATION, type)) return;
  const value = WHOLE_NOTATION[type]?.decode(own(parent, key) as never);
  Object.defineProperty(parent, key, { value, enumerable: true, writable: true, configurable: true });
}

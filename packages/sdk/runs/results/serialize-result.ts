import { HoldfastError } from "../../core/index.ts";
import { ALL_CODECS, BASIC_CODECS, type Codecs } from "./value-codecs.ts";

// Results are stored as JSON. Values that JSON would change, such as a Date or BigInt, are listed separately by path
// and type, so a reader that ignores the list still gets plain JSON.

export interface StoredResult {
  /** `null` if the result is `undefined` or can't be stored. */
  readonly json: string | null;
  /** The type list as JSON, unless it's empty. */
  readonly types?: string | undefined;
  readonly dropReason?: string | undefined;
}

type ValuePath = readonly (string | number)[];

/** Never throws, because the work is done regardless of what it returned. */
export function encodeResult(result: unknown, maxLength: number, codecsByType = BASIC_CODECS): StoredResult {
  if (result === undefined) return { json: null };
  const codecs = Object.entries(codecsByType);
  const encoderState: EncoderState = {
    codecs,
    path: [],
    typeEntries: [],
    ancestors: new Set(),
    length: 0,
    typesLength: 1,
    maxLength,
  };
  let json: string | undefined;
  try {
    json = JSON.stringify(toJsonValue(result, encoderState));
  } catch (error) {
    return unstorableResult(error);
  }
  if (json === undefined) return { json: null, dropReason: "it is not serializable" };
  if (json.length > maxLength)
    return {
      json: null,
      dropReason: `its JSON has ${json.length} characters, but the limit is ${maxLength}`,
    };
  return {
    json,
    types: encoderState.typeEntries.length > 0 ? `[${encoderState.typeEntries.join()}]` : undefined,
  };
}

export function unstorableResult(error: unknown): StoredResult {
  return { json: null, dropReason: error instanceof Error ? error.message : "it cannot be read" };
}

const MAX_TYPES_LENGTH = 1_000_000;

/**
 * Traversal stops at the size limits because walking all of a large result would block the thread and delay lease
 * renewal.
 */
interface EncoderState {
  readonly codecs: readonly [string, Codecs[string]][];
  readonly path: ValuePath[number][];
  /** Paths and their types as JSON, innermost first, which is the order they're restored in. */
  readonly typeEntries: string[];
  readonly ancestors: Set<unknown>;
  readonly maxLength: number;
  /** A lower bound on the JSON length so far. */
  length: number;
  typesLength: number;
}

function toJsonValue(value: unknown, encoderState: EncoderState): unknown {
  if (isPlainValue(value)) {
    addLength(encoderState, typeof value === "string" ? value.length + 1 : 1);
    return value;
  }
  if (encoderState.ancestors.has(value)) throw new Error("it has a circular reference");
  encoderState.ancestors.add(value);
  const jsonValue = encodeByType(value, encoderState);
  encoderState.ancestors.delete(value);
  return jsonValue;
}

function encodeByType(value: unknown, encoderState: EncoderState): unknown {
  const [type, codec] = encoderState.codecs.find(([, { matches }]) => matches(value)) ?? [];
  if (type !== undefined && codec) {
    checkLength(encoderState, codec.minLength?.(value as never) ?? 0);
    const jsonValue =
      value === undefined ? undefined : toJsonValue(codec.encode(value as never), encoderState);
    recordType(encoderState, type);
    return jsonValue;
  }
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) {
    // The brackets and commas.
    addLength(encoderState, value.length + 1);
    return Array.from(value, (child, i) => encodeChild(i, child, encoderState));
  }
  const { toJSON } = value as { toJSON?: unknown };
  const toJsonResult: unknown = typeof toJSON === "function" ? toJSON.call(value) : value;
  if (toJsonResult !== value) return toJsonValue(toJsonResult, encoderState);
  if (hasNonFieldContent(value)) throw new Error(`it contains a ${classNameOf(value)}`);
  addLength(encoderState, 2);
  return Object.fromEntries(
    Object.keys(value).map((key) => [key, encodeChild(key, Reflect.get(value, key), encoderState)]),
  );
}

function encodeChild(key: string | number, child: unknown, encoderState: EncoderState): unknown {
  encoderState.path.push(key);
  const jsonValue = toJsonValue(child, encoderState);
  encoderState.path.pop();
  // JSON omits fields without a value, so their keys don't count toward the length.
  const hasValue = !["undefined", "function", "symbol"].includes(typeof jsonValue);
  if (typeof key === "string" && hasValue) addLength(encoderState, key.length + '"":'.length);
  return jsonValue;
}

function addLength(encoderState: EncoderState, addedLength: number): void {
  checkLength(encoderState, addedLength);
  encoderState.length += addedLength;
}

function checkLength({ length, maxLength }: EncoderState, addedLength: number): void {
  if (length + addedLength > maxLength) throw new Error(`its JSON exceeds ${maxLength} characters`);
}

function recordType(encoderState: EncoderState, type: string): void {
  // A property's name is counted after its value, and copying a huge one could exhaust the heap.
  if (encoderState.path.some((key) => String(key).length > MAX_TYPES_LENGTH))
    throw new Error("it has a property name that's too long");
  const typeEntry = JSON.stringify([encoderState.path, type]);
  encoderState.typeEntries.push(typeEntry);
  encoderState.typesLength += typeEntry.length + 1;
  if (encoderState.typesLength > MAX_TYPES_LENGTH) throw new Error("it has too many non-JSON values");
}

function isPlainValue(value: unknown): boolean {
  return value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value);
}

/** Whether an object has content outside its fields, like a Response or Error. */
function hasNonFieldContent(value: object): boolean {
  const prototype = Object.getPrototypeOf(value);
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return false;
  // `Symbol.toStringTag` identifies built-in classes. Instances of user classes are stored as their fields.
  return value instanceof Error || Symbol.toStringTag in value || Object.keys(value).length === 0;
}

/** Prefers the built-in name because libraries replace some classes with their own. */
function classNameOf(value: { readonly [Symbol.toStringTag]?: string }): string {
  return value[Symbol.toStringTag] ?? value.constructor.name;
}

/** @throws HoldfastError `unavailable` if the result can't be decoded, which means something else wrote the record. */
export function decodeResult(json: string | null, types?: string): unknown {
  if (json === null) return undefined;
  try {
    const rootWrapper = { value: JSON.parse(json) as unknown };
    for (const [path, type] of JSON.parse(types ?? "[]") as [ValuePath, string][])
      restoreTypedValue(rootWrapper, ["value", ...path], type);
    return rootWrapper.value;
  } catch {
    throw new HoldfastError("unavailable", "the stored result is not JSON.");
  }
}

/** Follows only own properties, so keys like `__proto__` are treated as data. */
function restoreTypedValue(rootWrapper: object, path: ValuePath, type: string): void {
  const getOwnProperty = (parent: object, key: string | number) =>
    Object.getOwnPropertyDescriptor(parent, key)?.value;
  const parent: object = path.slice(0, -1).reduce(getOwnProperty, rootWrapper);
  const key = path.at(-1) ?? "";
  // Leave types from newer versions as plain JSON.
  if (!Object.hasOwn(ALL_CODECS, type)) return;
  const value = ALL_CODECS[type]?.decode(getOwnProperty(parent, key) as never);
  Object.defineProperty(parent, key, { value, enumerable: true, writable: true, configurable: true });
}

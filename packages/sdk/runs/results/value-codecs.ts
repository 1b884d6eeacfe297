import { type Bytes, fromBase64, getNodeBuffer, toBase64 } from "./base64.ts";

export interface Codec {
  matches(value: unknown): boolean;
  /** A lower bound on the JSON length, for values that are expensive to encode. */
  minLength?(value: never): number;
  /** The return value is encoded recursively. */
  encode(value: never): unknown;
  decode(encoded: never): unknown;
}

/** Codecs, keyed by the type name stored with their values. The first match wins. */
export type Codecs = Readonly<Record<string, Codec>>;

const collectionSize = (collection: { size: number }) => collection.size;
const byteLength = (bytes: Bytes) => bytes.byteLength;

/**
 * The codecs of job results. Bytes are stored as number arrays, at up to four characters per byte. `once` results in
 * formats up to ad821b55's use these too.
 */
export const BASIC_CODECS: Codecs = {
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
    minLength: collectionSize,
    encode: (map: Map<unknown, unknown>) => [...map],
    decode: (entries: [unknown, unknown][]) => new Map(entries),
  },
  Set: {
    matches: (value) => value instanceof Set,
    minLength: collectionSize,
    encode: (set: Set<unknown>) => [...set],
    decode: (values: unknown[]) => new Set(values),
  },
  Buffer: {
    matches: isBuffer,
    minLength: byteLength,
    encode: (buffer: { toJSON(): unknown }) => buffer.toJSON(),
    decode: ({ data }: { data: number[] }) => toBuffer(data),
  },
  Uint8Array: {
    matches: (value) => value instanceof Uint8Array,
    minLength: byteLength,
    encode: (bytes: Uint8Array) => [...bytes],
    decode: (bytes: number[]) => Uint8Array.from(bytes),
  },
};

export class BufferedResponse {
  readonly init: ResponseInit;
  readonly body: Uint8Array<ArrayBuffer> | null;

  constructor(init: ResponseInit, body: Uint8Array<ArrayBuffer> | null) {
    this.init = init;
    this.body = body;
  }
}

const BUFFER_VIEW_NAMES = [
  "Uint8Array",
  "Uint8ClampedArray",
  "Uint16Array",
  "Uint32Array",
  "BigUint64Array",
  "Int8Array",
  "Int16Array",
  "Int32Array",
  "BigInt64Array",
  "Float16Array",
  "Float32Array",
  "Float64Array",
  "DataView",
];

export const ALL_CODECS: Codecs = /* @__PURE__ */ createAllCodecs();

function createAllCodecs(): Codecs {
  const bufferViewCodecs = BUFFER_VIEW_NAMES.map((name) => {
    const toBufferView = (bytes: Uint8Array) => new (Reflect.get(globalThis, name))(bytes.buffer);
    return [`base64 ${name}`, base64Codec(hasTypeTag(name), toBufferView)];
  });
  return {
    Response: {
      matches: (value) => value instanceof BufferedResponse,
      encode: ({ init, body }: BufferedResponse) => ({ ...init, body }),
      decode: ({ body, ...init }: ResponseInit & Pick<BufferedResponse, "body">) => new Response(body, init),
    } satisfies Codec,
    "base64 ArrayBuffer": base64Codec(hasTypeTag("ArrayBuffer"), (bytes) => bytes.buffer),
    "base64 Buffer": base64Codec(isBuffer, toBuffer),
    ...Object.fromEntries(bufferViewCodecs),
    ...BASIC_CODECS,
  };
}

function base64Codec(matches: Codec["matches"], fromBytes: (bytes: Uint8Array) => unknown): Codec {
  return {
    matches,
    minLength: byteLength,
    encode: toBase64,
    decode: (text: string) => fromBytes(fromBase64(text)),
  };
}

/** Matches by tag because sandboxes, such as test runners, have their own classes. */
function hasTypeTag(name: string): Codec["matches"] {
  return (value) => (value as { [Symbol.toStringTag]?: string } | undefined)?.[Symbol.toStringTag] === name;
}

function isBuffer(value: unknown): boolean {
  return getNodeBuffer()?.isBuffer(value) === true;
}

function toBuffer(bytes: ArrayLike<number>): Uint8Array {
  return getNodeBuffer()?.from(bytes) ?? Uint8Array.from(bytes);
}

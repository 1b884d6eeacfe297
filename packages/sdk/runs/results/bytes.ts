/** Node's `Buffer`, if the runtime provides it. */
export function nodeBuffer():
  | { isBuffer(value: unknown): boolean; from(bytes: ArrayLike<number>): Uint8Array }
  | undefined {
  return Reflect.get(globalThis, "Buffer");
}

export type Bytes = ArrayBuffer | ArrayBufferView;

/** Stays within the function argument limit. A multiple of 3, so only the last part is padded. */
const BYTES_PER_PART = 3 * 4096;

export function toBase64(value: Bytes): string {
  const bytes = ArrayBuffer.isView(value)
    ? new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
    : new Uint8Array(value);
  let text = "";
  for (let at = 0; at < bytes.length; at += BYTES_PER_PART)
    text += btoa(String.fromCharCode(...bytes.subarray(at, at + BYTES_PER_PART)));
  return text;
}

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const characters = atob(text);
  const bytes = new Uint8Array(characters.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = characters.charCodeAt(at);
  return bytes;
}

export function nodeBuffer():
  | { isBuffer(value: unknown): boolean; from(bytes: ArrayLike<number>): Uint8Array }
  | undefined {
  return Reflect.get(globalThis, "Buffer");
}

export type Bytes = ArrayBuffer | ArrayBufferView;

/**
 * Small enough to pass each byte as an argument to `String.fromCharCode`. It's a multiple of 3, so only the last part
 * gets base64 padding.
 */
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

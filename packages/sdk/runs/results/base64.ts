export function getNodeBuffer():
  | { isBuffer(value: unknown): boolean; from(bytes: ArrayLike<number>): Uint8Array }
  | undefined {
  return Reflect.get(globalThis, "Buffer");
}

export type Bytes = ArrayBuffer | ArrayBufferView;

/**
 * Small enough to pass each byte as an argument to `String.fromCharCode`. It's a multiple of 3, so only the last part
 * gets base64 padding.
 */
const BYTES_PER_CHUNK = 3 * 4096;

export function toBase64(value: Bytes): string {
  const bytes = ArrayBuffer.isView(value)
    ? new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
    : new Uint8Array(value);
  let base64 = "";
  for (let offset = 0; offset < bytes.length; offset += BYTES_PER_CHUNK)
    base64 += btoa(String.fromCharCode(...bytes.subarray(offset, offset + BYTES_PER_CHUNK)));
  return base64;
}

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const binaryString = atob(text);
  const bytes = new Uint8Array(binaryString.length);
  for (let offset = 0; offset < bytes.length; offset++) bytes[offset] = binaryString.charCodeAt(offset);
  return bytes;
}

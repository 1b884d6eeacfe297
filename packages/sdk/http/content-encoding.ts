import type { Bytes } from "./body-streams.ts";

// A stored response may be compressed with an encoding that the retry doesn't accept.

/** Whether `Accept-Encoding` allows an encoding. A missing header allows none. */
export function acceptsEncoding(header: string | null, encoding: string): boolean {
  const encodingEntries = (header ?? "").toLowerCase().replaceAll(/\s/g, "").split(",");
  const findEncodingEntry = (name: string) =>
    encodingEntries.find((encodingEntry) => encodingEntry.split(";")[0] === name);
  const matchingEntry = findEncodingEntry(encoding) ?? findEncodingEntry("*");
  return matchingEntry !== undefined && !/;q=0(\.0*)?$/.test(matchingEntry);
}

type Zlib = Partial<Record<string, (bytes: Bytes) => Bytes>>;

/** `DecompressionStream` lacks these in most runtimes. */
const ZLIB_METHODS: Partial<Record<string, string>> = {
  br: "brotliDecompressSync",
  zstd: "zstdDecompressSync",
};

/**
 * Returns the decompressed body, or `undefined` on failure. It fails in a Worker, for example, where the body is still
 * uncompressed because Cloudflare applies `Content-Encoding` later.
 */
export async function decompress(bytes: Bytes, encoding: string): Promise<Bytes | undefined> {
  try {
    const zlibMethod = ZLIB_METHODS[encoding];
    if (zlibMethod) return loadNodeZlib()?.[zlibMethod]?.(bytes);
    const decompressedStream = new Blob([bytes])
      .stream()
      .pipeThrough(new DecompressionStream(encoding as "gzip"));
    return new Uint8Array(await new Response(decompressedStream).arrayBuffer());
  } catch {
    return undefined;
  }
}

/** Avoids an import, which would break bundles for other runtimes. */
function loadNodeZlib(): Zlib | undefined {
  const { process } = globalThis as { process?: { getBuiltinModule?(name: string): unknown } };
  return process?.getBuiltinModule?.("node:zlib") as Zlib | undefined;
}

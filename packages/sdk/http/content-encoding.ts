import type { Bytes } from "./body-streams.ts";

// A stored response may be compressed with an encoding that the retry doesn't accept.

/** Whether `Accept-Encoding` allows an encoding. A missing header allows none. */
export function acceptsEncoding(header: string | null, encoding: string): boolean {
  const entries = (header ?? "").toLowerCase().replaceAll(/\s/g, "").split(",");
  const entryFor = (name: string) => entries.find((entry) => entry.split(";")[0] === name);
  const entry = entryFor(encoding) ?? entryFor("*");
  return entry !== undefined && !/;q=0(\.0*)?$/.test(entry);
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
    if (zlibMethod) return nodeZlib()?.[zlibMethod]?.(bytes);
    const decompressedStream = new Blob([bytes])
      .stream()
      .pipeThrough(new DecompressionStream(encoding as "gzip"));
    return new Uint8Array(await new Response(decompressedStream).arrayBuffer());
  } catch {
    return undefined;
  }
}

/** Avoids an import, which would break bundles for other runtimes. */
function nodeZlib(): Zlib | undefined {
  const { process } = globalThis as { process?: { getBuiltinModule?(name: string): unknown } };
  return process?.getBuiltinModule?.("node:zlib") as Zlib | undefined;
}

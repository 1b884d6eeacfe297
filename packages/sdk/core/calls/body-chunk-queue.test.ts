import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ChunkQueue, chunkBytes } from "./body-chunk-queue.ts";

/** A run of equal chunks to push, then a number of chunks to take. */
const steps = fc.array(
  fc.record({
    length: fc.constantFrom(0, 1, 255, 256, 1024, 1025, 9000),
    kind: fc.constantFrom("bytes", "view", "string"),
    pushes: fc.nat(80),
    shifts: fc.nat(60),
  }),
  { maxLength: 8 },
);

function chunkOf(kind: string, length: number, fill: number): Uint8Array {
  if (kind === "string") return "x".repeat(length) as unknown as Uint8Array;
  return new Uint8Array(length + (kind === "view" ? 7 : 0)).fill(fill).subarray(0, length);
}

const contentOf = (chunk: Uint8Array) => [typeof chunk, Buffer.from(chunk).toString("latin1")];

it("ChunkQueue returns chunks unchanged and in order, and reports zero size when empty", async () => {
  await fc.assert(
    fc.property(steps, (all) => {
      const [queue, expected] = [new ChunkQueue(), [] as Uint8Array[]];
      const take = (count: number) => {
        for (const chunk of expected.splice(0, count))
          expect(contentOf(queue.shift())).toEqual(contentOf(chunk));
      };
      for (const { length, kind, pushes, shifts } of all) {
        for (let i = 0; i < pushes; i++) {
          expected.push(chunkOf(kind, length, i));
          queue.push(chunkOf(kind, length, i));
        }
        take(shifts);
        expect(queue.bytes).toBe(expected.reduce((sum, chunk) => sum + chunkBytes(chunk), 0));
      }
      take(expected.length);
      expect([queue.bytes, queue.memoryBytes]).toEqual([0, 0]);
    }),
    { numRuns: 40 },
  );
});

it("ChunkQueue has less than 20% memory overhead, even for small chunks", () => {
  const queue = new ChunkQueue();
  for (let i = 0; i < 30_000; i++) queue.push(new Uint8Array(32));
  expect(queue.memoryBytes / queue.bytes).toBeGreaterThan(1);
  expect(queue.memoryBytes / queue.bytes).toBeLessThan(1.2);
});

it("ChunkQueue copies a small view instead of retaining its whole underlying buffer", () => {
  const queue = new ChunkQueue();
  queue.push(Buffer.alloc(100_000, "a").subarray(5, 8));
  const chunk = queue.shift();
  expect([chunk.buffer.byteLength, chunk.toString()]).toEqual([3, "aaa"]);
});

it("ChunkQueue returns Buffers as Buffers, even after packing small chunks together", () => {
  const queue = new ChunkQueue();
  const chunks = Array.from({ length: 200 }, (_, i) => (i < 100 ? Buffer.from("ab") : Uint8Array.of(1, 2)));
  for (const chunk of chunks) queue.push(chunk);
  expect(chunks.map(() => String(queue.shift()))).toEqual(chunks.map(String));
});

/** The service accepts 100 items and 16,384 bytes. This leaves room for the body's other fields. */
const MAX_BATCH = { items: 100, bytes: 16_000 } as const;

/** Splits a list into parts that each fit in one request's body. */
export function splitIntoBatches<T>(items: readonly T[]): T[][] {
  const batches: T[][] = [];
  let batchBytes = 0;
  for (const item of items) {
    const itemBytes = new TextEncoder().encode(`${JSON.stringify(item)},`).length;
    const batch = batches.at(-1);
    const fits = batch && batch.length < MAX_BATCH.items && batchBytes + itemBytes <= MAX_BATCH.bytes;
    if (fits) batch.push(item);
    else batches.push([item]);
    batchBytes = (fits ? batchBytes : 0) + itemBytes;
  }
  return batches;
}

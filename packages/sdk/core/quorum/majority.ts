/** A value that at least `count` of the numbers have. */
export function sharedBy(numbers: readonly number[], count: number): number | undefined {
  return numbers.find((number) => numbers.filter((other) => other === number).length >= count);
}

/** The greatest value that at least `count` of the numbers reach; 0 if there are fewer numbers. */
export function reachedBy(numbers: readonly number[], count: number): number {
  return [...numbers].sort((a, b) => b - a)[count - 1] ?? 0;
}

export function findRepeatedValue(numbers: readonly number[], count: number): number | undefined {
  return numbers.find((number) => numbers.filter((other) => other === number).length >= count);
}

/** Returns the `count`-th largest number, or 0 if there are too few. */
export function nthLargest(numbers: readonly number[], count: number): number {
  return [...numbers].sort((a, b) => b - a)[count - 1] ?? 0;
}

export function findRepeatedValue(numbers: readonly number[], minOccurrences: number): number | undefined {
  return numbers.find(
    (number) => numbers.filter((otherNumber) => otherNumber === number).length >= minOccurrences,
  );
}

/** Returns the `rank`-th largest number, or 0 if there are too few. */
export function nthLargest(numbers: readonly number[], rank: number): number {
  return [...numbers].sort((a, b) => b - a)[rank - 1] ?? 0;
}

import { invalid } from "../errors.ts";

// If its target exists, a write such as `SET … NX` does nothing and doesn't fail, so the transaction's other writes
// still run. That's only intended when the write gives a counter its first value. Reading first can't replace that use:
// if the key expires after the read, the increment recreates it without a TTL.

type Argv = readonly string[];

/** A string, a hash field, or a JSON path. */
type Target = readonly [key: string, type: "string" | "hash" | "json", part?: string | undefined];

/** @throws HoldfastError `invalid-argument` if a write sets something only if it's missing, except to start a counter. */
export function checkSetIfMissing(writes: readonly Argv[]): void {
  const increments = writes.map(findIncrement);
  for (const [i, argv] of writes.entries()) {
    const isIncrementedLater = (target: Target) =>
      increments.some((increment, j) => j > i && increment && includes(target, increment));
    if (!findTargetsSetIfMissing(argv).every(isIncrementedLater))
      throw invalid(
        `write ${i + 1} of the transaction (${argv[0]}) does nothing if its key or field exists, but the other writes ` +
          'would still run. Nothing was written. Add a read such as ["EXISTS", key], check it in your function, and ' +
          "return an unconditional write.",
      );
  }
}

function findTargetsSetIfMissing([name, key = "", ...args]: Argv): Target[] {
  const hasNx = (options: Argv) => options.some((option) => /^F?NX$/i.test(option));
  const namesOf = (pairs: Argv) => pairs.filter((_, i) => i % 2 === 0);
  const strings = (keys: Argv) => keys.map((key): Target => [key, "string"]);
  switch (name) {
    case "SET":
      // The argument after a comparison, such as IFEQ, is a value.
      for (let i = 1; i < args.length; i += /^IF/i.test(args[i] ?? "") ? 2 : 1)
        if (args[i]?.toUpperCase() === "NX") return strings([key]);
      return [];
    case "SETNX":
    case "MSETNX":
      return strings(namesOf([key, ...args]));
    case "MSETEX": {
      const pairsEnd = 2 * Number(key);
      return hasNx(args.slice(pairsEnd)) ? strings(namesOf(args.slice(0, pairsEnd))) : [];
    }
    case "COPY":
    case "RENAMENX":
      return args.slice(1).some((option) => /^REPLACE$/i.test(option)) ? [] : strings(args.slice(0, 1));
    case "HSETNX":
      return [[key, "hash", args[0]]];
    case "HSETEX": {
      const optionsEnd = args.findIndex((arg) => /^FIELDS$/i.test(arg));
      const fields = hasNx(args.slice(0, optionsEnd)) ? namesOf(args.slice(optionsEnd + 2)) : [];
      return fields.map((field) => [key, "hash", field]);
    }
    case "JSON.SET":
      return hasNx(args.slice(2)) ? [[key, "json", args[0]]] : [];
    default:
      return [];
  }
}

function findIncrement([name = "", key = "", ...args]: Argv): Target | undefined {
  if (/^(INCR|DECR)/.test(name) || (name === "BITFIELD" && args.some((arg) => /^INCRBY$/i.test(arg))))
    return [key, "string"];
  if (name.startsWith("HINCRBY")) return [key, "hash", args[0]];
  return name === "JSON.NUMINCRBY" ? [key, "json", args[0]] : undefined;
}

/** A JSON path includes the paths below it. */
function includes([key, type, part = ""]: Target, [otherKey, otherType, otherPart = ""]: Target): boolean {
  if (key !== otherKey || type !== otherType) return false;
  if (type !== "json") return part === otherPart;
  const toSegments = (path: string) => path.replace(/^\$/, "").match(/[^.[\]]+/g) ?? [];
  const otherSegments = toSegments(otherPart);
  return toSegments(part).every((segment, i) => segment === otherSegments[i]);
}

import { uniformFloat64 } from "pure-rand/distribution/uniformFloat64";
import { uniformInt } from "pure-rand/distribution/uniformInt";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";

/** A seeded, deterministic random number generator. */
export interface Random {
  /** Returns true with the given probability. */
  chance(probability: number): boolean;
  /** Returns a float from `from` (inclusive) to `to` (exclusive). */
  between(from: number, to: number): number;
  /** Like `between`, but logarithmic: 1 to 10 is as likely as 10 to 100. `from` must be positive. */
  magnitude(from: number, to: number): number;
  /** Returns an integer in the inclusive range. */
  whole(from: number, to: number): number;
  /** Returns a random element. */
  pick<T>(list: readonly T[]): T;
  /** Returns `length` random bytes. */
  bytes(length: number): Uint8Array;
}

/**
 * Creates a xoroshiro128+ generator (Blackman and Vigna, 2018). Each `label` gives an independent sequence for the same
 * seed, so random choices in one part of a simulation don't affect another.
 */
export function createRandom(seed: number, label: string): Random {
  const generator = xoroshiro128plus(fnv1a(`${seed}/${label}`));
  const nextFloat = () => uniformFloat64(generator);
  const random: Random = {
    chance: (probability) => nextFloat() < probability,
    between: (from, to) => from + nextFloat() * (to - from),
    magnitude: (from, to) => from * (to / from) ** nextFloat(),
    whole: (from, to) => uniformInt(generator, from, to),
    pick: <T>(list: readonly T[]) => list[uniformInt(generator, 0, list.length - 1)] as T,
    bytes(length) {
      const bytes = new Uint8Array(length);
      for (let i = 0; i < length; i++) bytes[i] = generator.next();
      return bytes;
    },
  };
  return random;
}

/** FNV-1a (Fowler, Noll, Vo), 32 bits. */
function fnv1a(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash | 0;
}

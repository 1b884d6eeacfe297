import { uniformFloat64 } from "pure-rand/distribution/uniformFloat64";
import { uniformInt } from "pure-rand/distribution/uniformInt";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";

/** Random numbers that are the same for the same seed. */
export interface Random {
  /** True with this probability. */
  chance(probability: number): boolean;
  /** A number from `from` up to but not including `to`; may be fractional. */
  between(from: number, to: number): number;
  /** The same on a logarithmic scale: 1 to 10 is as likely as 10 to 100. `from` must be greater than 0. */
  magnitude(from: number, to: number): number;
  /** An integer, both ends included. */
  whole(from: number, to: number): number;
  /** Returns one element of the list. */
  pick<T>(list: readonly T[]): T;
  /** Returns this many random bytes. */
  bytes(length: number): Uint8Array;
}

/**
 * xoroshiro128+ (Blackman and Vigna, 2018). Each `label` is an independent source for one seed, so that random choices
 * in one part of a simulation do not change those in another.
 */
export function createRandom(seed: number, label: string): Random {
  const generator = xoroshiro128plus(fnv1a(`${seed}/${label}`));
  const float = () => uniformFloat64(generator);
  const random: Random = {
    chance: (probability) => float() < probability,
    between: (from, to) => from + float() * (to - from),
    magnitude: (from, to) => from * (to / from) ** float(),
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

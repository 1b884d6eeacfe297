import { inspect, isDeepStrictEqual } from "node:util";
import { createRandom, type Random } from "../../../../packages/dev/testing/random.ts";
import { HoldfastError } from "../../../../packages/sdk/core/index.ts";
import type { Side, Sides } from "./sides.ts";

// Sends the same sequence of requests to the memory store and to the scripts on a real server, and compares all that a
// client can see. `differences.ts` has everything in which they may differ.

/** A request, the opening of a stream, or time that passes. A move that occurs again is a repetition by the network. */
export interface Move<Trial> {
  /** One line of a report. */
  readonly text: string;
  /** @throws Disagreement */
  play(trial: Trial): Promise<void>;
}

/** A family of commands. `Trial` is what it knows during one sequence. */
export interface Subject<Trial> {
  /** Rare states that no sequence has reached yet. A long run must reach them all, or it proves too little. */
  readonly unreached?: ReadonlySet<string>;
  begin(sides: Sides): Trial | Promise<Trial>;
  /** Its `next` draws the next move. It looks at the trial, so that most moves change something. */
  drawer(random: Random): { next(trial: Trial): Move<Trial> };
}

export class Disagreement extends Error {}

/** @throws Disagreement unless both are equal. */
export function agree(what: string, memory: unknown, server: unknown): void {
  if (isDeepStrictEqual(memory, server)) return;
  const show = (value: unknown) => inspect(value, { depth: 6, breakLength: 200, sorted: true });
  throw new Disagreement(
    `The sides disagree about ${what}.\nmemory: ${show(memory)}\nserver: ${show(server)}`,
  );
}

/**
 * Sends a request to both sides, and returns their answers. An error of the library is an answer.
 *
 * @throws Disagreement if the server is no Redis, and its answer differs.
 */
export async function askBoth<T>(
  { memory, server, call }: Sides,
  request: (side: Side) => Promise<T>,
): Promise<[memory: T | string, server: T | string]> {
  const ask = (side: Side) =>
    request(side).catch((error: unknown) => {
      if (error instanceof HoldfastError && error.code !== "unavailable") return error.message;
      throw new Disagreement(`the ${side === memory ? "memory store" : "server"} failed: ${inspect(error)}`);
    });
  const answers: [T | string, T | string] = [await ask(memory), await ask(server)];
  if (call) return answers;
  const plain = withoutUndefined(answers) as typeof answers;
  agree("the answers", ...plain);
  return plain;
}

/** Leaves out the properties that are `undefined`, as the JSON of a Durable Object does. */
function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (value?.constructor !== Object) return value;
  const defined = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(defined.map(([key, field]) => [key, withoutUndefined(field)]));
}

/** Plays the sequence of a seed. Returns `undefined` if the sides agree, otherwise the shortest sequence that shows it. */
export async function judge<Trial>(
  subject: Subject<Trial>,
  emptySides: () => Sides,
  seed: number,
  length: number,
): Promise<string | undefined> {
  const drawer = subject.drawer(createRandom(seed, "judge"));
  const trial = await subject.begin(emptySides());
  const moves: Move<Trial>[] = [];
  while (moves.length < length) {
    const move = drawer.next(trial);
    moves.push(move);
    if (await disagreementAt(move, trial)) return report(subject, emptySides, seed, moves);
  }
  return undefined;
}

async function disagreementAt<Trial>(move: Move<Trial>, trial: Trial): Promise<Disagreement | undefined> {
  try {
    await move.play(trial);
    return undefined;
  } catch (error) {
    if (error instanceof Disagreement) return error;
    throw error;
  }
}

/** Removes moves, in ever smaller groups, for as long as the sides still disagree. */
async function report<Trial>(
  subject: Subject<Trial>,
  emptySides: () => Sides,
  seed: number,
  all: readonly Move<Trial>[],
): Promise<string> {
  const replay = async (moves: readonly Move<Trial>[]) => {
    const trial = await subject.begin(emptySides());
    for (const [i, move] of moves.entries()) {
      const disagreement = await disagreementAt(move, trial);
      if (disagreement) return { moves: moves.slice(0, i + 1), disagreement };
    }
    return undefined;
  };
  let shortest = await replay(all);
  if (!shortest) throw new Error(`seed ${seed} failed, but not when it was played again`);
  for (const size of [32, 16, 8, 4, 2, 1, 1])
    for (let start: number = shortest.moves.length - size; start >= 0; start -= size)
      shortest = (await replay(shortest.moves.toSpliced(start, size))) ?? shortest;
  const lines = shortest.moves.map(({ text }) => `  ${text}`);
  return [`seed ${seed}:`, ...lines, shortest.disagreement.message].join("\n");
}

/** Draws one of the choices, each as often as its weight says. */
export function drawWeighted<T>(
  random: Random,
  choices: readonly (readonly [weight: number, choice: T])[],
): T {
  let rest = random.between(
    0,
    choices.reduce((sum, [weight]) => sum + weight, 0),
  );
  for (const [weight, choice] of choices) {
    rest -= weight;
    if (rest < 0) return choice;
  }
  throw new Error("all weights are 0");
}

const DAYS_MS = 3 * 86_400_000;

/** A jump of time from a millisecond to days. Many end just before, at or just after one of the `deadlines`. */
export function drawJump(random: Random, now: number, deadlines: readonly number[]): number {
  const ahead = deadlines.filter((time) => time > now && Number.isFinite(time)).sort((a, b) => a - b);
  const toDeadline = (time = now) => time - now + random.whole(-1, 1);
  const jumpMs = drawWeighted(random, [
    [10, () => random.magnitude(1, 500)],
    [4, () => toDeadline(ahead[0])],
    [1, () => toDeadline(ahead.length > 0 ? random.pick(ahead) : now)],
    [1, () => random.magnitude(500, DAYS_MS)],
  ])();
  return Math.max(Math.round(jumpMs), 1);
}

import { inspect, isDeepStrictEqual } from "node:util";
import { createRandom, type Random } from "../../../../packages/dev/testing/random.ts";
import { HoldfastError } from "../../../../packages/sdk/core/index.ts";
import type { Side, Sides } from "./store-pair.ts";

// A differential test that sends the same requests to the memory store and the Lua scripts on a real server, then
// compares everything a client can observe. `differences.ts` lists the allowed differences.

/** A request, a stream opening, or a clock advance. Repeating a move simulates a network duplicate. */
export interface Move<Trial> {
  /** The move's line in a failure report. */
  readonly text: string;
  /** @throws Disagreement */
  play(trial: Trial): Promise<void>;
}

/** A family of commands under test. `Trial` is its state during one sequence. */
export interface Subject<Trial> {
  /** Rare states that no sequence has reached yet. A long run must reach them all for adequate coverage. */
  readonly unreached?: ReadonlySet<string>;
  begin(sides: Sides): Trial | Promise<Trial>;
  /** Creates a random move generator. `next` inspects the trial so that most moves have an effect. */
  drawer(random: Random): { next(trial: Trial): Move<Trial> };
}

export class Disagreement extends Error {}

/** @throws Disagreement if the values differ. */
export function agree(what: string, memory: unknown, server: unknown): void {
  if (isDeepStrictEqual(memory, server)) return;
  const show = (value: unknown) => inspect(value, { depth: 6, breakLength: 200, sorted: true });
  throw new Disagreement(
    `The sides disagree about ${what}.\nmemory: ${show(memory)}\nserver: ${show(server)}`,
  );
}

/**
 * Sends a request to both stores and returns their responses. Holdfast errors other than `unavailable` are treated as
 * responses.
 *
 * @throws Disagreement if the server isn't Redis and its response differs.
 */
export async function sendToBoth<T>(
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

/** Omits `undefined` properties, like a Durable Object's JSON responses. */
function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (value?.constructor !== Object) return value;
  const defined = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(defined.map(([key, field]) => [key, withoutUndefined(field)]));
}

/** Runs a seed's sequence. Returns `undefined` if the stores agree, or a report with the minimized failing sequence. */
export async function compareStores<Trial>(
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

/** Shrinks a failing sequence by removing progressively smaller groups of moves. */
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

/** Picks a clock advance from a millisecond to days, often landing just before, at, or just after a deadline. */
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

import { inspect, isDeepStrictEqual } from "node:util";
import { createRandom, type Random } from "../../../../packages/dev/testing/seeded-random.ts";
import { HoldfastError } from "../../../../packages/sdk/core/index.ts";
import type { ComparedStore, StorePair } from "./memory-and-redis-stores.ts";

// A differential test that sends the same requests to the memory store and the Lua scripts on a real server, then
// compares everything a client can observe. `allowed-differences.ts` lists the allowed differences.

/** A request, a stream opening, or a clock advance. Repeating a move simulates a network duplicate. */
export interface Operation<State> {
  /** The move's line in a failure report. */
  readonly text: string;
  /** @throws MismatchError */
  run(state: State): Promise<void>;
}

/** A family of commands under test. `State` is its state during one sequence. */
export interface CommandSuite<State> {
  /** Rare states that no sequence has reached yet. A long run must reach them all for adequate coverage. */
  readonly unreached?: ReadonlySet<string>;
  begin(sides: StorePair): State | Promise<State>;
  /** Creates a random move generator. `next` inspects the trial so that most moves have an effect. */
  createGenerator(random: Random): { next(state: State): Operation<State> };
}

export class MismatchError extends Error {}

/** @throws MismatchError if the values differ. */
export function assertSame(label: string, memory: unknown, server: unknown): void {
  if (isDeepStrictEqual(memory, server)) return;
  const format = (value: unknown) => inspect(value, { depth: 6, breakLength: 200, sorted: true });
  throw new MismatchError(
    `The sides disagree about ${label}.\nmemory: ${format(memory)}\nserver: ${format(server)}`,
  );
}

/**
 * Sends a request to both stores and returns their responses. Holdfast errors other than `unavailable` are treated as
 * responses.
 *
 * @throws MismatchError if the server isn't Redis and its response differs.
 */
export async function sendToBoth<T>(
  { memory, server, call }: StorePair,
  request: (side: ComparedStore) => Promise<T>,
): Promise<[memory: T | string, server: T | string]> {
  const send = (side: ComparedStore) =>
    request(side).catch((error: unknown) => {
      if (error instanceof HoldfastError && error.code !== "unavailable") return error.message;
      throw new MismatchError(`the ${side === memory ? "memory store" : "server"} failed: ${inspect(error)}`);
    });
  const replies: [T | string, T | string] = [await send(memory), await send(server)];
  if (call) return replies;
  const normalized = withoutUndefined(replies) as typeof replies;
  assertSame("the answers", ...normalized);
  return normalized;
}

/** Omits `undefined` properties, like a Durable Object's JSON responses. */
function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (value?.constructor !== Object) return value;
  const definedEntries = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(definedEntries.map(([key, field]) => [key, withoutUndefined(field)]));
}

/** Runs a seed's sequence. Returns `undefined` if the stores agree, or a report with the minimized failing sequence. */
export async function compareStores<State>(
  suite: CommandSuite<State>,
  createStorePair: () => StorePair,
  seed: number,
  length: number,
): Promise<string | undefined> {
  const generator = suite.createGenerator(createRandom(seed, "judge"));
  const state = await suite.begin(createStorePair());
  const operations: Operation<State>[] = [];
  while (operations.length < length) {
    const operation = generator.next(state);
    operations.push(operation);
    if (await findMismatch(operation, state))
      return shrinkAndReport(suite, createStorePair, seed, operations);
  }
  return undefined;
}

async function findMismatch<State>(
  operation: Operation<State>,
  state: State,
): Promise<MismatchError | undefined> {
  try {
    await operation.run(state);
    return undefined;
  } catch (error) {
    if (error instanceof MismatchError) return error;
    throw error;
  }
}

/** Shrinks a failing sequence by removing progressively smaller groups of moves. */
async function shrinkAndReport<State>(
  suite: CommandSuite<State>,
  createStorePair: () => StorePair,
  seed: number,
  sequence: readonly Operation<State>[],
): Promise<string> {
  const replay = async (operations: readonly Operation<State>[]) => {
    const state = await suite.begin(createStorePair());
    for (const [i, operation] of operations.entries()) {
      const mismatch = await findMismatch(operation, state);
      if (mismatch) return { operations: operations.slice(0, i + 1), mismatch };
    }
    return undefined;
  };
  let shortest = await replay(sequence);
  if (!shortest) throw new Error(`seed ${seed} failed, but not when it was played again`);
  for (const size of [32, 16, 8, 4, 2, 1, 1])
    for (let start: number = shortest.operations.length - size; start >= 0; start -= size)
      shortest = (await replay(shortest.operations.toSpliced(start, size))) ?? shortest;
  const lines = shortest.operations.map(({ text }) => `  ${text}`);
  return [`seed ${seed}:`, ...lines, shortest.mismatch.message].join("\n");
}

export function pickWeighted<T>(
  random: Random,
  choices: readonly (readonly [weight: number, choice: T])[],
): T {
  let remaining = random.between(
    0,
    choices.reduce((sum, [weight]) => sum + weight, 0),
  );
  for (const [weight, choice] of choices) {
    remaining -= weight;
    if (remaining < 0) return choice;
  }
  throw new Error("all weights are 0");
}

const MAX_ADVANCE_MS = 3 * 86_400_000;

/** Picks a clock advance from a millisecond to days, often landing just before, at, or just after a deadline. */
export function pickClockAdvance(random: Random, now: number, deadlines: readonly number[]): number {
  const upcoming = deadlines.filter((time) => time > now && Number.isFinite(time)).sort((a, b) => a - b);
  const toDeadline = (time = now) => time - now + random.whole(-1, 1);
  const advanceMs = pickWeighted(random, [
    [10, () => random.magnitude(1, 500)],
    [4, () => toDeadline(upcoming[0])],
    [1, () => toDeadline(upcoming.length > 0 ? random.pick(upcoming) : now)],
    [1, () => random.magnitude(500, MAX_ADVANCE_MS)],
  ])();
  return Math.max(Math.round(advanceMs), 1);
}

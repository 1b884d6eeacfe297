import {
  type GuardAction,
  type GuardRequest,
  guardCommand,
} from "../../../../packages/sdk/core/commands/fenced-write-guard-command.ts";
import { fencesTable, valuesTable } from "../../../../packages/sdk/stores/memory/guard-command.ts";
import {
  assertSame,
  type CommandSuite,
  type Operation,
  pickClockAdvance,
  pickWeighted,
  sendToBoth,
} from "./compare-stores.ts";
import type { StorePair } from "./memory-and-redis-stores.ts";

const KEYS = ["cart", "balance"];
const WRITERS = ["first", "second", "third"];

export const guardSuite: CommandSuite<StorePair> = {
  begin: (pair) => pair,
  createGenerator(random) {
    const sentOperations: Operation<StorePair>[] = [];
    let latestFence = 3;

    function generateRequest(): Operation<StorePair> {
      if (random.chance(0.2)) latestFence++;
      const key = random.pick(KEYS);
      const number = sentOperations.length + 1;
      const action = random.pick<GuardAction>([
        { type: "get" },
        { type: "delete" },
        { type: "set", value: random.pick([`value ${number}`, ""]), ttlMs: undefined },
        { type: "set", value: `value ${number}`, ttlMs: random.pick([1, 500, 90_000]) },
      ]);
      const fence = latestFence - random.pick([0, 0, 0, 1, 2]);
      const keepMs = random.pick([60_000, 86_400_000]);
      const operation = send({
        key,
        fenceKey: `{${key}}:fence`,
        keepMs,
        fence,
        writer: random.pick(WRITERS),
        number,
        action,
      });
      sentOperations.push(operation);
      return operation;
    }

    function next(pair: StorePair): Operation<StorePair> {
      const step = pair.step();
      const stored = KEYS.flatMap((key) => [fencesTable(step).get(key), valuesTable(step).get(key)]);
      const deadlines = stored.map((entry) => entry?.keptUntil ?? 0);
      return pickWeighted(random, [
        [6, generateRequest],
        [sentOperations.length > 0 ? 2 : 0, () => random.pick(sentOperations.slice(-8))],
        [2, () => advanceTime(pickClockAdvance(random, step.now, deadlines))],
      ])();
    }
    return { next };
  },
};

function send(request: GuardRequest): Operation<StorePair> {
  const { key, action, fence, writer, number, keepMs } = request;
  return {
    text: `${key}: ${JSON.stringify(action)} with token ${fence}, number ${number} of ${writer}, keepMs ${keepMs}`,
    async run(pair) {
      assertSame(
        "the replies",
        ...(await sendToBoth(pair, ({ store }) => guardCommand(store, "holdfast")(request, {}))),
      );
      if (pair.call)
        assertSame("the values", valuesTable(pair.step()).get(key)?.text ?? null, pair.call("GET", key));
    },
  };
}

function advanceTime(ms: number): Operation<StorePair> {
  return {
    text: `${ms} ms pass`,
    async run(pair) {
      pair.now += ms;
    },
  };
}

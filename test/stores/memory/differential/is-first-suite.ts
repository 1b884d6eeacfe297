import { type FirstRequest, firstCommand } from "../../../../packages/sdk/first/commands/is-first-command.ts";
import { isFirstRecordsTable } from "../../../../packages/sdk/stores/memory/is-first-command.ts";
import {
  assertSame,
  type CommandSuite,
  type Operation,
  pickClockAdvance,
  pickWeighted,
  sendToBoth,
} from "./compare-stores.ts";
import { NAMESPACE, type StorePair } from "./memory-and-redis-stores.ts";

const KEYS = ["poll", "{poll}", "a mail"];

export const isFirstSuite: CommandSuite<StorePair> = {
  begin: (pair) => pair,
  createGenerator(random) {
    const sentOperations: Operation<StorePair>[] = [];

    function generateCall(): Operation<StorePair> {
      const forMs = random.pick([10, 500, 600_000]);
      const operation = send({ key: random.pick(KEYS), callId: `call-${sentOperations.length + 1}`, forMs });
      sentOperations.push(operation);
      return operation;
    }

    function next(pair: StorePair): Operation<StorePair> {
      const step = pair.step();
      const deadlines = KEYS.map((key) => isFirstRecordsTable(step).get(key)?.keptUntil ?? 0);
      return pickWeighted(random, [
        [4, generateCall],
        [sentOperations.length > 0 ? 3 : 0, () => random.pick(sentOperations.slice(-8))],
        [3, () => advanceTime(pickClockAdvance(random, step.now, deadlines))],
      ])();
    }
    return { next };
  },
};

function send(request: FirstRequest): Operation<StorePair> {
  return {
    text: `${request.key}: ${request.callId} for ${request.forMs} ms`,
    async run(pair) {
      const replies = await sendToBoth(pair, ({ store }) => firstCommand(store, NAMESPACE)(request, {}));
      assertSame("the replies", ...replies);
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

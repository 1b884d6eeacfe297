import {
  type GuardAction,
  type GuardRequest,
  guardCommand,
} from "../../../../packages/sdk/core/commands/guard-command.ts";
import { fences, values } from "../../../../packages/sdk/stores/memory/guard.ts";
import { agree, drawJump, drawWeighted, type Move, type Subject, sendToBoth } from "./compare.ts";
import type { Sides } from "./store-pair.ts";

const KEYS = ["cart", "balance"];
const WRITERS = ["first", "second", "third"];

export const guard: Subject<Sides> = {
  begin: (sides) => sides,
  drawer(random) {
    const sent: Move<Sides>[] = [];
    let latestFence = 3;

    function drawRequest(): Move<Sides> {
      if (random.chance(0.2)) latestFence++;
      const key = random.pick(KEYS);
      const number = sent.length + 1;
      const action = random.pick<GuardAction>([
        { type: "get" },
        { type: "delete" },
        { type: "set", value: random.pick([`value ${number}`, ""]), ttlMs: undefined },
        { type: "set", value: `value ${number}`, ttlMs: random.pick([1, 500, 90_000]) },
      ]);
      const fence = latestFence - random.pick([0, 0, 0, 1, 2]);
      const keepMs = random.pick([60_000, 86_400_000]);
      const move = send({
        key,
        fenceKey: `{${key}}:fence`,
        keepMs,
        fence,
        writer: random.pick(WRITERS),
        number,
        action,
      });
      sent.push(move);
      return move;
    }

    function next(sides: Sides): Move<Sides> {
      const step = sides.step();
      const stored = KEYS.flatMap((key) => [fences(step).get(key), values(step).get(key)]);
      const deadlines = stored.map((one) => one?.keptUntil ?? 0);
      return drawWeighted(random, [
        [6, drawRequest],
        [sent.length > 0 ? 2 : 0, () => random.pick(sent.slice(-8))],
        [2, () => pass(drawJump(random, step.now, deadlines))],
      ])();
    }
    return { next };
  },
};

function send(request: GuardRequest): Move<Sides> {
  const { key, action, fence, writer, number, keepMs } = request;
  return {
    text: `${key}: ${JSON.stringify(action)} with token ${fence}, number ${number} of ${writer}, keepMs ${keepMs}`,
    async play(sides) {
      agree("the replies", ...(await sendToBoth(sides, ({ store }) => guardCommand(store)(request, {}))));
      if (sides.call)
        agree("the values", values(sides.step()).get(key)?.text ?? null, sides.call("GET", key));
    },
  };
}

function pass(ms: number): Move<Sides> {
  return {
    text: `${ms} ms pass`,
    async play(sides) {
      sides.now += ms;
    },
  };
}

import { type FirstRequest, firstCommand } from "../../../../packages/sdk/first/commands/first-command.ts";
import { firsts } from "../../../../packages/sdk/stores/memory/first.ts";
import { agree, drawJump, drawWeighted, type Move, type Subject, sendToBoth } from "./compare.ts";
import { NAMESPACE, type Sides } from "./store-pair.ts";

const KEYS = ["poll", "{poll}", "a mail"];

export const first: Subject<Sides> = {
  begin: (sides) => sides,
  drawer(random) {
    const sent: Move<Sides>[] = [];

    function drawCall(): Move<Sides> {
      const forMs = random.pick([10, 500, 600_000]);
      const move = send({ key: random.pick(KEYS), callId: `call-${sent.length + 1}`, forMs });
      sent.push(move);
      return move;
    }

    function next(sides: Sides): Move<Sides> {
      const step = sides.step();
      const deadlines = KEYS.map((key) => firsts(step).get(key)?.keptUntil ?? 0);
      return drawWeighted(random, [
        [4, drawCall],
        [sent.length > 0 ? 3 : 0, () => random.pick(sent.slice(-8))],
        [3, () => pass(drawJump(random, step.now, deadlines))],
      ])();
    }
    return { next };
  },
};

function send(request: FirstRequest): Move<Sides> {
  return {
    text: `${request.key}: ${request.callId} for ${request.forMs} ms`,
    async play(sides) {
      const replies = await sendToBoth(sides, ({ store }) => firstCommand(store, NAMESPACE)(request, {}));
      agree("the replies", ...replies);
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

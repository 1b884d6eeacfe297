import type { Random } from "../../../../../packages/dev/testing/random.ts";
import { DAY_MS } from "../../../../../packages/sdk/core/limits.ts";
import type { Task } from "../../../../../packages/sdk/runs/commands/task-commands.ts";
import { drawJump, drawWeighted, type Subject } from "../compare.ts";
import * as carried from "./combined.ts";
import type { Delivery, Ending, JobMove } from "./operations.ts";
import * as moves from "./operations.ts";
import { JOB, JobTrial } from "./sequence-state.ts";

const TIMES = ["2030-01-01T00:00:00.000Z", "2030-01-01T01:00:00.000Z", "2030-01-01T02:00:00.000Z"];
const OCCURRENCES = [...TIMES, "message-1", "message-2"].map((occurrence) => ({ job: JOB, occurrence }));
const KEYS = [{ once: "charge:1" }, { once: "charge:2" }];

export const jobs: Subject<JobTrial> = subject(OCCURRENCES);
export const once: Subject<JobTrial> = subject(KEYS);

function subject(tasks: readonly Task[]): Subject<JobTrial> {
  return {
    async begin(sides) {
      const trial = new JobTrial(sides, tasks);
      await trial.listen();
      return trial;
    },
    drawer: (random) => new Drawer(random, tasks),
  };
}

class Drawer {
  readonly #random: Random;
  readonly #tasks: readonly Task[];
  /** The options used by most deliveries in this sequence. */
  readonly #usual: Options;
  /** Each delivery's remaining requests. */
  #plans: JobMove[][] = [];
  readonly #played: JobMove[] = [];

  constructor(random: Random, tasks: readonly Task[]) {
    this.#random = random;
    this.#tasks = tasks;
    this.#usual = drawOptions(random);
  }

  next(trial: JobTrial): JobMove {
    for (;;) {
      const move = this.#draw(trial);
      if (!move) continue;
      this.#played.push(move);
      return move;
    }
  }

  #draw(trial: JobTrial): JobMove | undefined {
    const random = this.#random;
    this.#plans = this.#plans.filter((plan) => plan.length > 0).slice(-4);
    const plan = random.chance(0.8) ? this.#plans.at(-1) : this.#plans[0];
    return drawWeighted<() => JobMove | undefined>(random, [
      [plan ? 3 : 30, () => void this.#plans.push(this.#plan())],
      [30, () => plan?.shift()],
      // Drop or reorder a request.
      [2, () => void plan?.shift()],
      [2, () => plan?.splice(1, 1)[0]],
      [5, () => this.#played.at(-random.whole(1, 12))],
      [6, () => moves.askWithoutLease(this.#delivery(), random.chance(0.2), this.#ends())],
      [3, () => moves.reset(random.pick(this.#tasks), random.chance(0.7))],
      [1, () => moves.listJobs(random.pick(["", "rep", "other"]), random.pick([1, 5]))],
      [0.3, () => moves.removeJob],
      [1, () => moves.readHistory(random.pick([1, 200]))],
      [7, () => moves.passTime(drawJump(random, trial.sides.now, trial.deadlines()))],
    ])();
  }

  #plan(): JobMove[] {
    const random = this.#random;
    const delivery = this.#delivery();
    if ("once" in delivery.task && random.chance(0.7)) return this.#carriedPlan(delivery);
    if ("job" in delivery.task && random.chance(0.5)) return this.#carriedJobPlan(delivery);
    const rounds = random.pick([[1], [1], [1, 2]]).flatMap((round) => {
      const ending = drawEnding(random, delivery.task);
      // An abandoned run may still succeed.
      const late = ending.state === "abandoned" && random.chance(0.5) ? [LATE_SUCCESS] : [];
      const finishes = [ending, ...late].map((one) => moves.finish(delivery, round, one));
      return [moves.begin(delivery, round, this.#ends()), ...finishes];
    });
    return [moves.acquire(delivery, random.pick([100, 2000, 30_000])), ...rounds, moves.release(delivery)];
  }

  #carriedPlan(delivery: Delivery): JobMove[] {
    const random = this.#random;
    const begin = carried.acquireAndBegin(
      delivery,
      random.pick([100, 2000, 30_000]),
      random.pick([0, 0, 1, 2]),
      random.chance(0.7),
    );
    const ending = drawEnding(random, delivery.task);
    if (ending.state === "withdrawn")
      return [begin, carried.withdrawStart(delivery), moves.release(delivery)];
    const forget = random.chance(0.3) ? [moves.forgetResultOf(delivery)] : [];
    return [begin, carried.finishAndRelease(delivery, ending), ...forget];
  }

  #carriedJobPlan(delivery: Delivery): JobMove[] {
    const random = this.#random;
    const ttlMs = random.pick([100, 2000, 30_000]);
    const begin = carried.acquireAndBeginJob(delivery, ttlMs, this.#ends(), random.chance(0.5));
    const ending = drawEnding(random, delivery.task);
    if (ending.state === "withdrawn")
      return [begin, carried.withdrawJobStart(delivery), moves.release(delivery)];
    if (random.chance(0.7)) return [begin, carried.finishAndReleaseJob(delivery, 1, ending)];
    const retry = [
      moves.finish(delivery, 1, drawEnding(random, delivery.task)),
      moves.begin(delivery, 2, this.#ends()),
    ];
    return [begin, ...retry, carried.finishAndReleaseJob(delivery, 2, ending)];
  }

  #delivery(): Delivery {
    const random = this.#random;
    const task = random.pick(this.#tasks);
    const options = random.chance(0.85) ? this.#usual : drawOptions(random);
    const id = `call-${this.#played.length}-${random.whole(1000, 9999)}`;
    const caller = {
      task,
      id,
      host: random.pick([null, "a1"]),
      metadata: random.pick([null, { id, more: [null, {}] }]),
    };
    const fingerprint = random.pick(["", "usual", "usual", "usual", "other"]);
    if ("once" in task)
      return { ...options, ...caller, ...UNSCHEDULED, fingerprint, lock: "task", lockAtLeastForMs: 0 };
    const scheduledAt = TIMES.includes(task.occurrence) ? Date.parse(task.occurrence) : null;
    return { ...options, ...caller, scheduledAt, fingerprint: random.chance(0.2) ? fingerprint : "" };
  }

  #ends() {
    return { running: this.#random.chance(0.7), busy: this.#random.chance(0.7) };
  }
}

const LATE_SUCCESS: Ending = {
  state: "succeeded",
  result: null,
  remembered: false,
  error: "its lease had ended",
};
const UNSCHEDULED = { scheduledAt: null, schedule: null, timeZone: null };

type Options = Omit<Delivery, "task" | "id" | "host" | "metadata" | "fingerprint" | "scheduledAt">;

function drawOptions(random: Random): Options {
  const schedule = random.pick([null, "0 * * * *", "0 0-2 * * *"]);
  return {
    lock: random.pick(["job", "job", "task"]),
    attempts: random.pick([0, 0, 1, 3]),
    lockAtMostForMs: random.pick([1000, 3_600_000]),
    lockAtLeastForMs: random.pick([0, 0, 200, 60_000]),
    keepForMs: random.pick([1000, 60_000, 7 * DAY_MS]),
    schedule,
    timeZone: schedule && random.pick(["UTC", "Europe/Berlin"]),
    ...(random.chance(0.3) && { missedAfterMs: 600_000 }),
  };
}

function drawEnding(random: Random, task: Task): Ending {
  const none = { result: null, remembered: true, error: null };
  return drawWeighted<Ending>(random, [
    [2, { ...none, state: "succeeded", result: `{"rows":${random.whole(1, 99)}}` }],
    [1, { ...none, state: "succeeded", result: '"2030-01-01"', resultTypes: '["Date"]' }],
    [1, LATE_SUCCESS],
    [
      "once" in task ? 4 : 0,
      { ...none, state: "succeeded", result: '"not kept"', resultTypes: '["URL"]', keepForMs: 0 },
    ],
    ["once" in task ? 2 : 0, { ...none, state: "failed", error: "refused", result: '{"status":400}' }],
    [6, { ...none, state: "failed", error: `error "${random.whole(1, 99)}"` }],
    ["job" in task ? 3 : 0, { ...none, state: "failed", error: "a refusal", remembered: false }],
    [2, { ...none, state: "abandoned", error: "its lease was lost" }],
    [2, { ...none, state: "withdrawn" }],
  ]);
}

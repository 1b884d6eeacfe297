import type { Random } from "../../../../../packages/dev/testing/seeded-random.ts";
import { DAY_MS } from "../../../../../packages/sdk/core/argument-limits.ts";
import type { Task } from "../../../../../packages/sdk/runs/commands/task-commands.ts";
import { type CommandSuite, pickClockAdvance, pickWeighted } from "../compare-stores.ts";
import { JOB, JobSequenceState } from "./operation-sequence-state.ts";
import type { Delivery, JobOperation, RunOutcome } from "./operations.ts";
import * as moves from "./operations.ts";
import * as carried from "./piggyback-on-lock-operations.ts";

const TIMES = ["2030-01-01T00:00:00.000Z", "2030-01-01T01:00:00.000Z", "2030-01-01T02:00:00.000Z"];
const OCCURRENCES = [...TIMES, "message-1", "message-2"].map((occurrence) => ({ job: JOB, occurrence }));
const KEYS = [{ once: "charge:1" }, { once: "charge:2" }];

export const jobs: CommandSuite<JobSequenceState> = createSuite(OCCURRENCES);
export const once: CommandSuite<JobSequenceState> = createSuite(KEYS);

function createSuite(tasks: readonly Task[]): CommandSuite<JobSequenceState> {
  return {
    async begin(pair) {
      const state = new JobSequenceState(pair, tasks);
      await state.listen();
      return state;
    },
    createGenerator: (random) => new OperationGenerator(random, tasks),
  };
}

class OperationGenerator {
  readonly #random: Random;
  readonly #tasks: readonly Task[];
  /** The options used by most deliveries in this sequence. */
  readonly #defaultOptions: Options;
  /** Each delivery's remaining requests. */
  #plans: JobOperation[][] = [];
  readonly #history: JobOperation[] = [];

  constructor(random: Random, tasks: readonly Task[]) {
    this.#random = random;
    this.#tasks = tasks;
    this.#defaultOptions = generateOptions(random);
  }

  next(state: JobSequenceState): JobOperation {
    for (;;) {
      const operation = this.#generate(state);
      if (!operation) continue;
      this.#history.push(operation);
      return operation;
    }
  }

  #generate(state: JobSequenceState): JobOperation | undefined {
    const random = this.#random;
    this.#plans = this.#plans.filter((plan) => plan.length > 0).slice(-4);
    const plan = random.chance(0.8) ? this.#plans.at(-1) : this.#plans[0];
    return pickWeighted<() => JobOperation | undefined>(random, [
      [plan ? 3 : 30, () => void this.#plans.push(this.#generatePlan())],
      [30, () => plan?.shift()],
      // Drop or reorder a request.
      [2, () => void plan?.shift()],
      [2, () => plan?.splice(1, 1)[0]],
      [5, () => this.#history.at(-random.whole(1, 12))],
      [6, () => moves.beginWithoutLease(this.#generateDelivery(), random.chance(0.2), this.#generateEnds())],
      [3, () => moves.reset(random.pick(this.#tasks), random.chance(0.7))],
      [1, () => moves.listJobs(random.pick(["", "rep", "other"]), random.pick([1, 5]))],
      [0.3, () => moves.removeJob],
      [1, () => moves.readHistory(random.pick([1, 200]))],
      [7, () => moves.advanceTime(pickClockAdvance(random, state.sides.now, state.deadlines()))],
    ])();
  }

  #generatePlan(): JobOperation[] {
    const random = this.#random;
    const delivery = this.#generateDelivery();
    if ("once" in delivery.task && random.chance(0.7)) return this.#combinedOncePlan(delivery);
    if ("job" in delivery.task && random.chance(0.5)) return this.#combinedJobPlan(delivery);
    const rounds = random.pick([[1], [1], [1, 2]]).flatMap((round) => {
      const outcome = generateOutcome(random, delivery.task);
      // An abandoned run may still succeed.
      const lateOutcomes = outcome.state === "abandoned" && random.chance(0.5) ? [LATE_SUCCESS] : [];
      const finishes = [outcome, ...lateOutcomes].map((finalOutcome) =>
        moves.finish(delivery, round, finalOutcome),
      );
      return [moves.begin(delivery, round, this.#generateEnds()), ...finishes];
    });
    return [moves.acquire(delivery, random.pick([100, 2000, 30_000])), ...rounds, moves.release(delivery)];
  }

  #combinedOncePlan(delivery: Delivery): JobOperation[] {
    const random = this.#random;
    const begin = carried.acquireAndBegin(
      delivery,
      random.pick([100, 2000, 30_000]),
      random.pick([0, 0, 1, 2]),
      random.chance(0.7),
    );
    const outcome = generateOutcome(random, delivery.task);
    if (outcome.state === "withdrawn")
      return [begin, carried.withdrawStart(delivery), moves.release(delivery)];
    const forget = random.chance(0.3) ? [moves.forgetResultOf(delivery)] : [];
    return [begin, carried.finishAndRelease(delivery, outcome), ...forget];
  }

  #combinedJobPlan(delivery: Delivery): JobOperation[] {
    const random = this.#random;
    const ttlMs = random.pick([100, 2000, 30_000]);
    const begin = carried.acquireAndBeginJob(delivery, ttlMs, this.#generateEnds(), random.chance(0.5));
    const outcome = generateOutcome(random, delivery.task);
    if (outcome.state === "withdrawn")
      return [begin, carried.withdrawJobStart(delivery), moves.release(delivery)];
    if (random.chance(0.7)) return [begin, carried.finishAndReleaseJob(delivery, 1, outcome)];
    const retry = [
      moves.finish(delivery, 1, generateOutcome(random, delivery.task)),
      moves.begin(delivery, 2, this.#generateEnds()),
    ];
    return [begin, ...retry, carried.finishAndReleaseJob(delivery, 2, outcome)];
  }

  #generateDelivery(): Delivery {
    const random = this.#random;
    const task = random.pick(this.#tasks);
    const options = random.chance(0.85) ? this.#defaultOptions : generateOptions(random);
    const id = `call-${this.#history.length}-${random.whole(1000, 9999)}`;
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

  #generateEnds() {
    return { running: this.#random.chance(0.7), busy: this.#random.chance(0.7) };
  }
}

const LATE_SUCCESS: RunOutcome = {
  state: "succeeded",
  result: null,
  remembered: false,
  error: "its lease had ended",
};
const UNSCHEDULED = { scheduledAt: null, schedule: null, timeZone: null };

type Options = Omit<Delivery, "task" | "id" | "host" | "metadata" | "fingerprint" | "scheduledAt">;

function generateOptions(random: Random): Options {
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
    ...(schedule && random.chance(0.2) && { oncePer: random.pick(["day", "month"] as const) }),
  };
}

function generateOutcome(random: Random, task: Task): RunOutcome {
  const base = { result: null, remembered: true, error: null };
  return pickWeighted<RunOutcome>(random, [
    [2, { ...base, state: "succeeded", result: `{"rows":${random.whole(1, 99)}}` }],
    [1, { ...base, state: "succeeded", result: '"2030-01-01"', resultTypes: '["Date"]' }],
    [1, LATE_SUCCESS],
    [
      "once" in task ? 4 : 0,
      { ...base, state: "succeeded", result: '"not kept"', resultTypes: '["URL"]', keepForMs: 0 },
    ],
    ["once" in task ? 2 : 0, { ...base, state: "failed", error: "refused", result: '{"status":400}' }],
    [6, { ...base, state: "failed", error: `error "${random.whole(1, 99)}"` }],
    ["job" in task ? 3 : 0, { ...base, state: "failed", error: "a refusal", remembered: false }],
    [2, { ...base, state: "abandoned", error: "its lease was lost" }],
    [2, { ...base, state: "withdrawn" }],
  ]);
}

import { TASK_LIMITS as LIMITS } from "@holdfast/sdk/cron";
import { z } from "@hono/zod-openapi";
import { duration, metadata, moment, token, within } from "./values.ts";

/** Request bodies for the `holdfast/cron` commands, covering job occurrences and `once` keys. */

const text = (max: number) => z.string().min(1).max(max);
export const job = text(LIMITS.jobLength).openapi({ description: "The job's name.", example: "nightly" });
const occurrence = text(LIMITS.occurrenceLength).openapi({
  description: "Its scheduled time in ISO 8601, or the scheduler's id.",
  example: "2026-11-21T02:00:00.000Z",
});
const task = z
  .union([z.strictObject({ job, occurrence }), z.strictObject({ once: text(LIMITS.keyLength) })])
  .openapi("Task");

const attempt = {
  task,
  fence: z
    .int()
    .min(0)
    .describe(
      "The fencing token of the lease of the task's lock. 0 without a lease: the response then only says why the task cannot start.",
    ),
  round: z.int().min(1).describe("The attempt's number under this lease, from 1."),
  lockAtMostForMs: within(LIMITS.lockAtMostForMs),
  keepForMs: within(LIMITS.keepForMs),
  host: text(LIMITS.hostLength).nullable(),
  metadata: metadata.nullable(),
};

export const beginBody = z
  .strictObject({
    ...attempt,
    lock: z.enum(["job", "task"]),
    attempts: z
      .int()
      .min(0)
      .max(LIMITS.attempts.max)
      .describe("The maximum number of attempts; 0 for no limit."),
    lockAtLeastForMs: z.int().min(0).max(LIMITS.lockAtMostForMs.max),
    scheduledAt: moment.nullable(),
    schedule: z.string().max(256).nullable(),
    timeZone: z.string().max(64).nullable(),
    missedAfterMs: within(LIMITS.missedAfterMs)
      .optional()
      .describe("How long after a scheduled time the job counts as missed."),
    fingerprint: z.string().max(LIMITS.fingerprintLength),
    id: token.describe("The id under which the history lists this call if it is skipped."),
    held: z.boolean(),
    ends: z.strictObject({ running: z.boolean(), busy: z.boolean() }),
  })
  .openapi("BeginTask");

export const now = { now: moment.describe("The database's clock.") };
const result = z.string().nullable().describe("JSON.");
const resultTypes = z
  .string()
  .optional()
  .describe("What the client needs to restore values that JSON lacks.");

export const beginAnswer = z
  .union([
    z.object({
      state: z.literal("began"),
      ...now,
      attempt: z.int(),
      previousAt: moment.nullable(),
      interrupted: z.literal(true).optional().describe("An earlier attempt was cut off."),
    }),
    z.object({
      state: z.literal("succeeded"),
      ...now,
      attempt: z.int(),
      endedAt: moment,
      result,
      resultTypes,
      remembered: z.boolean(),
    }),
    z.object({ state: z.literal("running"), ...now, endsAt: moment }),
    z.object({ state: z.literal("too-soon"), ...now, retryAfterMs: duration }),
    z.object({ state: z.literal("exhausted"), ...now, attempts: z.int(), error: z.string().nullable() }),
    z.object({
      state: z.literal("busy"),
      ...now,
      retryAfterMs: duration
        .optional()
        .describe("When the lock is free for this task, if known and if this call ends here."),
    }),
    z.object({ state: z.enum(["stale", "mismatch"]), ...now }),
  ])
  .openapi("TaskBegun");

export const finishBody = z
  .strictObject({
    ...attempt,
    keepForMs: z
      .union([z.literal(0), attempt.keepForMs])
      .describe("0 only for a success of `once`: its result goes to the calls that wait, and is not kept."),
    state: z.enum(["succeeded", "failed", "abandoned", "withdrawn"]),
    result,
    resultTypes,
    remembered: z.boolean(),
    error: z.string().max(LIMITS.errorLength).nullable(),
  })
  .refine(({ keepForMs, task, state }) => keepForMs > 0 || ("once" in task && state === "succeeded"), {
    path: ["keepForMs"],
    message: "can be 0 only for a success of once.",
  })
  .openapi("FinishTask");

export const finishAnswer = z
  .object({ state: z.enum(["recorded", "stale"]), ...now })
  .openapi("TaskFinished");

export const forgetBody = z
  .strictObject({
    once: text(LIMITS.keyLength),
    id: token.describe("A new one for each call, and the same when it is repeated."),
    fence: z
      .int()
      .min(1)
      .optional()
      .describe("Forget only the result of the attempt with this fencing token."),
  })
  .openapi("ForgetTask");

export const forgetAnswer = z
  .object({
    forgotten: z
      .boolean()
      .describe(
        "False while a call with this key is running, or if the result is not the one that is meant.",
      ),
  })
  .openapi("TaskForgotten");

export const forgetKeyBody = z
  .strictObject({ ...forgetBody.shape, reason: z.string().trim().min(1).max(200).optional() })
  .openapi("ForgetOnceKey");

export const forgetKeyAnswer = z
  .object({
    state: z
      .enum(["forgotten", "free", "running", "changed"])
      .describe(
        "`forgotten`: the next call runs again. Otherwise nothing changed, because the key is free, is running, or has run again since the attempt of `fence`.",
      ),
  })
  .openapi("OnceKeyForgotten");

export const lookBody = z
  .strictObject({
    tasks: z.array(task).min(1).max(100).describe("All tasks must belong to one job."),
    results: z.boolean().default(false),
    details: z.boolean().optional().describe("Whether a key of `once` says when it expires. Default false."),
  })
  .openapi("LookAtTasks");

const onceDetails = z
  .object({
    fence: z.int().describe("The fencing token of the latest attempt."),
    resultTypes,
    shared: z
      .object({ attempt: z.int(), fingerprint: z.string() })
      .optional()
      .describe("Set if the result is not kept, and is only for the calls that waited for this attempt."),
    keptUntil: moment.optional().describe("When the record expires. Set if details were requested."),
  })
  .describe("Set for a key of `once`, if results or details were requested.");

export const lookAnswer = z
  .object({
    ...now,
    records: z.array(
      z
        .object({
          state: z
            .enum(["running", "succeeded", "failed", "abandoned", "idle", "unknown"])
            .describe(
              "`unknown`: a newer version wrote the record, in a format that this service cannot read.",
            ),
          attempt: z.int(),
          startedAt: moment.nullable(),
          endedAt: moment.nullable(),
          result,
          remembered: z.boolean(),
          error: z.string().nullable(),
          once: onceDetails.optional(),
        })
        .nullable(),
    ),
  })
  .openapi("Tasks");

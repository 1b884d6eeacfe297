import { z } from "@hono/zod-openapi";
import { TASK_LIMITS as LIMITS } from "../../sdk/cron/index.ts";
import { body, json, needs, route } from "./routes/parts.ts";
import { duration, fence, jobCursor, metadata, moment, token, within } from "./values.ts";

/** The commands of `holdfast/cron` as request bodies: for occurrences of jobs, and for keys of `once`. */

const text = (max: number) => z.string().min(1).max(max);
const job = text(LIMITS.jobLength).openapi({ description: "The job's name.", example: "nightly" });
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

const now = { now: moment.describe("The database's clock.") };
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
    state: z.enum(["succeeded", "failed", "abandoned", "withdrawn"]),
    result,
    resultTypes,
    remembered: z.boolean(),
    error: z.string().max(LIMITS.errorLength).nullable(),
  })
  .openapi("FinishTask");

export const finishAnswer = z
  .object({ state: z.enum(["recorded", "stale"]), ...now })
  .openapi("TaskFinished");

const forgetBody = z
  .strictObject({
    once: text(LIMITS.keyLength),
    id: token.describe("A new one for each call, and the same when it is repeated."),
  })
  .openapi("ForgetTask");

const forgetAnswer = z
  .object({ forgotten: z.boolean().describe("False while a call with this key is running.") })
  .openapi("TaskForgotten");

export const lookBody = z
  .strictObject({
    tasks: z.array(task).min(1).max(100).describe("All tasks must belong to one job."),
    results: z.boolean().default(false),
  })
  .openapi("LookAtTasks");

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
        })
        .nullable(),
    ),
  })
  .openapi("Tasks");

const run = z
  .object({
    id: z.string(),
    job,
    occurrence: z.string(),
    scheduledAt: moment.nullable(),
    state: z.enum(["running", "succeeded", "failed", "abandoned", "skipped"]),
    why: z.enum(["succeeded", "running", "too-soon", "overlap", "exhausted"]).optional(),
    attempt: z.int(),
    fence: z.union([z.literal(0), fence]),
    startedAt: moment,
    endedAt: moment.nullable(),
    host: z.string().nullable(),
    metadata: metadata.nullable(),
    error: z.string().nullable(),
  })
  .openapi("JobRun");

const known = {
  schedule: z.string().nullable(),
  timeZone: z.string().nullable(),
  scheduledSince: moment
    .nullable()
    .optional()
    .describe("When a run first had this schedule; null if unknown."),
  missedAfterMs: duration
    .nullable()
    .optional()
    .describe("How long after a scheduled time the job counts as missed; null if it has no such setting."),
  lastSucceededAt: moment.nullable(),
  lastFailedAt: moment.nullable().optional(),
  lastError: z.string().nullable().optional().describe("The error of that failure."),
};

const jobPath = z.object({ job: job.openapi({ param: { name: "job", in: "path" } }) });
const jobQuery = z.strictObject({
  limit: z.coerce.number().pipe(within(LIMITS.runs)).default(50),
});
export const jobState = z
  .enum(["running", "succeeded", "failed", "abandoned", "missed"])
  .nullable()
  .describe(
    "The state of its latest run, or `missed` if none started at its latest scheduled time; null if nothing is known.",
  );

/** Values that are computed from the schedule and the history. */
const due = {
  state: jobState,
  error: z.string().nullable().describe("The latest error since the last success."),
  nextAt: moment.nullable(),
  overdue: z
    .boolean()
    .describe(
      "True if a run is later than the job's usual delay, none has succeeded since, and none is running.",
    ),
};

export const jobHistory = z
  .object({
    ...now,
    ...known,
    ...due,
    missed: z
      .array(moment)
      .describe(
        "The scheduled times at which no run was delivered, newest first: at most 100, between and after the listed runs.",
      ),
    runs: z.array(run).describe("Newest first."),
  })
  .openapi("JobHistory");

const jobsQuery = z.strictObject({
  prefix: z.string().max(LIMITS.jobLength).optional(),
  cursor: jobCursor.optional(),
  limit: z.coerce.number().pipe(within(LIMITS.runs)).default(12).describe("The number of runs per job."),
});
export const jobPage = z
  .object({
    jobs: z.array(
      z.object({
        job,
        ...now,
        ...known,
        ...due,
        runs: z.array(run),
      }),
    ),
    cursor: z.string().optional().describe("Returns the next page. Missing after the last page."),
  })
  .openapi("JobPage");

const againBody = z
  .strictObject({
    occurrence: z.string().min(1).max(256).openapi({
      description: "The occurrence as the job's history shows it.",
      example: "2026-11-21T02:00:00.000Z",
    }),
    force: z.boolean().optional().describe("Also if the occurrence has succeeded. Default false."),
    reason: z.string().trim().min(1).max(200).optional(),
  })
  .openapi("RunAgain");

const state = z
  .enum(["reopened", "succeeded", "running", "unknown"])
  .describe("`reopened`: its next delivery runs it. Otherwise nothing changed, and the value says why.");

export const againAnswer = z.object({ state }).openapi("RanAgain");

const namedRun = { job: z.string().min(1).max(256), occurrence: againBody.shape.occurrence };

export const manyAgainBody = z
  .strictObject({
    runs: z.array(z.strictObject(namedRun)).min(1).max(100),
    force: againBody.shape.force,
    reason: againBody.shape.reason,
  })
  .openapi("RunManyAgain", {
    example: { runs: [{ job: "nightly", occurrence: "2026-11-21T02:00:00.000Z" }] },
  });

export const manyAgainAnswer = z
  .object({
    runs: z.array(z.object({ ...namedRun, state })).describe("In the order of the request."),
  })
  .openapi("RanManyAgain");

const removeJobAnswer = z
  .object({ removed: z.boolean().describe("False for an unknown job.") })
  .openapi("JobRemoved");

export const jobRoutes = {
  beginTask: route(
    "post",
    "/v1/tasks/begin",
    "beginTask",
    "Start an attempt of an occurrence, or return why it cannot start",
    {
      description: "For clients that hold the lease of the task's lock, as holdfast/cron does.",
      ...needs("locks:acquire", "Jobs"),
      request: { body: body(beginBody) },
      responses: { 200: json(beginAnswer, "The outcome.") },
    },
  ),
  finishTask: route("post", "/v1/tasks/finish", "finishTask", "Report how an attempt ended", {
    ...needs("locks:acquire", "Jobs"),
    request: { body: body(finishBody) },
    responses: { 200: json(finishAnswer, "Whether the outcome was recorded.") },
  }),
  forgetTask: route("post", "/v1/tasks/forget", "forgetTask", "Forget the result of a key of once", {
    ...needs("locks:acquire", "Jobs"),
    request: { body: body(forgetBody) },
    responses: { 200: json(forgetAnswer, "Whether the next call with this key runs again.") },
  }),
  lookAtTasks: route("post", "/v1/tasks/look", "lookAtTasks", "Read the records of occurrences", {
    ...needs("locks:read", "Jobs"),
    request: { body: body(lookBody) },
    responses: { 200: json(lookAnswer, "The record of each task; null for unknown tasks.") },
  }),
  jobs: route("get", "/v1/jobs", "listJobs", "List the known jobs", {
    ...needs("locks:read", "Jobs"),
    request: { query: jobsQuery },
    responses: {
      200: json(jobPage, "A page of jobs, in no order. A page can be empty without being the last."),
    },
  }),
  job: route("get", "/v1/jobs/{job}", "getJob", "List the latest runs of a job", {
    ...needs("locks:read", "Jobs"),
    request: { params: jobPath, query: jobQuery },
    responses: { 200: json(jobHistory, "The latest runs. None for an unknown job.") },
  }),
  removeJob: route("delete", "/v1/jobs/{job}", "removeJob", "Remove a job that is no longer scheduled", {
    description:
      "Deletes its schedule and history. Its occurrences are still remembered, and its next run lists it again.",
    ...needs("locks:admin", "Jobs"),
    request: { params: jobPath },
    responses: { 200: json(removeJobAnswer, "The job is no longer listed.") },
  }),
  runAgain: route("post", "/v1/jobs/{job}/again", "runJobAgain", "Run an occurrence again", {
    description:
      "Resets the occurrence's attempts, so that its next delivery runs it. The service does not deliver it. The scheduler does, or `holdfast run --occurrence`.",
    ...needs("locks:admin", "Jobs"),
    request: { params: jobPath, body: body(againBody) },
    responses: { 200: json(againAnswer, "The occurrence's state.") },
  }),
  runManyAgain: route("post", "/v1/tasks/again", "runJobsAgain", "Run many occurrences again", {
    description: "The same for up to 100 occurrences of any jobs.",
    ...needs("locks:admin", "Jobs"),
    request: { body: body(manyAgainBody) },
    responses: { 200: json(manyAgainAnswer, "The state of each occurrence.") },
  }),
} as const;

import * as tasks from "../cron-and-once-schemas.ts";
import * as jobs from "../job-schemas.ts";
import { defineRoute, jsonBody, jsonResponse, repeatable, requiresScope } from "./route-builders.ts";

export const jobRoutes = {
  beginTask: defineRoute(
    "post",
    "/v1/tasks/begin",
    "beginTask",
    "Start an attempt to run an occurrence, or find out why it can't start",
    {
      description: "For clients that already hold the task's lock, such as `holdfast/cron`.",
      ...requiresScope("locks:acquire", "Jobs"),
      request: { body: jsonBody(tasks.beginBody) },
      responses: { 200: jsonResponse(tasks.beginResponse, "The outcome.") },
    },
  ),
  finishTask: defineRoute("post", "/v1/tasks/finish", "finishTask", "Report how an attempt ended", {
    ...requiresScope("locks:acquire", "Jobs"),
    request: { body: jsonBody(tasks.finishBody) },
    responses: { 200: jsonResponse(tasks.finishResponse, "Whether the outcome was recorded.") },
  }),
  forgetTask: defineRoute(
    "post",
    "/v1/tasks/forget",
    "forgetTask",
    "Clear the stored result for a once() key",
    {
      description: "For applications. Equivalent to `once.forget`, and not recorded in the audit log.",
      ...requiresScope("locks:acquire", "Jobs"),
      request: { body: jsonBody(tasks.forgetBody) },
      responses: {
        200: jsonResponse(tasks.forgetResponse, "Whether the next call with this key runs again."),
      },
    },
  ),
  forgetKey: defineRoute("post", "/v1/once/forget", "forgetOnceKey", "Let a once() key run again", {
    description:
      "For operators. The audit log records the call and its reason. A key isn't cleared while its call is running.",
    ...requiresScope("locks:admin", "Jobs"),
    request: { body: jsonBody(tasks.forgetKeyBody) },
    responses: {
      200: jsonResponse(tasks.forgetKeyResponse, "Whether the key was cleared, and if not, why."),
    },
  }),
  lookAtTasks: defineRoute("post", "/v1/tasks/look", "lookAtTasks", "Get occurrence records", {
    description:
      "`results` also requires `locks:acquire` or `locks:admin`. If you request only `details` of a key used by `idempotent`, `result` contains `redacted: true` instead of the body and headers.",
    ...requiresScope("locks:read", "Jobs"),
    request: { body: jsonBody(tasks.readTasksBody) },
    responses: {
      200: jsonResponse(tasks.readTasksResponse, "Each task's record, or null for an unknown task."),
    },
  }),
  jobs: defineRoute("get", "/v1/jobs", "listJobs", "List the known jobs", {
    ...requiresScope("locks:read", "Jobs"),
    request: { query: jobs.jobsQuery },
    responses: {
      200: jsonResponse(
        jobs.jobPageResponse,
        "An unsorted page of jobs. An empty page isn't necessarily the last one.",
      ),
    },
  }),
  job: defineRoute("get", "/v1/jobs/{job}", "getJob", "List a job's latest runs", {
    ...requiresScope("locks:read", "Jobs"),
    request: { params: jobs.jobPathParams, query: jobs.jobQuery },
    responses: { 200: jsonResponse(jobs.jobHistoryResponse, "The latest runs. Empty for an unknown job.") },
  }),
  removeJob: defineRoute(
    "delete",
    "/v1/jobs/{job}",
    "removeJob",
    "Remove a job that is no longer scheduled",
    {
      description:
        "Deletes the job's schedule and history, but keeps its occurrence records. The job reappears if it runs again.",
      ...requiresScope("locks:admin", "Jobs"),
      request: { params: jobs.jobPathParams, headers: repeatable },
      responses: { 200: jsonResponse(jobs.removeJobResponse, "The job is no longer listed.") },
    },
  ),
  runAgain: defineRoute("post", "/v1/jobs/{job}/again", "runJobAgain", "Run an occurrence again", {
    description:
      "Resets the occurrence's attempts so that it runs the next time it's triggered. This service doesn't start the run. To start it, use your scheduler or `holdfast run --occurrence`.",
    ...requiresScope("locks:admin", "Jobs"),
    request: { params: jobs.jobPathParams, headers: repeatable, body: jsonBody(jobs.runAgainBody) },
    responses: { 200: jsonResponse(jobs.runAgainResponse, "The occurrence's state.") },
  }),
  runManyAgain: defineRoute("post", "/v1/tasks/again", "runJobsAgain", "Run multiple occurrences again", {
    description: "Like POST /v1/jobs/{job}/again, but for up to 100 occurrences across any jobs.",
    ...requiresScope("locks:admin", "Jobs"),
    request: { headers: repeatable, body: jsonBody(jobs.bulkRerunBody) },
    responses: { 200: jsonResponse(jobs.bulkRerunResponse, "The state of each occurrence.") },
  }),
} as const;

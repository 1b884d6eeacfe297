import * as jobs from "../jobs.ts";
import * as tasks from "../tasks.ts";
import { body, json, needs, route } from "./helpers.ts";

export const jobRoutes = {
  beginTask: route(
    "post",
    "/v1/tasks/begin",
    "beginTask",
    "Start an attempt to run an occurrence, or find out why it can't start",
    {
      description: "For clients that already hold the task's lock, such as `holdfast/cron`.",
      ...needs("locks:acquire", "Jobs"),
      request: { body: body(tasks.beginBody) },
      responses: { 200: json(tasks.beginAnswer, "The outcome.") },
    },
  ),
  finishTask: route("post", "/v1/tasks/finish", "finishTask", "Report how an attempt ended", {
    ...needs("locks:acquire", "Jobs"),
    request: { body: body(tasks.finishBody) },
    responses: { 200: json(tasks.finishAnswer, "Whether the outcome was recorded.") },
  }),
  forgetTask: route("post", "/v1/tasks/forget", "forgetTask", "Clear the stored result for a once() key", {
    description: "For applications. Equivalent to `once.forget`, and not recorded in the audit log.",
    ...needs("locks:acquire", "Jobs"),
    request: { body: body(tasks.forgetBody) },
    responses: { 200: json(tasks.forgetAnswer, "Whether the next call with this key runs again.") },
  }),
  forgetKey: route("post", "/v1/once/forget", "forgetOnceKey", "Let a once() key run again", {
    description:
      "For operators. The audit log records the call and its reason. A key isn't cleared while its call is running.",
    ...needs("locks:admin", "Jobs"),
    request: { body: body(tasks.forgetKeyBody) },
    responses: { 200: json(tasks.forgetKeyAnswer, "Whether the key was cleared, and if not, why.") },
  }),
  lookAtTasks: route("post", "/v1/tasks/look", "lookAtTasks", "Get occurrence records", {
    description:
      "Reading the body and headers of a response stored by `idempotent` also requires `locks:acquire` or `locks:admin`. If you have neither scope, or request only `details`, `result` contains `redacted: true` instead of the body and headers.",
    ...needs("locks:read", "Jobs"),
    request: { body: body(tasks.lookBody) },
    responses: { 200: json(tasks.lookAnswer, "Each task's record, or null for an unknown task.") },
  }),
  jobs: route("get", "/v1/jobs", "listJobs", "List the known jobs", {
    ...needs("locks:read", "Jobs"),
    request: { query: jobs.jobsQuery },
    responses: {
      200: json(jobs.jobPage, "An unsorted page of jobs. An empty page isn't necessarily the last one."),
    },
  }),
  job: route("get", "/v1/jobs/{job}", "getJob", "List a job's latest runs", {
    ...needs("locks:read", "Jobs"),
    request: { params: jobs.jobPath, query: jobs.jobQuery },
    responses: { 200: json(jobs.jobHistory, "The latest runs. Empty for an unknown job.") },
  }),
  removeJob: route("delete", "/v1/jobs/{job}", "removeJob", "Remove a job that is no longer scheduled", {
    description:
      "Deletes the job's schedule and history, but keeps its occurrence records. The job reappears if it runs again.",
    ...needs("locks:admin", "Jobs"),
    request: { params: jobs.jobPath },
    responses: { 200: json(jobs.removeJobAnswer, "The job is no longer listed.") },
  }),
  runAgain: route("post", "/v1/jobs/{job}/again", "runJobAgain", "Run an occurrence again", {
    description:
      "Resets the occurrence's attempts so that it runs the next time it's triggered. This service doesn't start the run. To start it, use your scheduler or `holdfast run --occurrence`.",
    ...needs("locks:admin", "Jobs"),
    request: { params: jobs.jobPath, body: body(jobs.againBody) },
    responses: { 200: json(jobs.againAnswer, "The occurrence's state.") },
  }),
  runManyAgain: route("post", "/v1/tasks/again", "runJobsAgain", "Run multiple occurrences again", {
    description: "Like POST /v1/jobs/{job}/again, but for up to 100 occurrences across any jobs.",
    ...needs("locks:admin", "Jobs"),
    request: { body: body(jobs.manyAgainBody) },
    responses: { 200: json(jobs.manyAgainAnswer, "The state of each occurrence.") },
  }),
} as const;

import * as jobs from "../jobs.ts";
import * as tasks from "../tasks.ts";
import { body, json, needs, route } from "./parts.ts";

export const jobRoutes = {
  beginTask: route(
    "post",
    "/v1/tasks/begin",
    "beginTask",
    "Start an attempt of an occurrence, or return why it cannot start",
    {
      description: "For clients that hold the lease of the task's lock, as holdfast/cron does.",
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
  forgetTask: route("post", "/v1/tasks/forget", "forgetTask", "Forget the result of a key of once", {
    description: "For applications, as `once.forget` does. The audit does not list it.",
    ...needs("locks:acquire", "Jobs"),
    request: { body: body(tasks.forgetBody) },
    responses: { 200: json(tasks.forgetAnswer, "Whether the next call with this key runs again.") },
  }),
  forgetKey: route("post", "/v1/once/forget", "forgetOnceKey", "Let a key of once run again", {
    description:
      "For operators. The audit lists it, with its reason. A key that is running is not forgotten.",
    ...needs("locks:admin", "Jobs"),
    request: { body: body(tasks.forgetKeyBody) },
    responses: { 200: json(tasks.forgetKeyAnswer, "Whether the key was forgotten, or why not.") },
  }),
  lookAtTasks: route("post", "/v1/tasks/look", "lookAtTasks", "Read the records of occurrences", {
    description:
      "The body and the headers of a response of `idempotent` also need `locks:acquire` or `locks:admin`. Without those, or with `details` alone, its `result` has `redacted: true` in their place.",
    ...needs("locks:read", "Jobs"),
    request: { body: body(tasks.lookBody) },
    responses: { 200: json(tasks.lookAnswer, "The record of each task; null for unknown tasks.") },
  }),
  jobs: route("get", "/v1/jobs", "listJobs", "List the known jobs", {
    ...needs("locks:read", "Jobs"),
    request: { query: jobs.jobsQuery },
    responses: {
      200: json(jobs.jobPage, "A page of jobs, in no order. A page can be empty without being the last."),
    },
  }),
  job: route("get", "/v1/jobs/{job}", "getJob", "List the latest runs of a job", {
    ...needs("locks:read", "Jobs"),
    request: { params: jobs.jobPath, query: jobs.jobQuery },
    responses: { 200: json(jobs.jobHistory, "The latest runs. None for an unknown job.") },
  }),
  removeJob: route("delete", "/v1/jobs/{job}", "removeJob", "Remove a job that is no longer scheduled", {
    description:
      "Deletes its schedule and history. Its occurrences are still remembered, and its next run lists it again.",
    ...needs("locks:admin", "Jobs"),
    request: { params: jobs.jobPath },
    responses: { 200: json(jobs.removeJobAnswer, "The job is no longer listed.") },
  }),
  runAgain: route("post", "/v1/jobs/{job}/again", "runJobAgain", "Run an occurrence again", {
    description:
      "Resets the occurrence's attempts, so that its next delivery runs it. The service does not deliver it. The scheduler does, or `holdfast run --occurrence`.",
    ...needs("locks:admin", "Jobs"),
    request: { params: jobs.jobPath, body: body(jobs.againBody) },
    responses: { 200: json(jobs.againAnswer, "The occurrence's state.") },
  }),
  runManyAgain: route("post", "/v1/tasks/again", "runJobsAgain", "Run many occurrences again", {
    description: "The same for up to 100 occurrences of any jobs.",
    ...needs("locks:admin", "Jobs"),
    request: { body: body(jobs.manyAgainBody) },
    responses: { 200: json(jobs.manyAgainAnswer, "The state of each occurrence.") },
  }),
} as const;

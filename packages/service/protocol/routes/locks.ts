import * as acquiring from "../acquire.ts";
import * as looking from "../inspect.ts";
import * as holding from "../leases.ts";
import { body, idempotent, json, name, needs, route } from "./helpers.ts";

export const lockRoutes = {
  acquire: route("post", "/v1/locks/{name}/acquire", "acquireLock", "Acquire a lock", {
    ...needs("locks:acquire", "Locks"),
    request: { params: name, headers: idempotent, body: body(acquiring.acquireBody) },
    responses: {
      200: json(acquiring.leaseAnswer, "The lease."),
      202: json(acquiring.queued, "The request was queued (see `inQueue`)."),
    },
    problems: ["held", "queue-full", "attempt-ended"],
  }),
  extend: route("post", "/v1/locks/{name}/extend", "extendLock", "Extend a lock", {
    ...needs("locks:acquire", "Locks"),
    request: { params: name, body: body(holding.extendBody) },
    responses: { 200: json(acquiring.leaseAnswer, "The extended lease.") },
    problems: ["lost"],
  }),
  release: route("post", "/v1/locks/{name}/release", "releaseLock", "Release a lock", {
    ...needs("locks:acquire", "Locks"),
    request: { params: name, body: body(holding.releaseBody) },
    responses: {
      200: json(holding.releaseAnswer, "The outcome: released, already expired, or already lost."),
    },
  }),
  withdraw: route("post", "/v1/locks/{name}/withdraw", "withdrawAcquire", "Cancel an acquire request", {
    description:
      "Releases the attempt's lease, removes the attempt from the queue, and blocks its late-arriving requests. " +
      "Send the same body as the acquire request, including `attemptId` and `owner`.",
    ...needs("locks:acquire", "Locks"),
    request: { params: name, headers: idempotent, body: body(acquiring.acquireBody) },
    responses: {
      204: { description: "The attempt was canceled." },
    },
  }),
  convert: route(
    "post",
    "/v1/locks/{name}/convert",
    "convertLock",
    "Convert a read lease to a write lease, or vice versa",
    {
      ...needs("locks:acquire", "Locks"),
      request: { params: name, body: body(holding.convertBody) },
      responses: { 200: json(holding.convertAnswer, "The lease has the new mode.") },
      problems: ["lost", "other-readers", "kind-mismatch"],
    },
  ),
  resize: route("post", "/v1/locks/{name}/resize", "resizeSemaphore", "Change a semaphore's permits", {
    ...needs("locks:admin", "Locks"),
    request: { params: name, body: body(holding.resizeBody) },
    responses: {
      204: { description: "The semaphore has the new number of permits." },
    },
  }),
  inspect: route("get", "/v1/locks/{name}", "inspectLock", "Inspect a lock", {
    ...needs("locks:read", "Locks"),
    request: { params: name },
    responses: { 200: json(looking.inspection, "The lock's state. Attempt IDs are shown as hashes.") },
  }),
  break: route("delete", "/v1/locks/{name}", "breakLock", "Force-release a lock", {
    description:
      "Ends all of the lock's leases or, if you send `fence`, only the lease with that fencing token. Holders find out on their next request. Until then, only fencing tokens can stop their writes.",
    ...needs("locks:admin", "Locks"),
    request: { params: name, body: { ...body(looking.breakBody), required: false } },
    responses: { 200: json(looking.breakAnswer, "The lock is free or was granted to the next waiter.") },
  }),
  list: route("get", "/v1/locks", "listLocks", "List locks", {
    ...needs("locks:read", "Locks"),
    request: { query: looking.listQuery },
    responses: {
      200: json(looking.lockPage, "A page of locks. An empty page isn't necessarily the last one."),
    },
  }),

  // Multi-lock leases and latches.
  acquireAll: route("post", "/v1/leases/acquire", "acquireLocks", "Acquire multiple locks (all or nothing)", {
    ...needs("locks:acquire", "Leases over several names"),
    request: { headers: idempotent, body: body(acquiring.acquireAllBody) },
    responses: { 200: json(acquiring.leaseAnswer, "The lease.") },
    problems: ["held", "attempt-ended"],
  }),
  extendAll: route("post", "/v1/leases/extend", "extendLeases", "Extend multiple locks", {
    ...needs("locks:acquire", "Leases over several names"),
    request: { body: body(holding.extendAllBody) },
    responses: { 200: json(holding.extendAllAnswer, "The time left on each lease.") },
  }),
  releaseAll: route("post", "/v1/leases/release", "releaseLeases", "Release multiple locks", {
    ...needs("locks:acquire", "Leases over several names"),
    request: { body: body(holding.releaseAllBody) },
    responses: { 200: json(holding.releaseAnswer, "`released` only if all locks were still held.") },
  }),
  withdrawAll: route(
    "post",
    "/v1/leases/withdraw",
    "withdrawAcquireOfLocks",
    "Cancel a request to acquire multiple locks",
    {
      ...needs("locks:acquire", "Leases over several names"),
      request: { headers: idempotent, body: body(acquiring.acquireAllBody) },
      responses: {
        204: { description: "The attempt was canceled." },
      },
    },
  ),
  countDown: route(
    "post",
    "/v1/latches/{name}/count-down",
    "countDownLatch",
    "Count down a latch, or read it",
    {
      ...needs("locks:acquire", "Latches"),
      request: { params: name, body: body(holding.countDownBody) },
      responses: { 200: json(holding.countDownAnswer, "The remaining count.") },
    },
  ),
} as const;

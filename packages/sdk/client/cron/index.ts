import { HoldfastError, invalid } from "../../core/errors.ts";
import type {
  BeginAsk,
  BeginReply,
  CronCommands,
  FinishAsk,
  FinishReply,
  Reopened,
} from "../../cron/index.ts";
import type { Client } from "../client.ts";
import { clientInternals } from "../internals.ts";
import { fits, pagePath, segment } from "../transport/requests.ts";
import type { ServiceResponse } from "../transport/transport.ts";
import { beginAtAnyService, finishAtAnyService } from "./legacy.ts";

/**
 * Returns job state commands backed by the lock service, for `createCronOver` and `createOnceOver`, so cron handlers
 * don't need a database token. Performs no I/O.
 *
 * Results must fit in a 16 KiB request. Larger results aren't stored, and later deliveries only see that the run
 * succeeded.
 *
 * The API key needs `locks:acquire` for the prefix `cron:<job>` (`once:<key>` for `once`), `locks:admin` for `force`
 * and `remove`, and `locks:read` for history. `once` needs `locks:read` for `peek`, `onlyIf`, and `shareFailure`, and
 * to share a result that isn't kept.
 *
 * @throws HoldfastError `invalid-argument` if the client wasn't created by `createClient`.
 * @example
 * ```ts
 * const client = createClient({ url, token });
 * const cron = createCronOver({ commands: cronCommands(client), locks: client });
 * ```
 */
export function cronCommands(client: Client): CronCommands {
  const internals = clientInternals.get(client);
  if (!internals) throw invalid("cronCommands needs a client created by createClient.");
  const { transport, subscribe } = internals;
  return {
    subscribe,
    begin(ask, options) {
      const send = (body: BeginAsk) =>
        transport.call({ path: "v1/tasks/begin", body }, options, readState<BeginReply>(BEGUN));
      return beginAtAnyService(ask, send);
    },
    async finish(ask, options) {
      const send = (body: FinishAsk) =>
        transport.call({ path: "v1/tasks/finish", body }, options, readState<FinishReply>(FINISHED));
      // The caller handles this error by reporting success without the result.
      if (ask.result !== null && !fits(ask))
        throw new HoldfastError("refused", "the result is too large for a request to the lock service.", {
          reason: "too-large",
        });
      return finishAtAnyService(ask, send);
    },
    look: (ask, options) =>
      transport.call({ path: "v1/tasks/look", body: ask }, options, (answer) => {
        const { records } = answer.body;
        const isValid = Array.isArray(records) && records.length === ask.tasks.length;
        return isValid ? readTimed(answer) : undefined;
      }),
    history: ({ job, limit }, options) =>
      transport.call(
        { method: "GET", path: `v1/jobs/${segment("job", job)}?limit=${limit}` },
        options,
        (answer) => (Array.isArray(answer.body.runs) ? readTimed(answer) : undefined),
      ),
    jobs: (query, options) =>
      transport.call({ method: "GET", path: pagePath("v1/jobs", query) }, options, ({ body }) =>
        Array.isArray(body.jobs) ? { jobs: body.jobs, cursor: String(body.cursor ?? "0") } : undefined,
      ),
    reopen: ({ job, occurrence, force }, options) =>
      transport.call(
        { path: `v1/jobs/${segment("job", job)}/again`, body: { occurrence, ...(force && { force }) } },
        options,
        ({ body }) => REOPENED.find((state) => state === body.state),
      ),
    removeJob: ({ job }, options) =>
      transport.call({ method: "DELETE", path: `v1/jobs/${segment("job", job)}` }, options, ({ body }) =>
        typeof body.removed === "boolean" ? body.removed : undefined,
      ),
    forget: (ask, options) =>
      transport.call({ path: "v1/tasks/forget", body: ask }, options, ({ body }) =>
        typeof body.forgotten === "boolean" ? body.forgotten : undefined,
      ),
  };
}

const REOPENED: readonly Reopened[] = ["reopened", "succeeded", "running", "unknown"];

const BEGUN: ReadonlySet<BeginReply["state"]> = new Set([
  "began",
  "succeeded",
  "running",
  "too-soon",
  "exhausted",
  "busy",
  "stale",
  "mismatch",
]);
const FINISHED: ReadonlySet<FinishReply["state"]> = new Set(["recorded", "stale"]);

/**
 * Accepts only known states, so the job doesn't run if a newer service returns a state that this client doesn't know.
 */
function readState<Reply extends { readonly state: string }>(states: ReadonlySet<Reply["state"]>) {
  return (answer: ServiceResponse): Reply | undefined =>
    states.has(answer.body.state as Reply["state"]) ? readTimed(answer) : undefined;
}

/** Returns the body if it has a valid timestamp. A proxy's response might not. */
function readTimed<Reply>({ body }: ServiceResponse): Reply | undefined {
  return Number.isSafeInteger(body.now) ? (body as Reply) : undefined;
}

import { createLocks } from "holdfast";
import { createCron, createOnce, missedTimes, type Run, storeCommands } from "holdfast/cron";
import { answerFor, carriesSecret } from "holdfast/cron/platforms";
import { durableObjectStore, type HoldfastBinding } from "holdfast/durable-object";

type Command = {
  action: string;
  name: string;
  fence: number;
  occurrence: string;
  force?: boolean;
  cursor?: string;
};
type Jobs<Env> = Record<string, (env: Env, run: Run) => Promise<unknown>>;

// If your app sets a namespace, change this to match.
const namespace = "holdfast";

/** Inspects and repairs the locks, jobs, and `once` keys in a Durable Object. README.md lists the commands. */
export async function admin<Env extends { HOLDFAST: HoldfastBinding; ADMIN_SECRET?: string }>(
  request: Request,
  env: Env,
  ctx: { waitUntil(work: Promise<unknown>): void },
  jobs: Jobs<Env>,
) {
  if (!(await carriesSecret(request, env.ADMIN_SECRET)))
    return new Response("Unauthorized.", { status: 401 });
  const store = durableObjectStore(env.HOLDFAST);
  const options = { store, namespace, waitUntil: ctx.waitUntil.bind(ctx) };
  const [locks, cron, once] = [createLocks(options), createCron(options), createOnce(options)];
  const commands = storeCommands(store, namespace);
  try {
    const {
      action,
      name,
      fence,
      occurrence,
      force = false,
      cursor = "0",
    } = (await request.json()) as Command;
    if (action === "locks") return Response.json(await locks.list({ cursor }));
    if (action === "free") return Response.json(await locks.forceRelease(name, { fence }));
    if (action === "jobs") return Response.json(await cron.status({ cursor }));
    if (action === "history" || action === "run") {
      const work = Object.hasOwn(jobs, name) && jobs[name];
      if (!work) return new Response("Unknown job.", { status: 404 });
      const history = await commands.history({ job: name, limit: 50 }, {});
      const missed = missedTimes(history).map((time) => time.toISOString());
      if (action === "history") return Response.json({ runs: history.runs, missed });
      const isKnown = missed.includes(occurrence) || (await cron.look(name, occurrence));
      if (!isKnown) return new Response("Unknown occurrence.", { status: 404 });
      // If you give `cloudflareCron` job options, pass them here too.
      return answerFor(await cron.run({ job: name, occurrence, force }, (run) => work(env, run)));
    }
    if (action === "key" || action === "forget") {
      const { state } = await once.peek(name);
      if (state === "free") return new Response("Unknown key.", { status: 404 });
      const ask = { tasks: [{ once: name }], results: false, details: true };
      const { records } = await commands.look(ask, {});
      const forgotten = action === "forget" && (await once.forget(name));
      return Response.json({ ...records[0], state, forgotten });
    }
    return new Response("Unknown action.", { status: 400 });
  } catch (error) {
    return new Response(String(error), { status: 500 });
  }
}

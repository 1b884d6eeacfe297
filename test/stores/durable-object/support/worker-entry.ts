// The test Worker. It forwards calls and sockets from `node-to-workerd-binding.ts` and runs
// `in-worker-lock-operations.ts`.
// @ts-expect-error Only workerd has this module, with the flag `unsafe_module`.
import unsafe from "workerd:unsafe";
import type { HoldfastBinding } from "../../../../packages/sdk/stores/durable-object/index.ts";
import { type InWorkerMethods, inWorkerMethods } from "./in-worker-lock-operations.ts";
import { type Call, type CallOutcome, type SerializedResponse, WATCH_URL } from "./worker-messages.ts";

export { WatchedObject } from "./instrumented-object.ts";
export { Counter, WithoutFetch, WithoutSqlite } from "./wrongly-bound-classes.ts";

type Method = (...args: readonly unknown[]) => Promise<unknown>;

interface Env {
  readonly HOLDFAST: HoldfastBinding & { getByName(name: string): { fetch: typeof fetch } };
}

interface Context {
  waitUntil(promise: Promise<unknown>): void;
}

// The objects share this isolate, so this also overrides their clock.
const realNow = Date.now;
let frozenNow: number | undefined;
Date.now = () => frozenNow ?? realNow();

export default {
  async fetch(request: Request, env: Env, context: Context): Promise<Response> {
    const { pathname, searchParams } = new URL(request.url);
    if (pathname === "/socket") {
      const { object = "", url = "", headers = "" } = Object.fromEntries(searchParams);
      return env.HOLDFAST.getByName(object).fetch(url, { headers: JSON.parse(headers) });
    }
    const outcome: CallOutcome = await execute(await request.json(), env, context).then(
      (result) => ({ result }),
      (error) => ({ error: { ...error, name: error.name, message: error.message } }),
    );
    return Response.json(outcome);
  },
};

async function execute(call: Call, env: Env, context: Context): Promise<unknown> {
  const { object, method, args } = call;
  frozenNow = call.now;
  if (object === undefined) {
    const methods = inWorkerMethods(env, (promise) => context.waitUntil(promise));
    return (methods[method as keyof InWorkerMethods] as Method)(...args);
  }
  const stub = env.HOLDFAST.getByName(object);
  const result =
    method === "fetch"
      ? await serializeResponse(await stub.fetch(...(args as [string, RequestInit])))
      : await (await stub.fetch(WATCH_URL, { method: "POST", body: JSON.stringify(call) })).json();
  if (call.evicts) await unsafe.evict(stub, { webSockets: "hibernate" }).catch(ignoreIfEvicted);
  return result;
}

/** If two calls overlap, the first one to finish may already have evicted the object. */
function ignoreIfEvicted(error: Error): void {
  if (!error.message.includes("not currently running")) throw error;
}

async function serializeResponse(response: Response): Promise<SerializedResponse> {
  return { status: response.status, headers: [...response.headers], text: await response.text() };
}

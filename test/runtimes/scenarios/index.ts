import { abort, acquire, errors, fences, mutexEntry, upstash } from "./acquire.ts";
import { client } from "./client.ts";
import { first } from "./first.ts";
import { contend, wakeUp } from "./handover.ts";
import { expire, forcedRelease, renew } from "./lease-lifecycle.ts";
import { response } from "./locked-response.ts";
import { memory } from "./memory.ts";
import { lazyScenario, type Scenario } from "./scenario.ts";
import { slowReply } from "./slow-reply.ts";
import { stopping } from "./stopping.ts";
import { webLocks } from "./web-locks.ts";

export const AWAIT_USING = "await using";

/** Scenarios that run in every runtime. */
export const scenarios: readonly Scenario[] = [
  acquire,
  contend,
  wakeUp,
  renew,
  expire,
  forcedRelease,
  abort,
  fences,
  lazyScenario(AWAIT_USING, async () => (await import("./await-using.ts")).awaitUsing),
  errors,
  slowReply,
  mutexEntry,
  response,
  first,
  upstash,
  webLocks,
  memory,
  stopping,
  client,
];

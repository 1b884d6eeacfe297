import { isResponse } from "../runs/results/response-rule.ts";
import type { Claim, Hold } from "./claim.ts";
import type { RequestHead } from "./request.ts";

// An app and its route may both be wrapped. A replay of the outer wrapper would skip the inner one, whose scope may tell
// more callers apart. So the innermost wrapper decides, and those around it remember nothing of the request. If it has the
// very same scope and key, both remember the response. If it has the same `remember` too, it leaves all to the outer one.

type Asked = Omit<Claim, "name">;

/** Returns a hold and all those around it. */
export function withOuter(hold: Hold | undefined): Hold[] {
  return hold ? [hold, ...withOuter(hold.outer)] : [];
}

export function supersede(hold: Hold | undefined): void {
  for (const each of withOuter(hold)) each.isSuperseded = true;
}

export function hasSameKeys(one: Pick<Claim, "key" | "scope" | "caller">, other: typeof one): boolean {
  return one.key === other.key && one.scope === other.scope && one.caller === other.caller;
}

/** All claims of a request, in their order. Those that got a replay have no hold. */
const claims = /* @__PURE__ */ new WeakMap<RequestHead, readonly Asked[]>();

/**
 * Two scopes may return the same text for different callers, so wrappers that share a key never share a name. A wrapper
 * gets the same name in each try, whether the one before it has run its handler or has replayed.
 */
export function nameFor(hash: string, asked: Asked, request: RequestHead): string {
  const known = claims.get(request) ?? [];
  // A request object that is sent again begins anew.
  const repetition = known.findIndex(({ wrapper }) => wrapper === asked.wrapper);
  const earlier = repetition < 0 ? known : known.slice(0, repetition);
  claims.set(request, [...earlier, asked]);
  const held = withOuter(asked.outer);
  const isHeld = ({ wrapper }: Asked) => held.some((hold) => hold.wrapper === wrapper);
  const replayed = earlier.filter((claim) => !isHeld(claim) && !hasSameKeys(claim, asked));
  const depth = [...held, ...replayed].filter(({ key }) => key === asked.key).length;
  return `http:${hash}${":inner".repeat(depth)}`;
}

// A handler may pass on a copy of its request, or make a new one. Then only the answer shows the inner wrapper.

const answers = /* @__PURE__ */ new WeakMap<object, { wrapper: object; request: RequestHead }>();

/** Middleware that adds a header makes a new response with the same body. */
function coreOf(answer: unknown): object {
  return Object(isResponse(answer) ? (answer.body ?? answer) : answer);
}

/** @param answer - What the wrapper returns or throws for a request with a key. */
export function noteAnswer(answer: unknown, wrapper: object, request: RequestHead): void {
  answers.set(coreOf(answer), { wrapper, request });
}

/** Returns for what another wrapper has given this answer, if that had the same `Idempotency-Key`. */
export function findInnerRequest(
  answer: unknown,
  wrapper: object,
  request: RequestHead,
): "a copy" | "another route" | undefined {
  const given = answers.get(coreOf(answer));
  if (!given || given.wrapper === wrapper || given.request === request) return undefined;
  const { headers, method, url } = given.request;
  const key = headers.get("idempotency-key");
  if (!key || key !== request.headers.get("idempotency-key")) return undefined;
  // A mounted app gets the end of the path.
  const isCopy = method === request.method && new URL(request.url).pathname.endsWith(new URL(url).pathname);
  return isCopy ? "a copy" : "another route";
}

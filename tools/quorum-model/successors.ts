import { NODES, type Rules } from "./configurations.ts";
import { admissions } from "./node-readmission.ts";
import { expire, raise, raiseOfEnded, vote, voteOfEnded, withdraw } from "./node-transitions.ts";
import { beyondAll } from "./properties.ts";
import {
  ASKING,
  bits,
  COUNTED,
  copy,
  forget,
  HOLDING,
  isActive,
  isCounted,
  type State,
  tryOf,
  UNUSED,
  WAITED,
  WITHDRAWN,
  WRITING,
} from "./state.ts";
import type { Visit } from "./transition.ts";

// Messages can be delayed, duplicated, or lost, so the state doesn't store them. A message is deliverable once its
// sender's phase implies it was sent. Whether a response arrives is decided when the node sends it. A stopped, paused,
// or crashed client takes no more steps. All finished tries share the ID ENDED.

/** Visits every state reachable in one step. */
export function successors(state: State, rules: Rules, visit: Visit): void {
  if (rules.losses > 0) {
    admissions(state, rules, visit);
    if (!rules.thorough && state.nodes.some(({ standing }) => standing === WAITED)) return;
  }
  begin(state, rules, visit);
  for (let t = 0; t < state.tries.length; t++) {
    fix(state, t, rules, visit);
    count(state, t, rules, visit);
    end(state, t, rules, visit);
    for (let n = 0; n < NODES; n++) {
      vote(state, t, n, rules, visit);
      raise(state, t, n, rules, visit);
      withdraw(state, t, n, rules, visit);
    }
  }
  for (let n = 0; n < NODES; n++) {
    expire(state, n, rules, visit);
    if (!rules.thorough) continue;
    voteOfEnded(state, n, visit);
    raiseOfEnded(state, n, rules, visit);
  }
}

// Client steps: start a try, choose its token, acquire the lease, and finish.

function begin(state: State, rules: Rules, visit: Visit): void {
  const attempt = state.tries.findIndex(({ phase }) => phase === UNUSED);
  if (state.tries.filter(isActive).length === rules.clients) return;
  const next = copy(state);
  const begun = tryOf(next, attempt);
  begun.phase = ASKING;
  begun.again = state.gaveUp;
  if (rules.proposes === "the greatest") begun.fence = beyondAll(state);
  next.gaveUp = false;
  for (const other of next.tries) if (isCounted(other)) begun.after = Math.max(begun.after, other.fence);
  visit({ kind: "begin", attempt, node: -1, fence: 0, told: begun.again }, next);
}

/** Once a majority has voted, their highest token becomes the lease's token. */
function fix(state: State, t: number, rules: Rules, visit: Visit): void {
  const { phase, heard, fence } = tryOf(state, t);
  if (phase !== ASKING || bits(heard) < rules.majority) return;
  const next = copy(state);
  const fixed = tryOf(next, t);
  fixed.phase = WRITING;
  fixed.heard = 0;
  visit({ kind: "fix", attempt: t, node: -1, fence, told: false }, next);
}

/** The grant becomes valid once enough nodes have its token, unless it expired by the client's clock. */
function count(state: State, t: number, rules: Rules, visit: Visit): void {
  const { phase, fence, standing } = tryOf(state, t);
  if (phase !== WRITING) return;
  if (state.nodes.filter(({ fenced }) => fenced.includes(t)).length < rules.acknowledgements) return;
  const synchronous = rules.timing === "synchronous";
  if (synchronous && bits(standing) < rules.majority) return;
  const next = copy(state);
  const counted = tryOf(next, t);
  counted.phase = HOLDING;
  counted.old = false;
  counted.again = false;
  counted.after = 0;
  // Without clock assumptions, how long a client relies on its lease doesn't affect other clients.
  if (synchronous) visit({ kind: "count", attempt: t, node: -1, fence, told: false }, next);
  else end(next, t, rules, visit, "count");
}

/** The client releases its lease, gives up, or crashes. */
function end(state: State, t: number, rules: Rules, visit: Visit, kind: "end" | "count" = "end"): void {
  const { phase, fence } = tryOf(state, t);
  if (!isActive(tryOf(state, t))) return;
  const next = copy(state);
  forget(next, t, rules);
  next.gaveUp = !rules.ownerPerTry && phase !== HOLDING;
  visit({ kind, attempt: t, node: -1, fence, told: false }, next);
  remember(state, t, rules, (remembered) =>
    visit({ kind, attempt: t, node: -1, fence, told: true }, remembered),
  );
}

/** Tracks one grant or withdrawn try for comparison with later steps. */
function remember(state: State, t: number, rules: Rules, keep: (next: State) => void): void {
  if (state.tries.some(({ phase }) => phase === COUNTED || phase === WITHDRAWN)) return;
  const { phase } = tryOf(state, t);
  if (rules.looksFor === "orphans" ? phase === HOLDING : phase !== HOLDING) return;
  const next = copy(state);
  const { fence } = tryOf(state, t);
  const { nodes } = copy(state);
  forget(next, t, rules);
  const kept = tryOf(next, t);
  if (rules.looksFor === "orphans") {
    kept.phase = WITHDRAWN;
    next.nodes.forEach((node, n) => {
      if (nodes[n]?.holder === t) node.holder = t;
    });
  } else {
    kept.phase = COUNTED;
    kept.fence = fence;
    next.nodes.forEach((node, n) => {
      node.fenced = nodes[n]?.fenced ?? [];
    });
  }
  keep(next);
}

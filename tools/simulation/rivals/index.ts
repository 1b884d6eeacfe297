import type { FaultKind } from "../../../packages/dev/testing/simulation/index.ts";
import { holdfast } from "../holdfast.ts";
import { type RunOptions, type RunResult, runSubject } from "../run-seed.ts";
import type { Subject } from "../subject.ts";
import { PLAIN_CHECKS, plainChecks } from "./plain-checks.ts";
import { rivalSubject } from "./rival.ts";
import { setNx } from "./set-nx.ts";
import { upstashLock } from "./upstash-lock.ts";

interface Entry {
  readonly title: string;
  load(): Promise<Subject>;
}

/** The locks that can be tested like a library of others, by their name on the command line. */
export const RIVALS = {
  "upstash-lock": {
    title: "@upstash/lock 0.2.1 with @upstash/redis 1.39.0",
    load: async () => rivalSubject(await upstashLock()),
  },
  "set-nx": { title: "SET NX PX by the book", load: async () => rivalSubject(setNx) },
  "holdfast-mutex": {
    title: "Holdfast's mutex, tested like the other locks",
    async load() {
      const ours = holdfast(await import("../../../packages/sdk/core/index.ts"));
      // The others can neither hand a lease over nor be closed.
      return { ...ours, connect: (joining) => ({ choose: ours.connect(joining).choose }) };
    },
  },
} as const satisfies Record<string, Entry>;
export type RivalName = keyof typeof RIVALS;
export const RIVAL_NAMES = Object.keys(RIVALS) as RivalName[];

/**
 * The checks that apply to a lock without a queue and fencing tokens. `renewal` does not: other locks extend *by* a
 * duration, ours *to* one.
 */
const CHECKS_OF_HISTORY = [
  "exclusion",
  "capacity",
  "agreement",
  "once",
  "loss",
  "liveness",
  "leaks",
] as const;

/** The checks that apply under these faults. */
export function checksOf(faults: readonly FaultKind[]): readonly string[] {
  const plain = faults.length > 0 ? PLAIN_CHECKS.filter((check) => check !== "order") : PLAIN_CHECKS;
  return [...CHECKS_OF_HISTORY, ...plain];
}

/** Problems of the run itself. */
const CHECKS_OF_RUN = ["run", "well-formed"] as const;

const loaded = new Map<RivalName, Promise<Subject>>();

/** Runs another lock with the same work, faults and checks as our mutex has for this seed. */
export async function runRival(name: RivalName, options: RunOptions): Promise<RunResult> {
  const subject = loaded.get(name) ?? RIVALS[name].load();
  loaded.set(name, subject);
  const result = await runSubject(await subject, { ...options, primitive: "mutex", scene: "busy" });
  const asked = new Set<string>([...CHECKS_OF_HISTORY, ...CHECKS_OF_RUN]);
  const violations = [
    ...result.violations.filter(({ promise }) => asked.has(promise)),
    ...plainChecks(result.history),
  ];
  return { ...result, violations: violations.sort((a, b) => a.at - b.at) };
}

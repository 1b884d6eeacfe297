import type { CheckOptions } from "../check.ts";
import { checkHistory } from "../checks/check-history.ts";
import type {
  End,
  Fault,
  HistoryEvent,
  Invoked,
  Operation,
  Released,
  ServerHolder,
  ServerState,
} from "../events.ts";

// The default lock name is "x".

type EventOfType<Type> = HistoryEvent & { readonly type: Type };

/** Operation "a1" belongs to client "a". */
export const eventsFor = (op: Operation) => {
  const event =
    <Type extends HistoryEvent["type"], Values extends readonly unknown[]>(
      type: Type,
      buildFields: (...values: Values) => Omit<EventOfType<Type>, "type" | "at" | "op">,
    ) =>
    (at: number, ...values: Values) =>
      ({ type, at, op, ...buildFields(...values) }) as EventOfType<Type>;
  return {
    invokes: event("invoked", (overrides: Partial<Invoked> = {}) => ({
      client: op.charAt(0),
      names: ["x"],
      capacity: 1,
      weight: 1,
      ...overrides,
    })),
    queued: event("queued", () => ({})),
    granted: event("granted", (until: number, ...fences: number[]) => ({ until, fences })),
    failed: event("failed", () => ({})),
    unknown: event("unknown", () => ({})),
    extending: event("extending", (ttlMs: number) => ({ ttlMs })),
    extended: event("extended", (until: number) => ({ until })),
    converting: event("converting", (weight: number) => ({ weight })),
    converted: event("converted", (...fences: number[]) => ({ fences })),
    refused: event("refused", () => ({})),
    observed: event("observed", (until: number, weight: number = 1) => ({ until, weight })),
    handed: event("handed", (to: string) => ({ to })),
    lost: event("lost", () => ({})),
    releasing: event("releasing", () => ({})),
    released: event("released", (outcome: Released["outcome"] = "released") => ({ outcome })),
    withdrawn: event("withdrawn", () => ({ name: "x" })),
    writes: event("effect", (fence: number | undefined, accepted: boolean = true) => ({
      name: "x",
      accepted,
      ...(fence !== undefined && { fence }),
    })),
    holds: (until: number, fence?: number, overrides: Partial<ServerHolder> = {}): ServerHolder => ({
      op,
      until,
      weight: 1,
      ...(fence !== undefined && { fence }),
      ...overrides,
    }),
  };
};
export const [a1, b1, c1, d1] = [eventsFor("a1"), eventsFor("b1"), eventsFor("c1"), eventsFor("d1")];

export const serverState = (
  at: number,
  holders: readonly ServerHolder[],
  queue: readonly Operation[] = [],
  overrides: Partial<ServerState> = {},
): ServerState => ({
  type: "server",
  at,
  name: "x",
  capacity: 1,
  holders,
  queue: queue.map((op) => ({ op })),
  ...overrides,
});
export const fault = (at: number, breaks: Fault["breaks"], overrides: Partial<Fault> = {}): Fault => ({
  type: "fault",
  at,
  what: "trouble",
  breaks,
  ...overrides,
});
export const quiet = (at: number): HistoryEvent => ({ type: "quiet", at });
export const end = (at: number, keys = 0): End => ({ type: "end", at, keys });

export function findViolations(
  check: string,
  events: readonly HistoryEvent[],
  options: Omit<CheckOptions, "checks"> = {},
): string[] {
  return checkHistory(events, { ...options, checks: [check] }).map(({ text }) => text);
}

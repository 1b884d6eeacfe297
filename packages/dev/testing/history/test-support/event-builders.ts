import type { CheckOptions } from "../check-types-and-reporter.ts";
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
} from "../event-types.ts";

// The default lock name is "x".

type EventOfType<Type> = HistoryEvent & { readonly type: Type };

/** Operation "a1" belongs to client "a". */
export const eventsFor = (op: Operation) => {
  const eventBuilder =
    <Type extends HistoryEvent["type"], FieldArgs extends readonly unknown[]>(
      type: Type,
      buildFields: (...fieldArgs: FieldArgs) => Omit<EventOfType<Type>, "type" | "at" | "op">,
    ) =>
    (at: number, ...fieldArgs: FieldArgs) =>
      ({ type, at, op, ...buildFields(...fieldArgs) }) as EventOfType<Type>;
  return {
    invokes: eventBuilder("invoked", (overrides: Partial<Invoked> = {}) => ({
      client: op.charAt(0),
      names: ["x"],
      capacity: 1,
      weight: 1,
      ...overrides,
    })),
    queued: eventBuilder("queued", () => ({})),
    granted: eventBuilder("granted", (until: number, ...fences: number[]) => ({ until, fences })),
    failed: eventBuilder("failed", () => ({})),
    unknown: eventBuilder("unknown", () => ({})),
    extending: eventBuilder("extending", (ttlMs: number) => ({ ttlMs })),
    extended: eventBuilder("extended", (until: number) => ({ until })),
    converting: eventBuilder("converting", (weight: number) => ({ weight })),
    converted: eventBuilder("converted", (...fences: number[]) => ({ fences })),
    refused: eventBuilder("refused", () => ({})),
    observed: eventBuilder("observed", (until: number, weight: number = 1) => ({ until, weight })),
    handed: eventBuilder("handed", (to: string) => ({ to })),
    lost: eventBuilder("lost", () => ({})),
    releasing: eventBuilder("releasing", () => ({})),
    released: eventBuilder("released", (outcome: Released["outcome"] = "released") => ({ outcome })),
    withdrawn: eventBuilder("withdrawn", () => ({ name: "x" })),
    writes: eventBuilder("effect", (fence: number | undefined, accepted: boolean = true) => ({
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
export const quietEvent = (at: number): HistoryEvent => ({ type: "quiet", at });
export const endEvent = (at: number, keys = 0): End => ({ type: "end", at, keys });

export function findViolations(
  checkName: string,
  events: readonly HistoryEvent[],
  options: Omit<CheckOptions, "checks"> = {},
): string[] {
  return checkHistory(events, { ...options, checks: [checkName] }).map(({ text }) => text);
}

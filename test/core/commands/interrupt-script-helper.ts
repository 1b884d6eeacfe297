import type { Fixture } from "../../support/fixture.ts";

/** Selects the request whose script is interrupted. */
type IsTarget = (commands: readonly (readonly string[])[]) => boolean;

/**
 * Runs the scenario, interrupting a script after 0, 1, 2 … commands. Returns the number of interruption points and the
 * distinct outcomes.
 */
export async function interruptAtEveryPoint<T>(
  { gateway: { faults } }: Fixture,
  scenario: (interrupt: (isTarget: IsTarget) => void) => Promise<T>,
): Promise<{ readonly points: number; readonly outcomes: readonly T[] }> {
  const outcomes = new Set<T>();
  for (let afterCalls = 0; ; afterCalls++) {
    const interrupt = (isTarget: IsTarget) =>
      faults.inject({ action: "stop-script", afterCalls, when: ({ commands }) => isTarget(commands) });
    outcomes.add(await scenario(interrupt));
    if (!faults.lastScript?.stopped) return { points: afterCalls, outcomes: [...outcomes] };
  }
}

export function outcomeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => "written",
    (error) => error.code,
  );
}

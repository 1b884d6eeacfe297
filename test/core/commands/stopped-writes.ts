import type { Fixture } from "../../support/fixture.ts";

/** Chooses the request whose script is stopped. */
type IsTarget = (commands: readonly (readonly string[])[]) => boolean;

/**
 * Runs the scene with a script that is stopped after 0, 1, 2 … commands. Returns the number of those points, and the
 * different outcomes of the scene.
 */
export async function atEveryPoint<T>(
  { gateway: { faults } }: Fixture,
  scene: (stop: (isTarget: IsTarget) => void) => Promise<T>,
): Promise<{ readonly points: number; readonly outcomes: readonly T[] }> {
  const outcomes = new Set<T>();
  for (let afterCalls = 0; ; afterCalls++) {
    const stop = (isTarget: IsTarget) =>
      faults.inject({ action: "stop-script", afterCalls, when: ({ commands }) => isTarget(commands) });
    outcomes.add(await scene(stop));
    if (!faults.lastScript?.stopped) return { points: afterCalls, outcomes: [...outcomes] };
  }
}

/** Returns "written", or the code of the call's error. */
export function outcomeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => "written",
    (error) => error.code,
  );
}

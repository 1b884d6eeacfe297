import type { FaultRequest } from "../../packages/dev/gateway/index.ts";
import type { RecordedRequest } from "../../packages/dev/testing/index.ts";

/** The keys of a script request: `EVALSHA digest count key… argument…`. */
export function keysOf({ commands }: RecordedRequest): readonly string[] {
  const [command = []] = commands;
  return command.slice(3, 3 + Number(command[2]));
}

/** Matches one lock's requests so a fault doesn't affect other tests. `name` can't contain special characters. */
export function matchesLock(name: string): (request: FaultRequest) => boolean {
  return ({ commands }) => commands.flat().some((arg) => arg.includes(`{${name}}`));
}

import { createHash } from "node:crypto";
import type { AcquireMode } from "../../../../../packages/sdk/core/commands/lease-commands.ts";
import type { ValueFound } from "../../../../../packages/sdk/core/commands/value-commands.ts";
import { values } from "../../../../../packages/sdk/stores/memory/guard.ts";
import { agree } from "../compare.ts";
import { type Attempt, acquire, acquireRequest, type LockMove, request } from "./operations.ts";

/** An update uses its lock name as the key. */
export function acquireAndRead(attempt: Attempt, mode: AcquireMode, maxWaiters: number): LockMove {
  const { target, claim, terms } = attempt;
  return acquireRequest(`${acquire(attempt, mode, maxWaiters).text}, and reads`, attempt, (trial) =>
    trial.send(async (commands) => {
      const reply = await commands.values?.acquireAndRead(
        target.name,
        target,
        claim,
        terms,
        mode,
        maxWaiters,
        {},
      );
      return { ...Object(reply?.lock), read: Object(reply?.work).value };
    }, terms.nonce),
  );
}

export interface DrawnWrite {
  readonly change: { type: "set"; value: string; ttlMs: number | undefined } | { type: "delete" };
  /** Whether the value the caller read differs from the key's current value. */
  readonly isStale: boolean;
}

function asRead(value: string | null): ValueFound {
  return value === null ? { value } : { value, digest: createHash("sha1").update(value).digest("hex") };
}

export function writeAndRelease({ target: { name }, claim }: Attempt, drawn: DrawnWrite): LockMove {
  const text = `${claim.attempt} writes ${JSON.stringify(drawn)} and releases as ${claim.owner}`;
  return request(text, [name], claim.attempt, async (trial, move) => {
    const { sides } = trial;
    const fence = trial.asFirstSent(move, trial.fences.get(`${name} ${claim.attempt}`));
    if (!fence) return;
    const current = values(sides.step()).get(name)?.text ?? null;
    const stale = current === null ? "a value that has expired" : null;
    const write = { ...drawn.change, read: asRead(drawn.isStale ? stale : current) };
    await trial.send(async (commands) =>
      commands.values?.writeAndRelease(name, write, { name, fence }, claim, {}),
    );
    if (!sides.call) return;
    const { text = null, keptUntil = Number.POSITIVE_INFINITY } = values(sides.step()).get(name) ?? {};
    const expiresAt = Number(sides.call("PEXPIRETIME", name));
    agree(
      "the value",
      [text, keptUntil],
      [sides.call("GET", name), expiresAt < 0 ? Number.POSITIVE_INFINITY : expiresAt],
    );
  });
}

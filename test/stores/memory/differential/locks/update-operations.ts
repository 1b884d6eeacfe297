import { createHash } from "node:crypto";
import type { AcquireMode } from "../../../../../packages/sdk/core/commands/lease-commands.ts";
import type { ValueSnapshot } from "../../../../../packages/sdk/core/commands/update-value-commands.ts";
import { valuesTable } from "../../../../../packages/sdk/stores/memory/guard-command.ts";
import { assertSame } from "../compare-stores.ts";
import { type Attempt, acquire, acquireRequest, type LockOperation, request } from "./operations.ts";

/** An update uses its lock name as the key. */
export function acquireAndRead(attempt: Attempt, mode: AcquireMode, maxWaiters: number): LockOperation {
  const { target, claim, terms } = attempt;
  return acquireRequest(`${acquire(attempt, mode, maxWaiters).text}, and reads`, attempt, (state) =>
    state.send(async (commands) => {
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

export interface GeneratedWrite {
  readonly change: { type: "set"; value: string; ttlMs: number | undefined } | { type: "delete" };
  /** Whether the value the caller read differs from the key's current value. */
  readonly isStale: boolean;
}

function toReadResult(value: string | null): ValueSnapshot {
  return value === null ? { value } : { value, digest: createHash("sha1").update(value).digest("hex") };
}

export function writeAndRelease(
  { target: { name }, claim }: Attempt,
  generated: GeneratedWrite,
): LockOperation {
  const text = `${claim.attempt} writes ${JSON.stringify(generated)} and releases as ${claim.owner}`;
  return request(text, [name], claim.attempt, async (state, operation) => {
    const { sides } = state;
    const fence = state.memoizeArgument(operation, state.fences.get(`${name} ${claim.attempt}`));
    if (!fence) return;
    const current = valuesTable(sides.step()).get(name)?.text ?? null;
    const stale = current === null ? "a value that has expired" : null;
    const write = { ...generated.change, read: toReadResult(generated.isStale ? stale : current) };
    await state.send(async (commands) =>
      commands.values?.writeAndRelease(name, write, { name, fence }, claim, {}),
    );
    if (!sides.call) return;
    const { text = null, keptUntil = Number.POSITIVE_INFINITY } = valuesTable(sides.step()).get(name) ?? {};
    const expiresAt = Number(sides.call("PEXPIRETIME", name));
    assertSame(
      "the value",
      [text, keptUntil],
      [sides.call("GET", name), expiresAt < 0 ? Number.POSITIVE_INFINITY : expiresAt],
    );
  });
}

import { MINUTE_MS } from "../../../runs/check.ts";

/**
 * Checks whether a skipped occurrence looks like a rule's new firing that overlaps the same rule's earlier run. The
 * lock doesn't name its holder's rule, so this goes by time: a rule fires at most once a minute, and Lambda waits a
 * minute before it retries.
 */
export function isNextFiring(occurrence: string, heldFor: unknown): boolean {
  const scheduledAt = readTime(occurrence);
  return scheduledAt - readTime(heldFor) >= MINUTE_MS && Date.now() - scheduledAt < MINUTE_MS;
}

/** Returns `NaN` for an ID, such as that of a manual run, or of a rule whose time another rule has claimed. */
function readTime(occurrence: unknown): number {
  const date = new Date(String(occurrence));
  return date.toJSON() === occurrence ? date.getTime() : Number.NaN;
}

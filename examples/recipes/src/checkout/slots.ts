import { createLocks, HoldfastError } from "holdfast";

// Reserves a seat or an appointment while a user pays, by storing the user as the slot's value with a TTL. A second key
// lists each user's slots, so a later request can release them given only the user ID.
//
// A hold isn't a booking. It expires after ten minutes, even if the user has paid or is still paying. After "granted",
// check that the slot isn't already booked, and have your database reject a second booking, for example with a unique
// index.
//
// Don't replace the hold with a lock whose `attemptId` option is the user's ID. Holdfast would treat a second click as
// a retry of the first, and both would get the lock.

const locks = createLocks();
const namespace = process.env.HOLDFAST_NAMESPACE || "holdfast";
const prefix = namespace === "holdfast" ? "" : `${namespace}:`; // Staging gets its own keys.
const HOLD_MS = 10 * 60_000;

/** Retries once if the key expires between the read and the write. */
function change(key: string, valueTtlMs: number, fn: (value: string | null) => string | null | undefined) {
  return locks.update(key, fn, { valueTtlMs }).catch((error) => {
    if (!(error instanceof HoldfastError) || error.code !== "conflict") throw error;
    return locks.update(key, fn, { valueTtlMs });
  });
}

/** Only one call gets "granted", even after a double-click. Calling again doesn't extend the hold. */
export async function hold(slot: string, user: string): Promise<"granted" | "already-yours" | "taken"> {
  if (!slot || !user) throw new Error("A hold needs a slot and a user.");
  // Record the slot first so that `freeAll` finds it even if this request crashes.
  await change(`${prefix}slots-of:${user}`, 2 * HOLD_MS, (slots) =>
    JSON.stringify([...new Set(JSON.parse(slots ?? "[]")).add(slot)]),
  );
  let wasFree = false;
  const holder = await change(`${prefix}holder-of:${slot}`, HOLD_MS, (current) => {
    wasFree = current === null;
    return wasFree ? user : undefined;
  });
  if (wasFree) return "granted";
  return holder === user ? "already-yours" : "taken";
}

/** Releases the slot unless another user holds it. */
export async function free(slot: string, user: string) {
  if (!slot || !user) throw new Error("A slot and a user are required.");
  await change(`${prefix}holder-of:${slot}`, HOLD_MS, (holder) => (holder === user ? null : undefined));
}

export async function freeAll(user: string) {
  if (!user) throw new Error("A user is required.");
  const slots = await locks.update(`${prefix}slots-of:${user}`, () => undefined);
  for (const slot of JSON.parse(slots ?? "[]")) await free(slot, user);
}

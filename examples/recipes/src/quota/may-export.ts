import { createLocks, HoldfastError } from "holdfast";

const locks = createLocks();
const namespace = process.env.HOLDFAST_NAMESPACE || "holdfast";
const prefix = namespace === "holdfast" ? "" : `${namespace}:`; // Staging gets its own keys.
const EXPORTS_PER_HOUR = 2;

/** Allows two exports per hour, timed from the first. `initialValueTtlMs` keeps later ones from extending the window. */
export async function mayExport(user: string): Promise<boolean> {
  if (!user) throw new Error("A user is required.");
  let isAllowed = false;
  const count = (used: string | null) => {
    isAllowed = Number(used) < EXPORTS_PER_HOUR;
    return isAllowed ? String(Number(used) + 1) : undefined;
  };
  const take = () => locks.update(`${prefix}exports:${user}`, count, { initialValueTtlMs: 3_600_000 });
  try {
    await take();
  } catch (error) {
    if (!(error instanceof HoldfastError) || error.code !== "conflict") throw error;
    await take(); // The window just expired, so retry in the new one.
  }
  return isAllowed;
}

import { rmSync } from "node:fs";
import { PAGES } from "./folders.ts";

export const UNEXPORTED = "unexported";

/** Empties the folder of pages. The reference is part of the manual, and is written with it. */
export async function writeReference(): Promise<void> {
  rmSync(PAGES, { recursive: true, force: true });
}

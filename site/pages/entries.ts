import { join, posix } from "node:path";
import { ENTRIES } from "../../scripts/package/entries.ts";
import { ROOT } from "./folders.ts";

/** Entries for people who extend or examine Holdfast. The reference lists them apart, and the search leaves them out. */
const FOR_EXTENDING = ["./store", "./commands", "./protocol", "./testing/history", "./testing/simulation"];

export interface Entry {
  /** What users import, such as `holdfast/cron`. */
  readonly name: string;
  readonly source: string;
  readonly isForExtending: boolean;
}

/** A name that several entries export is described in the first of them, so those for applications come first. */
export const entries: readonly Entry[] = Object.entries(ENTRIES)
  .map(([subpath, source]) => ({
    name: posix.join("holdfast", subpath),
    source: join(ROOT, "packages", source),
    isForExtending: FOR_EXTENDING.includes(subpath),
  }))
  .sort((a, b) => Number(a.isForExtending) - Number(b.isForExtending));

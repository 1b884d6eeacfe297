import type { Json } from "../../core/index.ts";
import type { JobHistory, RunRecord } from "../../runs/commands/task-commands.ts";
import type { Schedule } from "../schedule/parse-schedule.ts";

// The job stores only its latest time zone, so a run with `oncePer` records its own date in its metadata. Other runs have
// no date. A run that replaces the schedule therefore also records the zone that it replaces, and since when that applied.

const DATE_KEY = "holdfastDate";
const REPLACED_ZONE_KEY = "holdfastReplacedZone";

/** Returns the metadata fields for a run with `oncePer` that starts after `history`. */
export function describeDate(date: string, history: JobHistory, schedule: Schedule): Record<string, Json> {
  const { timeZone, scheduledSince } = history;
  const isReplaced = timeZone && (timeZone !== schedule.timeZone || history.schedule !== schedule.text);
  return {
    [DATE_KEY]: date,
    ...(isReplaced && { [REPLACED_ZONE_KEY]: { timeZone, since: scheduledSince ?? 0 } }),
  };
}

export function recordedDate({ metadata }: RunRecord): string | undefined {
  const date: unknown = Object(metadata)[DATE_KEY];
  return typeof date === "string" && /^\d{4}-\d\d-\d\d$/.test(date) ? date : undefined;
}

/** Returns a lookup of the time zone that the job had at an instant, if that's known. */
export function createZoneLookup(history: JobHistory): (time: number) => string | undefined {
  const storedZone = {
    timeZone: history.timeZone,
    since: history.scheduledSince ?? 0,
    until: Number.POSITIVE_INFINITY,
  };
  const replacedZones = history.runs.flatMap(({ metadata, startedAt }) => {
    const { timeZone, since } = Object(Object(metadata)[REPLACED_ZONE_KEY]);
    return typeof timeZone === "string" ? { timeZone, since: Number(since), until: startedAt } : [];
  });
  const zones = [storedZone, ...replacedZones];
  return (time) => zones.find(({ since, until }) => time >= since && time <= until)?.timeZone ?? undefined;
}

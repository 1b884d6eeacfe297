/**
 * Returns the time zone that cron(8) uses on this machine: `CRON_TZ` if set, otherwise the system time zone. Returns
 * `undefined` if `schedule` specifies its own time zone, or is written for a service that schedules in UTC.
 */
export function systemTimeZone(schedule: string, dialect: string | undefined): string | undefined {
  if (/^\W*((CRON_)?TZ=|cron\()/i.test(schedule) || (dialect ?? "cron") !== "cron") return undefined;
  const { CRON_TZ, TZ = "" } = process.env;
  if (CRON_TZ) return CRON_TZ;
  // Prefer `TZ` as written, because `Intl` may resolve an abbreviation to a different zone. If `TZ` is a file path
  // rather than a zone name, fall back to `Intl`.
  const zoneName = TZ.replace(/^:/, "");
  if (zoneName && !zoneName.startsWith("/")) return zoneName;
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  return timeZone === "Etc/Unknown" ? "UTC" : timeZone;
}

/**
 * Returns the time zone that cron(8) uses here: `CRON_TZ` if set, otherwise the system time zone.
 *
 * @param schedule - If it specifies a time zone or is for a service that schedules in UTC, the result is `undefined`.
 */
export function machineZone(schedule: string, dialect: string | undefined): string | undefined {
  if (/^\W*((CRON_)?TZ=|cron\()/i.test(schedule) || (dialect ?? "cron") !== "cron") return undefined;
  const { CRON_TZ, TZ = "" } = process.env;
  if (CRON_TZ) return CRON_TZ;
  // Use the name as written, because the platform may resolve an abbreviation to a different zone. A path refers to a
  // local file rather than a zone name.
  const named = TZ.replace(/^:/, "");
  if (named && !named.startsWith("/")) return named;
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  return timeZone === "Etc/Unknown" ? "UTC" : timeZone;
}

/**
 * Returns the time zone of this machine's cron(8): that of the crontab (`CRON_TZ`), else the machine's.
 *
 * @param schedule - If it has its own time zone, or belongs to a service with schedules in UTC, the result is
 * `undefined`.
 */
export function machineZone(schedule: string, dialect: string | undefined): string | undefined {
  if (/^\W*((CRON_)?TZ=|cron\()/i.test(schedule) || (dialect ?? "cron") !== "cron") return undefined;
  const { CRON_TZ, TZ = "" } = process.env;
  if (CRON_TZ) return CRON_TZ;
  // Use the name as it is written, since the platform may read an abbreviation as another zone. A path is a file of the
  // machine.
  const named = TZ.replace(/^:/, "");
  if (named && !named.startsWith("/")) return named;
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  return timeZone === "Etc/Unknown" ? "UTC" : timeZone;
}

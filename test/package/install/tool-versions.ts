/**
 * An npm flag that pins a test tool's transitive dependencies by date, so that a new release of one can't break a test.
 * Move the date forward to use a newer tool. Tests that check Holdfast against users' latest libraries omit the flag.
 */
export const PIN_DEPENDENCIES: string = "--before=2026-12-15";

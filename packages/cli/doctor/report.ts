import { formatTable } from "../output/terminal-text.ts";
import type { DoctorDatabase } from "./database-client.ts";
import type { CheckResults } from "./run-checks.ts";

/** The `--json` output. Like the text report, it's safe to post in an issue. */
export type Report = ReturnType<typeof createReport>;

export function createReport({ over, host }: DoctorDatabase, results: CheckResults, holdfast: string) {
  const { findings, keysLeft, tookMs } = results;
  return {
    /** Whether locks work with this database. */
    ok: findings.every(({ severity }) => severity !== "error"),
    versions: { holdfast, node: process.versions.node },
    database: { over, host },
    tookMs,
    keysLeft,
    checks: findings,
  };
}

const COLUMN_WIDTHS = [14, 15, 48, 48];

export function formatReport({ versions, database, tookMs, keysLeft, checks, ok }: Report): string {
  const rows = checks.map(({ check, status, found, cure = "" }, i) => {
    // When multiple checks fail for the same reason, show the advice only once.
    const sameFinding = checks
      .slice(0, i)
      .find((earlierCheck) => earlierCheck.found === found && earlierCheck.status === status);
    return [
      check,
      status.replace("-", " "),
      ...(sameFinding ? [`same as ${sameFinding.check}`, ""] : [found, cure]),
    ];
  });
  const errorFindings = checks.filter(({ severity }) => severity === "error");
  const failedChecks = errorFindings.map(({ check }) => check).join(", ");
  const warningChecks = checks.filter(({ severity }) => severity === "warning").map(({ check }) => check);
  return [
    `holdfast ${versions.holdfast}, Node ${versions.node}; ${database.over} database on ${database.host}; took ${(tookMs / 1000).toFixed(1)} s`,
    "",
    formatTable(["CHECK", "RESULT", "FOUND", "WHAT TO DO"], rows, COLUMN_WIDTHS),
    "",
    ok
      ? "Locks work with this database."
      : errorFindings.every(({ status }) => status === "unknown")
        ? `Could not determine whether locks work with this database. Inconclusive checks: ${failedChecks}.`
        : `Locks do not work with this database, or are unsafe. Failed checks: ${failedChecks}.`,
    ...(ok && warningChecks.length > 0 ? [`Checks with warnings: ${warningChecks.join(", ")}.`] : []),
    ...(keysLeft > 0
      ? [`Up to ${keysLeft} test keys could not be deleted; they will expire within minutes.`]
      : []),
  ].join("\n");
}

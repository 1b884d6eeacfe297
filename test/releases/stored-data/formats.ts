/** The commits that have a fixture, oldest first. Never remove one, because its data may still be stored. */
export const FORMAT_COMMITS = [
  "b1fa972", // Jobs, API keys, history, quorums, and the first lock records
  "7429ad0", // Lock records as one string
  "9f9c896a", // The latest events per lock
  "8a7264d5", // Typed results, renewal times, and the service's lock index
  "a89e7559", // Stored responses, and notes on writes and users
  "4bda6a2b", // Write receipts
  "3c334bc0", // `isFirst` keys
  "59667d3f", // QStash and Lambda occurrence IDs
  "09f9eefe", // Lease marks
  "ad821b55", // The first release
  "0b54be75", // Steps, run sources, and replayed admin requests
  "a95ae31f", // `oncePer` runs, steps' deadlines, protected leases, denials, and grouped losses
  "ce00f20b", // A job's `oncePer`, its extra runs, and step lists
  "d2748f08", // A raised vote's first token, and a rerun's call ID
  "da4195c45", // The same formats as d2748f08
] as const;

export type FormatCommit = (typeof FORMAT_COMMITS)[number];

export function isAtOrAfter(commit: FormatCommit, since: FormatCommit): boolean {
  return FORMAT_COMMITS.indexOf(commit) >= FORMAT_COMMITS.indexOf(since);
}

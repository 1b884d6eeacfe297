/** A change that breaks the release's documented examples on purpose. */
export interface DeliberateBreak {
  /** Words from its step in the changelog's upgrade section. */
  readonly step: string;
  /** What that step tells users to do, as a search and replace in an example's code. */
  readonly edit: readonly [search: string | RegExp, replacement: string];
}

export const DELIBERATE_BREAKS: readonly DeliberateBreak[] = [
  {
    step: "`JSON.stringify(lease)` with `JSON.stringify(lease.handOver())`",
    edit: ["JSON.stringify(lease)", "JSON.stringify(lease.handOver())"],
  },
  {
    step: '`scope: (request) => request.headers.get("authorization")`',
    edit: [
      /(idempotent\(async .*\n(?: .*\n)*\})\);/g,
      '$1, { scope: (request) => request.headers.get("authorization") });',
    ],
  },
  { step: "Remove calls to `commit()`", edit: [/^.*\?\.commit\(\);.*\n/gm, ""] },
  {
    step: "to `app.post(path, lockRoute(name, options, handler))`",
    edit: [/const lock = (lockRoute\(.*)\);\n(app\.post\(.*), lock, (.*)\);/g, "$2, $1, $3));"],
  },
];

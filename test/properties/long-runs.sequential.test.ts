import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { z } from "zod";
import { loadEnvironment } from "../../packages/cli/load-environment.ts";
import { fromEventBridge } from "../../packages/sdk/cron/platforms/index.ts";
import { matchesSignedUrl } from "../../packages/sdk/cron/platforms/qstash/signed-url.ts";
import { checkJob } from "../../packages/sdk/runs/limits-and-validation.ts";
import { escapeInvisible } from "../../packages/service/dashboard/site/components/formatters.ts";
import { readQuery } from "../../packages/service/server/validate-input.ts";
import { isSuperlinear, type LongRun } from "../support/regex-growth.ts";
import { tempFolder } from "../support/temp-folder.ts";

// Covers what linear-patterns.sequential.test.ts can't see: loops, libraries, and patterns that are built at run time.

const { path: folder, remove } = tempFolder("long-runs");
afterAll(remove);

function loadFile(text: string): void {
  const file = join(folder, "connection.env");
  writeFileSync(file, text);
  loadEnvironment(file);
}
const URL_LINE = "UPSTASH_REDIS_REST_URL=https://db.example";
const readTime = (time: string) => fromEventBridge({ time, resources: ["arn:aws:events:eu:1:rule/report"] });

it.each<[string, (text: string) => unknown, LongRun]>([
  ["a connection file with spaces in a token", loadFile, ["UPSTASH_REDIS_REST_TOKEN=a", " ", "b"]],
  ["a connection file with slashes in a URL", loadFile, [URL_LINE, "/", "a"]],
  ["a connection file with blank lines", loadFile, [`${URL_LINE}\n# comment`, "\n", "!"]],
  ["a connection file with a long name", loadFile, [`${URL_LINE}\n`, "A_", "URL"]],
  ["a connection file with many words on a line", loadFile, [`${URL_LINE} `, "a ", ""]],
  ["an EventBridge time with many months", readTime, ["", "may", ""]],
  ["a job name with unordered combining marks", checkJob, ["a", "\u0301\u0323", ""]],
  ["dashboard text with spaces", escapeInvisible, ["a", " ", "b"]],
])("reading %s takes linear time", (_, read, run) => {
  const readOrReject = (text: string) => {
    try {
      read(text);
    } catch (error) {
      expect(error).not.toBeInstanceOf(TypeError);
    }
  };
  expect(isSuperlinear(readOrReject, run)).toBe(false);
});

it.each<[string, (url: string) => unknown]>([
  ["the service", (url) => readQuery(url, z.object({}))],
  ["the QStash signature check", (url) => matchesSignedUrl("https://app.example/job", url)],
])("%s doesn't search the whole query for each of its parameters", (_, read) => {
  using getAll = vi.spyOn(URLSearchParams.prototype, "getAll");
  read(`https://app.example/job?${Array.from({ length: 1000 }, (_, i) => i).join("&")}`);
  expect(getAll.mock.calls.length).toBeLessThan(10);
});

import { appendFileSync } from "node:fs";
import { env } from "node:process";
import { afterAll, afterEach, beforeEach } from "vitest";
import { openDatabase } from "../../packages/cli/connect.ts";
import { loadEnvironment } from "../../packages/cli/load-environment.ts";
import { scaledStoreContract } from "../../packages/dev/testing/contract/store-contract.ts";
import { measureTimeScale, probe } from "./probe-database.ts";
import { createBudget } from "./redis-command-budget.ts";
import { skipIfNoStreams, skipIfNoSubscriberCount } from "./skip-subscription-tests.ts";

// `run.ts` runs this file in Vitest. Keys are logged to a file so `run.ts` can delete them however this process exits.

const { VERIFY_COMMANDS, VERIFY_KEYS_FILE = "", VERIFY_CONNECTION } = env;
const database = await openDatabase(loadEnvironment(VERIFY_CONNECTION));
const budget = createBudget(Number(VERIFY_COMMANDS), (keys) =>
  appendFileSync(VERIFY_KEYS_FILE, `${JSON.stringify(keys)}\n`),
);

afterAll(() => database.close());

const makeStore = async () => budget.limit(await database.newStore());
let isStopped = false;
const timeScale = await database.newStore().then(measureTimeScale).catch(stop);

beforeEach(({ skip }) => skip(isStopped));
// A test's error doesn't show whether the others can run, so ask the database. A spent budget also fails the probe.
afterEach(async ({ task }) => {
  if (!isStopped && (task.result?.state === "fail" || budget.isSpent()))
    await makeStore().then(probe).catch(stop);
});
skipIfNoStreams(makeStore);
skipIfNoSubscriberCount(makeStore);
scaledStoreContract({ name: `your database, over ${database.over}`, makeStore }, timeScale);

function stop(error: Error): never {
  isStopped = true;
  // Leave out the cause, because Vitest would print it without redaction.
  throw new Error(`The tests can't continue: ${database.redact(error.message)}`);
}

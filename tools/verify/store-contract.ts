import { appendFileSync } from "node:fs";
import { env } from "node:process";
import { afterAll, afterEach, expect } from "vitest";
import { openDatabase } from "../../packages/cli/connect.ts";
import { loadEnvironment } from "../../packages/cli/load-environment.ts";
import { scaledStoreContract } from "../../packages/dev/testing/contract/store-contract.ts";
import { measureTimeScale } from "./probe-database.ts";
import { createBudget } from "./redis-command-budget.ts";
import { skipIfNoStreams } from "./skip-subscription-tests.ts";

// `run.ts` runs this file in Vitest. Keys are logged to a file so `run.ts` can delete them however this process exits.

const { VERIFY_COMMANDS, VERIFY_KEYS_FILE = "", VERIFY_CONNECTION } = env;
const database = await openDatabase(loadEnvironment(VERIFY_CONNECTION));
const budget = createBudget(Number(VERIFY_COMMANDS), (keys) =>
  appendFileSync(VERIFY_KEYS_FILE, `${JSON.stringify(keys)}\n`),
);

afterEach(() => expect(budget.isSpent(), "the limit of billed commands is reached").toBe(false));
afterAll(() => database.close());

const makeStore = async () => budget.limit(await database.newStore());
const timeScale = await makeStore().then(measureTimeScale);
skipIfNoStreams(makeStore);
scaledStoreContract({ name: `your database, over ${database.over}`, makeStore }, timeScale);

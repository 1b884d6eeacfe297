import { writeFileSync } from "node:fs";
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import { vi } from "vitest";
import { START_MS } from "../../../stores/durable-object/support/object-helpers.ts";
import { startVirtualTime } from "../../../support/virtual-time/fake-timers.ts";
import type { Build } from "./import-commit.ts";
import { useEveryCommand } from "./scenarios/durable-object.ts";

const FIXTURE_FOLDER = new URL("../../../stores/durable-object/fixture/", import.meta.url);

/** Records a build's calls to its own Durable Object, their responses, and the resulting rows. */
export async function recordDurableObject(commit: string, build: Build, seed: number): Promise<void> {
  using database = new DatabaseSync(":memory:");
  const object = new build.HoldfastObject(createObjectState(database));
  const calls: string[] = [];
  let commandToFail: string | undefined;

  async function fetch(url: string, init: RequestInit): Promise<Response> {
    // Subscriptions store nothing, and waiters poll without them.
    if (!init.body) return new Response();
    if (JSON.parse(String(init.body)).command === commandToFail)
      throw Object.assign(new Error("Network connection lost."), { retryable: true });
    const request = new Request(url, init);
    const index = calls.push("") - 1;
    // The replay sends the calls a millisecond apart.
    request.text = async () => {
      vi.setSystemTime(START_MS + index);
      return String(init.body);
    };
    const response = await object.fetch(request);
    calls[index] = `{"call":${init.body},"answer":${await response.clone().text()}}`;
    return response;
  }

  const stopVirtualTime = startVirtualTime(seed);
  try {
    vi.setSystemTime(START_MS);
    const store = build.durableObjectStore({ idFromName: String, get: () => ({ fetch }) });
    await useEveryCommand(build, store, (command) => {
      commandToFail = command;
    });
  } finally {
    stopVirtualTime();
  }
  writeFileSync(new URL(`calls-${commit}.jsonl`, FIXTURE_FOLDER), `${calls.join("\n")}\n`);
  writeFileSync(new URL(`rows-${commit}.sql`, FIXTURE_FOLDER), `${dump(database).join(";\n")};\n`);
}

/** The parts of `DurableObjectState` that commands use. The replay in workerd checks that they behave the same. */
function createObjectState(database: DatabaseSync): object {
  function exec(query: string, ...values: SQLInputValue[]) {
    const rows = database.prepare(query).all(...values);
    return { toArray: () => rows };
  }
  const storage = {
    sql: { exec },
    transactionSync: (fn: () => unknown) => fn(),
    sync: async () => {},
    getAlarm: async () => null,
    setAlarm: async () => {},
  };
  return { storage, getWebSockets: () => [] };
}

function dump(database: DatabaseSync): string[] {
  const queries = [
    "SELECT sql FROM sqlite_master",
    `SELECT format('INSERT INTO holdfast VALUES (%d, %d, %s, %Q)', id, version, quote(kept_until), text) AS sql
      FROM holdfast ORDER BY id`,
  ];
  return queries.flatMap((query) => database.prepare(query).all()).map(({ sql }) => String(sql));
}

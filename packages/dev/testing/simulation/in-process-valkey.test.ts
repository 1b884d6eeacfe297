import { expect, it } from "vitest";
import { bootValkey } from "./in-process-valkey.ts";

it("renewRunId() changes the simulated Valkey's run ID and keeps its data", async () => {
  const valkey = await bootValkey(() => 1_700_000_000_000.25);
  const connection = valkey.connect();
  expect(connection.call("TIME"), "to the microsecond").toEqual(["1700000000", "250"]);
  const runId = () => /run_id:(\w{40})\r/.exec(String(connection.call("INFO", "server")))?.[1];
  connection.call("SET", "key", "value");
  const seen = [runId(), runId()];
  for (let i = 0; i < 2; i++) {
    valkey.renewRunId();
    seen.push(runId());
  }
  expect(new Set(seen).size).toBe(3);
  expect(seen).not.toContain(undefined);
  expect(connection.call("GET", "key")).toBe("value");
});

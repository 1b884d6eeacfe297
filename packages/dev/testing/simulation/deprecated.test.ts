import { expect, it } from "vitest";
import { type ReadRequest, readRequest } from "../fetch-request.ts";
import { startSimulation } from "./simulation.ts";

const request = (...command: string[]) =>
  readRequest("http://redis.test", { method: "POST", body: JSON.stringify(command) }) as ReadRequest;

it("carryOut returns its answer, not a promise", async () => {
  const { server } = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  expect(server.carryOut(request("INCR", "count"))).toEqual({ status: 200, body: '{"result":1}' });
  server.restart(1000, "kept");
  expect(server.carryOut(request("INCR", "count"))).toBeUndefined();
});

it("carryOut stops a script after stopAfter commands, and keeps their writes", async () => {
  const { server } = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  const script = "for i = 1, 5 do redis.call('INCR', KEYS[1]) end";
  const answer = server.carryOut(request("EVAL", script, "1", "count"), 2);
  expect(answer).toEqual({ status: 400, body: expect.stringContaining("execution timed out") });
  expect(server.command("GET", "count")).toBe("2");
});

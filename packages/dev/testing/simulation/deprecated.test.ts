import { expect, it } from "vitest";
import { type BufferedRequest, readRequest } from "../buffer-fetch-request.ts";
import { startSimulation } from "./simulation.ts";

const request = (...command: string[]) =>
  readRequest("http://redis.test", { method: "POST", body: JSON.stringify(command) }) as BufferedRequest;

it("carryOut returns the response synchronously, or undefined while the server is down", async () => {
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

it("carryOut's result supports then, catch, and finally", async () => {
  const { server } = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  const count = () => server.carryOut(request("INCR", "count"));
  expect(await count().then((answer) => answer?.body)).toBe('{"result":1}');
  expect(await count().catch(() => {})).toEqual({ status: 200, body: '{"result":2}' });
  expect(await count().finally(() => {})).toEqual({ status: 200, body: '{"result":3}' });
});

it("carryOut with a script fault callback returns a promise, even while the server is down", async () => {
  const { server } = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  server.restart(1000, "kept");
  expect(await server.carryOut(request("INCR", "count"), () => undefined).then((answer) => [answer])).toEqual(
    [undefined],
  );
});

it("carryOut runs none of a transaction's commands if one is invalid", async () => {
  const { server } = await startSimulation({ seed: 1, faults: [], faultsMs: 0 });
  const body = JSON.stringify([["INCR", "count"], ["INCR"]]);
  const transaction = readRequest("http://redis.test/multi-exec", {
    method: "POST",
    body,
  }) as BufferedRequest;
  expect(await server.carryOut(transaction).then((answer) => answer?.status)).toBe(400);
  expect(server.command("GET", "count")).toBeNull();
});

import { expect, it } from "vitest";
import { checkSetIfMissing } from "./check-set-if-missing.ts";

// Not every server has these commands. Tests against a server are in test/core/commands/transaction.
const check = (writes: string) => () =>
  checkSetIfMissing(writes.split("; ").map((write) => write.split(" ")));

it.each([
  ["SET k 0 NX", "INCR k"],
  ["SET k 0 ex 60 nx GET", "DECRBY k 2"],
  ["SET k 0 IFEQ IFEQ NX", "INCRBYFLOAT k 0.5"],
  ["SET k IFEQ NX", "BITFIELD k incrby u8 0 1"],
  ["SETNX k 0", "DECR k"],
  ["MSETNX k 0 j 0", "INCR j; INCR k"],
  ["MSETEX 2 k 0 j 0 NX EX 60", "INCR j; INCREX k"],
  ["RENAMENX j k", "INCR k"],
  ["COPY j k", "INCR k"],
  ["COPY j REPLACE", "INCR REPLACE"],
  ["HSETNX k f 0", "HINCRBY k f -1"],
  ["HSETEX k FNX EX 60 FIELDS 2 f 0 g 0", "HINCRBY k f 1; HINCRBYFLOAT k g 1"],
  ["HSETEX k NX FIELDS 1 f 0", "HINCRBY k f 1"],
  ['JSON.SET k $ {"n":0} NX', "JSON.NUMINCRBY k $.n 1"],
  ["JSON.SET k $.n 0 NX", "JSON.NUMINCRBY k .n 1"],
])("rejects %s unless it's followed by %s", (write, increments) => {
  expect(check(`DEL other; ${write}`)).toThrow(/^write 2 of the transaction .* does nothing if/);
  expect(check(`${increments}; ${write}`)).toThrow("does nothing if");
  expect(check(`${write}; DEL other; ${increments}`)).not.toThrow();
});

it.each([
  "SET k 0 NX; INCR j",
  "SET k 0 NX; EXPIRE k 60",
  "SET k 0 NX; HINCRBY k f 1",
  "SET k 0 NX; BITFIELD k SET u8 0 1",
  "MSETNX k 0 j 0; INCR k",
  "RENAMENX j k; INCR j",
  "HSETNX k f 0; HINCRBY k g 1",
  "HSETNX k f 0; HINCRBY j f 1",
  "HSETEX k FNX FIELDS 2 f 0 g 0; HINCRBY k f 1",
  "JSON.SET k $.seat 0 NX; JSON.NUMINCRBY k $.seats 1",
])("rejects %s, which increments something else", (writes) => {
  expect(check(writes)).toThrow("does nothing if");
});

it.each([
  "SET NX NX",
  "SET k v XX",
  "COPY j k replace",
  "SET k v IFEQ NX",
  "MSETEX 1 NX NX EX 60",
  "HSETEX NX FIELDS 1 FNX NX",
  "JSON.SET NX NX NX",
  "EXPIRE k 60 NX",
  "HEXPIRE k 60 NX FIELDS 1 f",
  "ZADD k NX 1 ann",
  "GEOADD k NX 0 0 ann",
])("accepts %s", (write) => {
  expect(check(write)).not.toThrow();
});

import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { afterEach, expect, test } from "vitest";
import type { Reply } from "../encode-reply.ts";
import { Connection, EngineUnavailableError } from "./redis-connection.ts";
import { ErrorReply, ReplyReader } from "./resp-protocol.ts";

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});

/** Starts a server that sends one canned reply per chunk received. */
async function server(...answers: string[]): Promise<{ url: string; received: string[] }> {
  const received: string[] = [];
  const sockets = new Set<Socket>();
  const listening = createServer((socket) => {
    sockets.add(socket);
    socket.on("error", () => {});
    socket.on("data", (chunk) => {
      received.push(chunk.toString());
      const answer = answers.shift();
      if (answer === undefined) socket.destroy();
      else socket.write(answer);
    });
  }).listen(0, "127.0.0.1");
  await once(listening, "listening");
  closing.push(() => {
    listening.close();
    for (const socket of sockets) socket.destroy();
  });
  return { url: `127.0.0.1:${(listening.address() as AddressInfo).port}`, received };
}

test("Connection sends the URL's decoded credentials and database, and keeps the password out of errors", async () => {
  const { url, received } = await server();
  const failure = await Connection.open(`redis://me:p%40ss@${url}/3`).catch((error) => error);
  expect(received).toEqual([
    "*3\r\n$4\r\nAUTH\r\n$2\r\nme\r\n$4\r\np@ss\r\n*2\r\n$6\r\nSELECT\r\n$1\r\n3\r\n",
  ]);
  expect(failure).toBeInstanceOf(EngineUnavailableError);
  expect(failure.stack).not.toMatch(/p(@|%40)ss/);
});

test("Connection pipelines commands sent in the same tick and leaves their bytes unchanged", async () => {
  const { url, received } = await server(":1\r\n:2\r\n");
  const connection = await Connection.open(`redis://${url}`);
  expect(await Promise.all([connection.send(["ÄÖ", Buffer.from("x")]), connection.send(["B"])])).toEqual([
    1n,
    2n,
  ]);
  expect(received.join("")).toBe("*2\r\n$4\r\nÄÖ\r\n$1\r\nx\r\n*1\r\n$1\r\nB\r\n");
  connection.close();
});

test("Connection's error says whether the command may have run if the server disconnects", async () => {
  const { url } = await server("+OK\r\n");
  const connection = await Connection.open(`redis://${url}`);
  await connection.send(["PING"]);
  await expect(connection.send(["INCR", "n"])).rejects.toThrow("may have run");
  await expect(connection.send(["INCR", "n"])).rejects.toThrow("did not run");
});

test("Connection rejects with EngineUnavailableError if the reply isn't in the Redis protocol", async () => {
  const { url } = await server("HTTP/1.1 400 Bad Request\r\n\r\n");
  const connection = await Connection.open(`redis://${url}`);
  const failure = await connection.send(["PING"]).catch((error) => error);
  expect(failure).toBeInstanceOf(EngineUnavailableError);
  expect(failure.message).toContain("the reply is not in the Redis protocol");
});

const read = (...chunks: Buffer[]): Reply[] => {
  const replies: Reply[] = [];
  const reader = new ReplyReader((reply) => replies.push(reply));
  for (const chunk of chunks) reader.read(chunk);
  return replies;
};

const ALL = Buffer.from(
  "+OK\r\n-ERR no\r\n:-9223372036854775808\r\n$4\r\na\r\nb\r\n$0\r\n\r\n$-1\r\n*-1\r\n*0\r\n*3\r\n:1\r\n*2\r\n$1\r\nx\r\n-NO\r\n+y\r\n$2\r\n\xff\x00\r\n",
  "latin1",
);
const REPLIES = [
  "OK",
  new ErrorReply("ERR no"),
  -9223372036854775808n,
  Buffer.from("a\r\nb"),
  Buffer.alloc(0),
  null,
  null,
  [],
  [1n, [Buffer.from("x"), new ErrorReply("NO")], "y"],
  Buffer.from([255, 0]),
];

test("ReplyReader parses every reply type, no matter how the bytes are split into chunks", () => {
  expect(read(ALL)).toEqual(REPLIES);
  expect(read(...[...ALL].map((byte) => Buffer.from([byte])))).toEqual(REPLIES);
  for (let at = 1; at < ALL.length; at++)
    expect(read(ALL.subarray(0, at), ALL.subarray(at)), `split at ${at}`).toEqual(REPLIES);
});

test("ReplyReader reads a chunked 64 MiB value using less than twice that much memory", () => {
  const value = Buffer.alloc(64 * 1_048_576, "v");
  const bytes = Buffer.concat([Buffer.from(`$${value.length}\r\n`), value, Buffer.from("\r\n")]);
  const chunks = Array.from({ length: Math.ceil(bytes.length / 65_536) }, (_, i) =>
    bytes.subarray(i * 65_536, (i + 1) * 65_536),
  );
  const copied = process.memoryUsage().arrayBuffers;
  const [reply] = read(...chunks);
  expect((reply as Buffer).equals(value)).toBe(true);
  expect(process.memoryUsage().arrayBuffers - copied).toBeLessThan(2 * value.length);
});

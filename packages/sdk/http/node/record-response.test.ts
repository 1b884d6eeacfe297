import { IncomingMessage, ServerResponse } from "node:http";
import { Socket } from "node:net";
import { expect, it } from "vitest";
import { startRecording } from "./record-response.ts";

async function record(chunks: readonly (string | Uint8Array)[], maxBytes: number): Promise<Buffer> {
  const response = new ServerResponse(new IncomingMessage(new Socket()));
  const outputMethods = { writeHead: () => response, write: () => true, end: () => response };
  const recording = startRecording(response, outputMethods, maxBytes);
  recording.allowEnd();
  for (const chunk of chunks) response.write(chunk);
  response.end();
  return Buffer.from(await new Response((await recording.started)?.body).arrayBuffer());
}

it("records a body that is exactly at the limit", async () => {
  expect(String(await record(["€", Buffer.from("ab")], 5))).toBe("€ab");
});

it.each([
  ["one string", ["x".repeat(100_000)]],
  ["one Buffer", [Buffer.alloc(100_000)]],
  ["many chunks", Array(1000).fill("x".repeat(50))],
])("records only one byte past the limit if a long body is written as %s", async (_, chunks) => {
  expect((await record(chunks, 100)).length).toBe(101);
});

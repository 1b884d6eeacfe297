import { json } from "node:stream/consumers";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createTestLockApp, OPERATOR_KEY, sendAndWait } from "../../packages/service/server/test-service.ts";
import { serve } from "../support/http-server.ts";

// The service quotes the plain words at the start of a database error, and a token can look like plain words.

const TOKEN = "plain-words-only";

/** Calls a service whose database fails every command. Returns the response's text and anything that was logged. */
async function callService(path: string, status: number, error: string, token = TOKEN): Promise<string> {
  const logs = [vi.spyOn(console, "warn"), vi.spyOn(console, "error")].map((spy) =>
    spy.mockImplementation(() => {}),
  );
  onTestFinished(() => void vi.restoreAllMocks());
  await using database = await serve(async (request, response) => {
    const commands = (await json(request)) as unknown[];
    const isPipelineReply = status === 200 && Array.isArray(commands[0]);
    response
      .writeHead(status)
      .end(JSON.stringify(isPipelineReply ? commands.map(() => ({ error })) : { error }));
  });
  const { app } = createTestLockApp({ operatorKey: OPERATOR_KEY, redis: { url: database.url, token } });
  const { text } = await sendAndWait(app, "GET", path);
  return [text, ...logs.flatMap((log) => log.mock.calls)].join("\n");
}

describe.each(["/v1/keys", "/v1/locks", "/v1/jobs", "/v1/stuck"])("P10 GET %s", (path) => {
  it.each([
    [400, TOKEN],
    [200, TOKEN],
    [200, `${TOKEN}\n`],
  ])(
    "hides the token if the database quotes it with status %i, and it's set to %j",
    async (status, token) => {
      const output = await callService(path, status, `ERR rejected caller ${TOKEN}`, token);
      expect(output).toMatch(/"code":"(refused|unavailable)"/);
      expect(output).not.toContain(TOKEN);
    },
  );
});

it("reports an outage if a proxy's 503 quotes the token", async () => {
  expect(await callService("/v1/keys", 503, `no upstream for ${TOKEN}`)).toContain('"code":"unavailable"');
});

import { text } from "node:stream/consumers";
import { startGateway } from "../../../packages/dev/gateway/index.ts";
import { TOKEN } from "../../support/fixture.ts";
import { serve } from "../../support/http-server.ts";

/** A gateway behind a fault-injecting proxy. */
export interface Database extends AsyncDisposable {
  readonly url: string;
  /** While this is set, every connection is closed before its request is executed. */
  isDown: boolean;
  /** Counts down the replies to deliver before dropping one. The request is still executed. */
  repliesBeforeLoss: number;
}

export async function startDatabase(): Promise<Database> {
  const gateway = await startGateway({ port: 0, tokens: TOKEN });
  const proxy = await serve(async (request, response) => {
    if (database.isDown) return response.destroy();
    // Without an event stream, waiting requests poll.
    if (request.url?.startsWith("/subscribe")) return response.writeHead(404).end();
    const headers = { authorization: `Bearer ${TOKEN}`, "content-type": "application/json" };
    const reply = await fetch(gateway.url + request.url, {
      method: "POST",
      headers,
      body: await text(request),
    });
    const body = await reply.text();
    if (database.repliesBeforeLoss-- === 0) return response.destroy();
    return response.writeHead(reply.status, { "content-type": "application/json" }).end(body);
  });
  const database: Database = {
    url: proxy.url,
    isDown: false,
    repliesBeforeLoss: -1,
    [Symbol.asyncDispose]: () => proxy.stop().then(() => gateway.close()),
  };
  return database;
}

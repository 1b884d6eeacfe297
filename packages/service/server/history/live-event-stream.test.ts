import type { FaultRequest } from "@holdfast/dev/gateway";
import { createParser, type EventSourceMessage } from "eventsource-parser";
import { expect, test, vi } from "vitest";
import type { LockEventBody } from "../../protocol/index.ts";
import { getService } from "../instance/service-state.ts";
import type { ServiceEvent } from "../options/service-events.ts";
import {
  createReaderHeaders,
  createTestLockApp,
  OPERATOR_REQUEST_INIT,
  type TestLockApp,
  type TestOptions,
  testService,
  WAIT_OPTIONS,
} from "../test-service.ts";
import { followHistory } from "./live-event-stream.ts";
import { createEventFilter } from "./read-stream-entries.ts";
import { EventFeed } from "./shared-event-feed.ts";

const service = testService();

function listener(body: ReadableStream<Uint8Array>) {
  const messages: EventSourceMessage[] = [];
  const comments: string[] = [];
  const parser = createParser({
    onEvent: (message) => messages.push(message),
    onComment: (comment) => comments.push(comment),
  });
  const reader = body.getReader();
  const decoder = new TextDecoder();
  const ended = (async () => {
    for (let read = await reader.read(); !read.done; read = await reader.read())
      parser.feed(decoder.decode(read.value, { stream: true }));
  })();
  return {
    messages,
    comments,
    ended,
    names: () =>
      messages
        .filter(({ event }) => event === "lock")
        .map(({ data }) => (JSON.parse(data) as LockEventBody).name),
    leave: () => reader.cancel(),
  };
}

async function listen({ app }: TestLockApp, query = "", headers: Record<string, string> = {}) {
  const request = { headers: { ...OPERATOR_REQUEST_INIT.headers, ...headers } };
  const answer = await app.request(`/v1/events${query}`, request);
  expect(answer.status).toBe(200);
  expect(answer.headers.get("content-type")).toBe("text/event-stream");
  return listener(answer.body as ReadableStream<Uint8Array>);
}

const queued = (name: string) => ({ type: "queued" as const, name });

const subscribers = async ({ namespace }: TestOptions) =>
  ((await service.gateway.command("PUBSUB", "NUMSUB", `${namespace}:svc:events`)) as unknown[])[1];

test("GET /v1/events streams only events recorded after the client connects, in order and with IDs", async () => {
  const options = service.options();
  const app = createTestLockApp(options);
  await app.record([queued("before")]);
  const client = await listen(app);
  await app.record([queued("a"), queued("b")]);
  await app.record([queued("c")]);
  await vi.waitFor(() => expect(client.names()).toEqual(["a", "b", "c"]), WAIT_OPTIONS);
  const [first] = client.messages;
  expect(first).toMatchObject({ event: "lock", id: (JSON.parse(first?.data ?? "{}") as LockEventBody).id });
  await client.leave();
  await vi.waitFor(async () => expect(Number(await subscribers(options))).toBe(0), WAIT_OPTIONS);
});

test("the event stream resumes after Last-Event-ID without gaps or duplicates while new events arrive", async () => {
  const options = service.options();
  const app = createTestLockApp(options);
  const writing = (async () => {
    for (let i = 0; i < 60; i++) await app.record([queued(`n${i}`)]);
  })();
  const seen: string[] = [];
  let headers: Record<string, string> = {};
  await vi.waitFor(
    async () => expect(await service.gateway.command("XLEN", `${options.namespace}:svc:events`)).not.toBe(0),
    WAIT_OPTIONS,
  );
  headers = { "last-event-id": "0-1" };
  for (let connections = 0; seen.length < 60 && connections < 100; connections++) {
    const client = await listen(app, "", headers);
    await vi.waitFor(() => expect(client.names().length).toBeGreaterThan(0), { timeout: 5000 });
    await client.leave();
    await client.ended;
    seen.push(...client.names());
    headers = { "last-event-id": client.messages.at(-1)?.id ?? "" };
  }
  await writing;
  expect(seen).toEqual(Array.from({ length: 60 }, (_, i) => `n${i}`));
});

test("the event stream sends a `gap` event if the history does not go back to Last-Event-ID", async () => {
  const app = createTestLockApp(service.options());
  await app.record([queued("a")]);
  const client = await listen(app, "", { "last-event-id": "1-0" });
  await vi.waitFor(
    () => expect(client.messages.map(({ event }) => event)).toEqual(["gap", "lock"]),
    WAIT_OPTIONS,
  );
  await client.leave();
  const headers = { ...OPERATOR_REQUEST_INIT.headers, "last-event-id": "x" };
  expect((await app.app.request("/v1/events", { headers })).status).toBe(422);
});

test("the event stream sends only matching events that the API key is allowed to read", async () => {
  const app = createTestLockApp(service.options());
  const one = await listen(app, "?name=orders/1");
  const many = await listen(app, "?prefix=orders/");
  const limited = await listen(app, "", await createReaderHeaders(app, "invoices/"));
  const other = await listen(app, "", { "holdfast-tenant": "acme" });
  await app.record(["orders/1", "invoices/1", "orders/2", "end"].map(queued));
  await app.record([queued("theirs")], { tenant: "acme" });
  await vi.waitFor(() => {
    expect(many.names()).toEqual(["orders/1", "orders/2"]);
    expect(limited.names()).toEqual(["invoices/1"]);
    expect(one.names()).toEqual(["orders/1"]);
    expect(other.names()).toEqual(["theirs"]);
  }, WAIT_OPTIONS);
  await Promise.all([one, many, limited, other].map((client) => client.leave()));
});

test("GET /v1/events closes if the database subscription drops, and returns 503 if subscribing fails", async () => {
  const app = createTestLockApp(service.options());
  const client = await listen(app);
  service.gateway.faults.inject({ action: "cut-stream" });
  await client.ended;
  service.gateway.faults.inject({
    action: "status",
    status: 500,
    when: ({ path }) => path.startsWith("/subscribe"),
  });
  expect((await app.app.request("/v1/events", OPERATOR_REQUEST_INIT)).status).toBe(503);
  service.gateway.faults.clear();
});

function followed(
  options: TestOptions,
  timing: Parameters<typeof followHistory>[0]["timing"],
  request?: Pick<Request, "signal">,
) {
  return followHistory({
    service: getService(options),
    key: `${options.namespace}:svc:events`,
    wanted: createEventFilter({ id: "tester", via: "key", scopes: [], prefixes: [""] }, {}),
    timing: timing ?? {},
    request,
  });
}

test("the event stream closes after maxReads with an ID to resume from, even if no event matched", async () => {
  const options = service.options();
  const key = `${options.namespace}:svc:events`;
  const id = await service.gateway.command("XADD", key, "*", "e", JSON.stringify(queued("other")));
  await service.gateway.meter.reset();
  const timing = { keepAliveMs: 1, minReadIntervalMs: 1 };
  const body = await followHistory({
    service: getService(options),
    key,
    wanted: () => false,
    maxReads: 5,
    timing,
  });
  expect(await new Response(body).text()).toMatch(new RegExp(`\nid: ${id}\n\n$`));
  // Two extra requests subscribe and read the latest ID.
  expect((await service.gateway.meter.read()).requests).toBeLessThanOrEqual(5 + 2);
});

test("the event stream closes and reports to onEvent if reading the history fails", async () => {
  const reported: string[] = [];
  const onEvent = (event: ServiceEvent) => void (event.type === "trouble" && reported.push(event.during));
  const app = createTestLockApp({ ...service.options(), onEvent });
  const client = await listen(app);
  const broken = { action: "status", status: 500, when: isRead } as const;
  service.gateway.faults.inject(broken);
  await app.record([queued("a")]);
  await client.ended;
  service.gateway.faults.clear();
  expect(reported).toEqual(["following"]);
});

const isRead = ({ commands }: FaultRequest) => commands[0]?.[0]?.toUpperCase() === "XRANGE";

test("the event stream polls the history with each keep-alive, and closes when the request is aborted", async () => {
  const options = service.options();
  const request = new AbortController();
  const client = listener(await followed(options, { keepAliveMs: 20, minReadIntervalMs: 1 }, request));
  await vi.waitFor(() => expect(client.comments.length).toBeGreaterThan(2), WAIT_OPTIONS);
  // Written directly to the database, without a notification.
  await service.gateway.command(
    "XADD",
    `${options.namespace}:svc:events`,
    "*",
    "e",
    JSON.stringify(queued("unrung")),
  );
  await vi.waitFor(() => expect(client.names()).toEqual(["unrung"]), WAIT_OPTIONS);
  request.abort();
  await client.ended;
  await vi.waitFor(async () => expect(Number(await subscribers(options))).toBe(0), WAIT_OPTIONS);
});

test("the event stream stops buffering for a client that does not read, and disconnects it after unreadMs", async () => {
  const options = service.options();
  const app = createTestLockApp(options);
  const body = await followed(options, { minReadIntervalMs: 1, unreadMs: 300 });
  await service.gateway.meter.reset();
  for (let i = 0; i < 20; i++) await app.record(Array.from({ length: 100 }, (_, n) => queued(`${i}-${n}`)));
  await vi.waitFor(async () => expect(Number(await subscribers(options))).toBe(0), WAIT_OPTIONS);
  // The writes, plus at most two reads: one queued in the stream and one in progress.
  expect((await service.gateway.meter.read()).requests).toBeLessThanOrEqual(22);

  const client = listener(body);
  await client.ended;
  expect(client.names().length).toBeLessThanOrEqual(1000);
});

test("the event stream closes after lifetimeMs", async () => {
  const client = listener(await followed(service.options(), { lifetimeMs: 30 }));
  await client.ended;
});

async function commandsFor(many: number): Promise<number> {
  const app = createTestLockApp(service.options());
  await service.gateway.meter.reset();
  const clients = await Promise.all(Array.from({ length: many }, () => listen(app)));
  const names = Array.from({ length: 10 }, (_, i) => `n${i}`);
  for (const name of names) await app.record([queued(name)]);
  await vi.waitFor(() => {
    for (const client of clients) expect(client.names()).toEqual(names);
  }, WAIT_OPTIONS);
  const { commands } = await service.gateway.meter.read();
  await Promise.all(clients.map((client) => client.leave()));
  return commands;
}

test("500 event stream clients use about as many database commands as one", async () => {
  const one = await commandsFor(1);
  const many = await commandsFor(500);
  // The number of reads depends on timing, but not on the number of followers.
  expect(many).toBeLessThanOrEqual(one + 15);
}, 60_000);

test("if the client holding the shared subscription disconnects, another takes over and no event is missed", async () => {
  const app = createTestLockApp(service.options());
  const [first, second, third] = [await listen(app), await listen(app), await listen(app)];
  await app.record([queued("a")]);
  await vi.waitFor(() => expect(second.names()).toEqual(["a"]), WAIT_OPTIONS);
  await first.leave();
  for (const name of ["b", "c"]) await app.record([queued(name)]);
  await vi.waitFor(() => {
    for (const client of [second, third]) expect(client.names()).toEqual(["a", "b", "c"]);
  }, WAIT_OPTIONS);
  // The database ends the subscription. That follower's client reconnects, and the others continue.
  service.gateway.faults.inject({ action: "cut-stream" });
  await Promise.race([second.ended, third.ended]);
  service.gateway.faults.clear();
  await app.record([queued("d")]);
  await vi.waitFor(() => expect([...second.names(), ...third.names()]).toContain("d"), WAIT_OPTIONS);
  await Promise.all([second.leave(), third.leave()]);
});

test("a stalled feed listener does not subscribe twice, and its exit does not remove its replacement", async () => {
  const options = service.options();
  const feed = new EventFeed(getService(options), `${options.namespace}:svc:events`);
  const [late, next] = [new AbortController(), new AbortController()];
  const wake = () => {};
  const listen = (follower: AbortController) => feed.listen(wake, follower.signal, () => follower.abort());
  vi.useFakeTimers({ toFake: ["Date"] });
  try {
    await listen(late);
    vi.setSystemTime(Date.now() + 10_000);
    await listen(late);
    expect(await subscribers(options)).toBe(1);
    vi.setSystemTime(Date.now() + 10_000);
    await listen(next);
    late.abort();
    expect(feed.hasListener).toBe(true);
    next.abort();
    expect(feed.hasListener).toBe(false);
  } finally {
    vi.useRealTimers();
  }
});

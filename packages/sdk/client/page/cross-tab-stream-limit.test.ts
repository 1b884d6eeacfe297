import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { withStreamSlot } from "./cross-tab-stream-limit.ts";

// Node also has Web Locks. Each call simulates a tab; test/client/browser uses real tabs but lacks HTTP/2.

const SERVICE = "https://locks.example/";

let page: EventTarget & { visibilityState: string };
let ending: AbortController;
let tabs: Promise<void>[];
beforeEach(() => {
  page = Object.assign(new EventTarget(), { visibilityState: "visible" });
  ending = new AbortController();
  tabs = [];
  vi.stubGlobal("isSecureContext", true);
  vi.stubGlobal("document", page);
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.stubGlobal("removeEventListener", page.removeEventListener.bind(page));
});
afterEach(async () => {
  ending.abort();
  await Promise.all(tabs);
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Returns how many of ten tabs get a stream. */
async function openTen(giveUp = () => {}): Promise<number> {
  let streams = 0;
  for (let i = 0; i < 10; i++)
    await new Promise<void>((decided) => {
      const stream = () => {
        streams++;
        decided();
        return new Promise<void>((ended) => ending.signal.addEventListener("abort", () => ended()));
      };
      tabs.push(withStreamSlot(SERVICE, stream, giveUp).then(decided));
    });
  return streams;
}

function requestsWent(name: string, nextHopProtocol: string): void {
  vi.spyOn(performance, "getEntriesByType").mockReturnValue([{ name, nextHopProtocol } as never]);
}

test.each([
  ["3 streams if the service uses HTTP/1.1", `${SERVICE}v1/me`, "http/1.1", 3],
  ["3 streams if only another host uses HTTP/2", "https://cdn.example/app.js", "h2", 3],
  ["10 streams if the service uses HTTP/2", `${SERVICE}v1/me`, "h2", 10],
])("ten visible tabs open %s", async (_, url, protocol, streams) => {
  requestsWent(url, protocol);
  expect(await openTen()).toBe(streams);
});

test("only one of ten hidden tabs opens a stream", async () => {
  page.visibilityState = "hidden";
  expect(await openTen()).toBe(1);
});

test("tabs that become hidden give up the stream slots reserved for visible tabs", async () => {
  const giveUp = vi.fn();
  await openTen(giveUp);
  page.visibilityState = "hidden";
  page.dispatchEvent(new Event("visibilitychange"));
  expect(giveUp).toHaveBeenCalledTimes(2);
});

test("stream slots use the native Web Locks API even if the page replaced navigator.locks", async () => {
  const request = vi.fn();
  Object.defineProperty(navigator, "locks", { value: { request }, configurable: true });
  try {
    expect(await openTen()).toBe(3);
    expect(request).not.toHaveBeenCalled();
  } finally {
    Reflect.deleteProperty(navigator, "locks");
  }
});

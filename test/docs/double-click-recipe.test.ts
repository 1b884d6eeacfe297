import { expect, it } from "vitest";
import { idempotent, idempotentRun } from "../../packages/sdk/http/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { read } from "./fault-injection/code-samples.ts";

// The double-click guide's script. http/adapters/double-click-recipe.test.ts also runs it in a browser.

const script = read("examples/recipes/src/forms/submit-with-fetch.js");

/** Runs the guide's script on a mock page. */
function openPage(respond?: (request: Request) => Response | Promise<Response>) {
  const state = { orders: 0, item: "book", losesResponses: false };
  const POST = idempotent(
    async (request: Request) => respond?.(request) ?? Response.json({ order: ++state.orders }),
    {
      store: memoryStore(),
      scope: () => "guests",
    },
  );
  const listeners = new Map<string, (event: object) => unknown>();
  const form = { hidden: false, addEventListener: listeners.set.bind(listeners) };
  const output = { textContent: "" };
  const globals = {
    document: { querySelector: (selector: string) => (selector === "form" ? form : output) },
    console: { error() {} },
    FormData: class extends URLSearchParams {
      constructor() {
        super({ item: state.item });
      }
    },
    async fetch(path: string, init: RequestInit) {
      const response = await POST(new Request(`https://shop.test${path}`, init)).catch(
        () => new Response(null, { status: 500 }),
      );
      if (state.losesResponses) throw new TypeError("fetch failed");
      return response;
    },
  };
  new Function(...Object.keys(globals), script)(...Object.values(globals));
  const fire = async (type: string) => listeners.get(type)?.({ preventDefault() {} });
  return { state, form, output, fire };
}

it("the double-click sample hides the form only after the order is confirmed", async () => {
  const { state, form, output, fire } = openPage();
  state.losesResponses = true;
  await fire("submit");
  expect(form.hidden).toBe(false);
  state.losesResponses = false;
  await fire("submit");
  expect([state.orders, output.textContent, form.hidden]).toEqual([1, "Thank you for order 1.", true]);
});

it("the double-click sample uses a new idempotency key after the order is edited", async () => {
  const { state, output, fire } = openPage();
  state.losesResponses = true;
  await fire("submit");
  Object.assign(state, { losesResponses: false, item: "another book" });
  await fire("input");
  await fire("submit");
  expect(output.textContent).toBe("Thank you for order 2.");
});

it.each([
  ["returns a 400", () => new Response(null, { status: 400 })],
  ["returns a 500", () => new Response(null, { status: 500 })],
  ["throws", () => expect.unreachable()],
])(
  "the double-click sample says it couldn't confirm the order and keeps the form visible if the handler %s",
  async (_, failure) => {
    const { form, output, fire } = openPage(failure);
    for (const _click of [1, 2]) {
      await fire("submit");
      expect([output.textContent, form.hidden]).toEqual([expect.stringContaining("couldn't confirm"), false]);
    }
  },
);

it("the double-click sample suggests a retry after a network error or while the first click is in progress", async () => {
  const { state, output, fire } = openPage();
  state.losesResponses = true;
  await fire("submit");
  expect(output.textContent).toContain("try again");

  const finished = Promise.withResolvers<Response>();
  const slow = openPage(() => finished.promise);
  const clicks = [slow.fire("submit"), slow.fire("submit")];
  await Promise.race(clicks);
  expect(slow.output.textContent).toContain("try again");
  finished.resolve(Response.json({ order: 1 }));
  await Promise.all(clicks);
});

it("the double-click sample places the order on a retry if a rate limit released the key", async () => {
  let isLimited = true;
  const { output, fire } = openPage((request) => {
    if (!isLimited) return Response.json({ order: 1 });
    idempotentRun(request)?.release();
    return new Response(null, { status: 429, headers: { "retry-after": "1" } });
  });
  await fire("submit");
  expect(output.textContent).toContain("try again");
  isLimited = false;
  await fire("submit");
  expect(output.textContent).toBe("Thank you for order 1.");
});

it("the double-click sample stops suggesting a retry once a 429 is replayed", async () => {
  const { output, fire } = openPage(
    () => new Response(null, { status: 429, headers: { "retry-after": "1" } }),
  );
  await fire("submit");
  await fire("submit");
  expect(output.textContent).toContain("couldn't confirm");
});

import { createRequire } from "node:module";
import { expect, it, vi } from "vitest";
import { createOnce } from "../../../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";

// Tests the errors that the installed Next.js throws, and whether it recognizes them when replayed.

interface Navigation {
  redirect(url: string, type?: "push" | "replace"): never;
  permanentRedirect(url: string): never;
  notFound(): never;
  /** Rethrows only the errors that Next.js handles itself. */
  unstable_rethrow(error: unknown): void;
}

const requireInExample = createRequire(new URL("../../../../examples/next/package.json", import.meta.url));
const next: Navigation = requireInExample("next/navigation");

it.each<[string, () => never, (() => boolean)?]>([
  ["redirect()", () => next.redirect("/orders/1")],
  ["redirect() in a Server Action", () => next.redirect("/orders?ids=1;2", "push")],
  ["permanentRedirect()", () => next.permanentRedirect("https://example.com/")],
  ["a remembered notFound()", () => next.notFound(), () => true],
])(
  "once() treats %s as a success and replays it as an error that Next.js recognizes",
  async (_, end, remember = () => false) => {
    const once = createOnce({ store: memoryStore() });
    const action = vi.fn(end);
    const call = () => once("order", action, { remember }).catch((error: unknown) => error);
    const [first, again] = [await call(), await call()];
    expect(action).toHaveBeenCalledOnce();
    expect(again).toEqual(first);
    expect(() => next.unstable_rethrow(again)).toThrow();
  },
);

import { readFileSync } from "node:fs";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { expect, it, vi } from "vitest";
import { writePageModules } from "../../../docs/write-snippet-modules.ts";

const PAGE = new URL("../../../../docs/start/platforms/react.md", import.meta.url);
const { write } = writePageModules([]);

it('the React guide\'s snippet renders "Connecting…" on the server and sends no requests', async () => {
  const [, code = ""] = /^```tsx\n(.*?)^```$/ms.exec(readFileSync(PAGE, "utf8")) ?? [];
  const { SignedIn } = await import(write("signed-in.tsx", code));
  using fetch = vi.spyOn(globalThis, "fetch");
  const html = renderToString(createElement(SignedIn));
  expect(html).toContain("Connecting…");
  expect(html).not.toContain("is editing");
  expect(fetch).not.toHaveBeenCalled();
});

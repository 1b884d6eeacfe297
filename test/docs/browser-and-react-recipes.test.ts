import { createElement, type ReactElement } from "react";
import { renderToString } from "react-dom/server";
import { expect, it, vi } from "vitest";
import { createClient } from "../../packages/sdk/client/index.ts";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { createLockManager } from "../../packages/sdk/web-locks/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { read, sourcesAt } from "./fault-injection/code-samples.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";
import { SECRET } from "./fault-injection/simulated-callers.ts";
import { startRecipe, useNewNamespace } from "./recipe-helpers.ts";
import { writePageModules } from "./write-snippet-modules.ts";

const spec = { runs: "in turn", call: undefined } as const;
const plainPage = await loadRecipe("examples/browser-tab/src/editor.ts", spec);
const readme = await loadRecipe("readme-locks-request", spec);
const server = await loadRecipe("browser-tab-lock-service", {
  ...spec,
  edits: { "const { user } = c.var;": 'const user = "ann";' },
});

const clientGuide = await loadRecipe("service-client-get-token", spec);

function jsDocExample(file: string): string {
  const [, code = ""] = /@example\n \* ```\w+\n(.*?) \* ```/s.exec(read(`packages/sdk/${file}`)) ?? [];
  return code.replace(/^ \*/gm, "");
}
const { write } = writePageModules([]);
const reactPage = await import(
  write(
    "page.tsx",
    `${sourcesAt("react-use-lock")[0]?.code.replace(/^import .* "holdfast\/react";$/m, "")}
    const mocks = {};
    const useLock = (name) => mocks.useLock(name);
    const fetch = (...request) => mocks.fetch(...request);
    const LocksProvider = ({ children }) => children;
    export { Editor, getToken, mocks };`,
  )
);
const { HookExample } = await import(
  write(
    "hook.tsx",
    `export function HookExample({ id }, useLock) {${jsDocExample("client/react/use-lock.ts")}}`,
  )
);
const { runManagerExample } = await import(
  write(
    "manager.ts",
    `export async function runManagerExample({ createLocks, createLockManager, charge }) {
      ${jsDocExample("web-locks/lock-manager.ts")}
    }`,
  )
);

/** React keeps a field's text as long as its key and its position stay the same. */
function fieldOf(editor: ReactElement<{ children?: ReactElement[] }>) {
  const children = [editor.props.children ?? []].flat();
  const position = children.findIndex((child) => child?.type === "textarea");
  return { position, key: children[position]?.key };
}

onEveryEngine("the browser and React samples", (f) => {
  useNewNamespace(f);

  it.each(["the React page", "useLock's example"])(
    "%s keeps the text field when the lease ends, and replaces it for another document",
    (sample) => {
      const { Editor, mocks } = reactPage;
      const useLock = vi.fn();
      Object.assign(mocks, { useLock });
      function render(id: string, status: string) {
        useLock.mockReturnValue({ status, lease: { fence: 1 } });
        return fieldOf((sample === "the React page" ? Editor : HookExample)({ id }, useLock));
      }
      expect(render("terms", "lost").position).not.toBe(-1);
      expect(render("terms", "lost")).toEqual(render("terms", "held"));
      expect(render("prices", "held")).not.toEqual(render("terms", "held"));
    },
  );

  /** Serves the JWT sample's routes to a page at this URL. */
  async function fetchFrom(pageUrl: string) {
    for (const name of ["LOCK_OPERATOR_KEY", "LOCK_TOKEN_SECRET"]) vi.stubEnv(name, SECRET);
    const { app } = await startRecipe(server);
    return (url: string, init?: RequestInit) => app.fetch(new Request(new URL(url, pageUrl), init));
  }

  it("the React page gets its lock with a token from the JWT sample's server", async () => {
    const fetch = await fetchFrom("https://app.test/");
    const useLock = vi.fn((_name: string) => ({ status: "waiting" }));
    const { SignedIn, getToken, mocks } = reactPage;
    Object.assign(mocks, { useLock, fetch });
    renderToString(createElement(SignedIn));
    await using client = createClient({ url: "https://app.test/locks", getToken, fetch: fetch as never });
    expect(await client.request(useLock.mock.lastCall?.[0] ?? "", () => "editing")).toBe("editing");
  });

  it.each([
    ["the browser-tab example", plainPage],
    ["the client guide's sample", clientGuide],
  ])("%s gets a token if its page has a nested path", async (_, sample) => {
    const fetch = await fetchFrom("https://app.test/documents/terms");
    const document = { documentElement: { dataset: {} }, getElementById: () => new EventTarget() };
    const createClient = (options: object) => options;
    const { client: options } = await startRecipe(sample, {
      modules: { "holdfast/client": { createClient } },
      globals: { createClient, fetch, document, location: { search: "" } },
    });
    expect((await options.getToken()).split(".")).toHaveLength(3);
  });

  it("createLockManager's example runs right after the README's sample, in the environment's namespace", async () => {
    await startRecipe(readme, { globals: { console: { log() {} } } });
    const charge = vi.fn(async () => (await createLockManager(createLocks()).query()).held);
    await runManagerExample({ createLocks, createLockManager, charge });
    expect(charge).toHaveResolvedWith([expect.objectContaining({ mode: "exclusive" })]);
  });
});

import { rolldown } from "rolldown";
import { expect, it } from "vitest";
import { eagerCompile } from "../../scripts/package/eager-compile.ts";

/** Covers every function form and what a rewrite could break: hoisting, `this`, `super`, and names. */
const SOURCE = `
export async function run(): Promise<unknown[]> {
  const early = later(1);
  function later(n: number) { return \`\${n + 1}\`; }
  const double = async <T>(n: number, ...rest: T[]): Promise<object> => ({ n: 2 * n, rest });
  const object = {
    __proto__: { inherited: () => "parent" },
    early,
    get size() { return 3; },
    plain(add = (n: number) => n + 1) { return add(this.size); },
    async own() { return (async () => this.size)(); },
    inherited() { return super.inherited(); },
    *each() { yield 1; },
    ["com" + "puted"]() { return 5; },
  };
  class Counter { #n = 1; next() { return [1].map((by) => this.#n + by); } }
  const names = [double.name, object.plain.name, later.name];
  const results = [object.plain(), await object.own(), object.inherited(), ...object.each(), object.computed()];
  return [object.early, await double(2, "a"), results, new Counter().next(), names];
}`;

async function build(path: string): Promise<string> {
  const source = { name: "source", resolveId: (id: string) => id, load: () => SOURCE };
  const bundle = await rolldown({ input: path, plugins: [source, eagerCompile] });
  const { output } = await bundle.generate({ format: "esm" });
  await bundle.close();
  return output[0].code;
}

async function run(code: string): Promise<unknown> {
  return (await import(`data:text/javascript,${encodeURIComponent(code)}`)).run();
}

it("eagerCompile parenthesizes functions only in selected modules, without changing their behavior", async () => {
  const [marked, plain] = [await build("/packages/sdk/once/a.ts"), await build("/packages/sdk/client/a.ts")];
  for (const form of [
    "run = (async function",
    "later = (function",
    "double = (async function",
    "plain: (function",
  ]) {
    expect(marked).toContain(form);
    expect(plain).not.toContain(form);
  }
  expect(await run(marked)).toEqual(await run(plain));
});

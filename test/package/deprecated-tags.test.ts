import { join } from "node:path";
import ts from "typescript-api";
import { expect, it } from "vitest";

// Tests editor completions for the built package. Editors strike through deprecated names and list them last.

const FILE = join(import.meta.dirname, "typed.ts");

function completionsOf(entry: string): ts.CompletionEntry[] {
  const text = `import * as all from "${entry}"; all.`;
  const editor = ts.createLanguageService({
    ...ts.sys,
    useCaseSensitiveFileNames: () => true,
    getCompilationSettings: () => ({ module: ts.ModuleKind.NodeNext, types: [] }),
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    getScriptFileNames: () => [FILE],
    getScriptVersion: () => "1",
    getScriptSnapshot: (file) =>
      ts.ScriptSnapshot.fromString(file === FILE ? text : (ts.sys.readFile(file) ?? "")),
  });
  return editor.getCompletionsAtPosition(FILE, text.length, {})?.entries ?? [];
}

it.each([
  ["holdfast", "createLocks", ["withRetries", "KEY_LOCKING", "within"]],
  ["holdfast/commands", "listLocks", ["survey", "checkFlag", "sleep"]],
])(
  "editor completions for %s mark deprecated exports and sort them after current ones",
  (entry, current, old) => {
    const offered = new Map(completionsOf(entry).map((completion) => [completion.name, completion]));
    const { sortText = "", kindModifiers } = offered.get(current) ?? {};
    expect(kindModifiers).not.toContain("deprecated");
    for (const name of old) {
      expect(offered.get(name)?.kindModifiers, name).toContain("deprecated");
      expect(offered.get(name)?.sortText, name).toSatisfy((later: string) => later > sortText);
    }
  },
);

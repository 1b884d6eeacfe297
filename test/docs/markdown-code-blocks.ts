/** A code block marked for testing by an HTML comment. */
export interface Block {
  /** The Markdown file, relative to the repository root. */
  readonly document: string;
  /** The 1-based line number where the code starts. */
  readonly line: number;
  /** The comment's argument: a snippet's expected output or a file path. */
  readonly note: string;
  readonly language: string;
  readonly code: string;
}

const MARKER_PATTERNS = {
  /** A runnable snippet. */
  test: /^<!-- test(?: prints: (.+))? -->\n```(ts|js|sh)\n([\s\S]*?)^```$/gm,
  /** A file for readers to copy. Its top-level folder identifies the app. */
  app: /^<!-- app: (\S+\/\S+) -->\n```(\w+)\n([\s\S]*?)^```$/gm,
  /** An excerpt from a repository file. */
  file: /^<!-- file: (\S+\/\S+) -->\n```(\w+)\n([\s\S]*?)^```$/gm,
};

/** @throws Error if a comment isn't directly above a code block, since that block would go untested. */
export function blocksOf(marker: keyof typeof MARKER_PATTERNS, document: string, markdown: string): Block[] {
  const blocks = [...markdown.matchAll(MARKER_PATTERNS[marker])].map(
    ({ index, 1: note = "", 2: language = "", 3: code = "" }) => {
      const line = markdown.slice(0, index).split("\n").length + 2;
      return { document, line, note, language, code };
    },
  );
  if (blocks.length !== markdown.split(new RegExp(`<!--\\s*${marker}\\b`)).length - 1)
    throw new Error(
      `${document}: a comment <!-- ${marker} … --> is misspelt, or not directly above its code`,
    );
  return blocks;
}

/** Returns the libraries a page tells readers to install, other than Holdfast. */
export function librariesOf(markdown: string): string[] {
  const installArgs = [...markdown.matchAll(/\bnpm install ([^\n`#(&<]+)/g)].flatMap(([, names = ""]) =>
    names.split(/\s+/),
  );
  if (markdown.includes("npx create-next-app")) installArgs.push("next", "react", "react-dom");
  return [...new Set(installArgs)].filter(
    (name) => /^(@[\w-]+\/)?[\w.-]+$/.test(name) && !/^(-|holdfast$)/.test(name),
  );
}

/** Returns the example files a page links to. */
export function examplesOf(markdown: string): string[] {
  return [...markdown.matchAll(/\]\((?:\.\.\/)+(examples\/[^)]+\.ts)\)/g)].map(([, path = ""]) => path);
}

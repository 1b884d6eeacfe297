import type { Part } from "./linker.ts";

/** A fragment of script source. Named pieces come from modules and are shared. */
export interface Piece {
  readonly text: string;
  readonly name?: string;
  /** The first segment of the module name. */
  readonly prefix?: string;
}

export const camelCase = (name: string) =>
  name.replace(/[-._](\w)/g, (_, letter: string) => letter.toUpperCase());

const prefixOf = (part: Part) => part.defines?.module.split(".")[0];

/**
 * Two parts that always appear next to each other are merged into one piece, because each reference to a piece adds to
 * the bundle size.
 */
export function joinParts(scripts: readonly (readonly Part[])[]): (script: readonly Part[]) => Piece[] {
  const predecessors = new Map<Part, Set<Part | undefined>>();
  const successors = new Map<Part, Set<Part | undefined>>();
  for (const parts of scripts)
    for (const [i, part] of parts.entries()) {
      predecessors.getOrInsert(part, new Set()).add(parts[i - 1]);
      successors.getOrInsert(part, new Set()).add(parts[i + 1]);
    }
  const canMerge = (first: Part, second: Part) => {
    if (prefixOf(first) !== prefixOf(second)) return false;
    return !first.defines || (successors.get(first)?.size === 1 && predecessors.get(second)?.size === 1);
  };

  return (parts) => {
    const groups: [Part, ...Part[]][] = [];
    for (const [i, part] of parts.entries()) {
      const previous = parts[i - 1];
      if (previous && canMerge(previous, part)) groups.at(-1)?.push(part);
      else groups.push([part]);
    }
    return groups.map(pieceOf);
  };
}

function pieceOf(parts: readonly [Part, ...Part[]]): Piece {
  const text = parts.map((part) => part.text).join("");
  const { defines } = parts[0];
  if (!defines) return { text };
  const name = camelCase(`${defines.module}${defines.isMember ? "" : ".local"}.${defines.name ?? "table"}`);
  return { text, name, prefix: prefixOf(parts[0]) as string };
}

export interface StoredDocument {
  readonly id: string;
  readonly title: string;
  text: string;
  /** The fencing token of the latest editor. */
  fence: number;
}

const TEXTS = {
  "Release notes": "This release makes the search faster, and adds a dark theme.",
  Roadmap: "First quarter: comments.\nSecond quarter: offline reading.",
  "Style guide": "Write short sentences. Say what happened, and what to do.",
  "Terms of use": "These terms apply to everybody who uses the service.",
  Onboarding: "On your first day, set up your laptop and meet your team.",
  "Meeting notes": "We agreed to ship on Thursday.",
  "Price list": "The first three projects are free.",
  "Press kit": "Our logo comes in two colours.",
};

/** Stands in for your database. */
export const documents = new Map<string, StoredDocument>(
  Object.entries(TEXTS).map(([title, text]) => {
    const id = title.toLowerCase().replaceAll(" ", "-");
    return [id, { id, title, text, fence: 0 }];
  }),
);

/** In SQL: `UPDATE documents SET fence = $fence WHERE id = $id AND fence <= $fence RETURNING text`. */
export function openUnlessOutdated(document: StoredDocument, fence: number): string | undefined {
  if (fence < document.fence) return undefined;
  document.fence = fence;
  return document.text;
}

/** In SQL: `UPDATE documents SET text = $text, fence = $fence WHERE id = $id AND fence <= $fence`. */
export function saveUnlessOutdated(document: StoredDocument, text: string, fence: number): boolean {
  if (fence < document.fence) return false;
  document.text = text;
  document.fence = fence;
  return true;
}

import { useEffect, useState } from "react";

/** What the user has typed and not saved. */
export interface Draft {
  readonly text: string;
  /** The saved text that the user began with. */
  readonly base: string;
}

export type Drafts = ReturnType<typeof useDrafts>;

/** The drafts of all documents. Call it above the editor, so that a draft outlives its editor and its lease. */
export function useDrafts() {
  const [drafts, setDrafts] = useState<Record<string, Draft | undefined>>({});
  const isEmpty = !Object.values(drafts).some(Boolean);

  useEffect(() => {
    if (isEmpty) return;
    const askFirst = (event: Event) => event.preventDefault();
    addEventListener("beforeunload", askFirst);
    return () => removeEventListener("beforeunload", askFirst);
  }, [isEmpty]);

  return {
    isEmpty,
    get: (id: string) => drafts[id],
    update: (id: string, change: (draft: Draft | undefined) => Draft | undefined) =>
      setDrafts((latest) => ({ ...latest, [id]: change(latest[id]) })),
  };
}

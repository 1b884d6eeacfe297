import { useEffect, useState } from "react";
import { loadText, saveText } from "./api.ts";

interface Draft {
  readonly text: string;
  readonly savedText: string;
  /** The fencing token of the lease under which the text was loaded. */
  readonly fence: number | undefined;
}

const RETRY_MS = 2000;

/** The text of a document. It is loaded again with each new lease, since somebody else may have changed it. */
export function useDraft(id: string, fence: number | undefined) {
  const [draft, setDraft] = useState<Draft>();
  // After the lock is gone, the text stays, so that the user can copy what was not saved.
  const mustLoad = draft === undefined || (fence !== undefined && fence !== draft.fence);
  useEffect(() => {
    if (!mustLoad) return;
    let isWanted = true;
    const load = async () => {
      const text = await loadText(id, fence).catch(() => undefined);
      if (!isWanted) return;
      if (text === undefined) setTimeout(load, RETRY_MS);
      else setDraft({ text, savedText: text, fence });
    };
    void load();
    return () => {
      isWanted = false;
    };
  }, [id, fence, mustLoad]);

  const isChanged = draft !== undefined && draft.text !== draft.savedText;
  useEffect(() => {
    if (!isChanged) return;
    const askFirst = (event: Event) => event.preventDefault();
    addEventListener("beforeunload", askFirst);
    return () => removeEventListener("beforeunload", askFirst);
  }, [isChanged]);

  return {
    text: draft?.text ?? "",
    isChanged,
    isEditable: fence !== undefined && !mustLoad,
    setText: (text: string) => setDraft((draft) => draft && { ...draft, text }),
    async save() {
      if (!isChanged || draft.fence === undefined) return;
      await saveText(id, draft.text, draft.fence);
      setDraft((latest) => latest && { ...latest, savedText: draft.text });
    },
  };
}

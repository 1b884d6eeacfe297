import { useEffect, useState } from "react";
import type { Session } from "./session.ts";

interface SavedText {
  readonly text: string;
  /** The number of times the document has been saved. */
  readonly version: number;
  /** The fencing token used to open the document for editing. */
  readonly fence: number | undefined;
  /** False after a failed request, because the text on the server might have changed. */
  readonly isCurrent: boolean;
}

const POLL_MS = 2000;

/** Polls the server for the saved text. Given a fencing token, it first opens the document for editing. */
export function useSavedText(session: Session, id: string, fence: number | undefined) {
  const [saved, setSaved] = useState<SavedText>();
  const [isSaving, setIsSaving] = useState(false);
  const mustOpen = fence !== undefined && fence !== saved?.fence;

  useEffect(() => {
    // A read that overlaps a save could restore older text.
    if (isSaving) return;
    let isWanted = true;
    async function poll() {
      if (!isWanted) return;
      const request = mustOpen ? session.openText(id, fence) : session.readText(id);
      const content = await request.catch(() => undefined);
      if (!isWanted) return;
      setSaved(content ? { ...content, fence, isCurrent: true } : inDoubt);
      setTimeout(poll, POLL_MS);
    }
    void poll();
    return () => {
      isWanted = false;
    };
  }, [session, id, fence, mustOpen, isSaving]);

  async function write(text: string): Promise<void> {
    if (!saved || fence === undefined) throw new Error("The document is not open for editing.");
    setIsSaving(true);
    try {
      await session.saveText(id, { text, version: saved.version, fence });
      setSaved({ text, version: saved.version + 1, fence, isCurrent: true });
    } catch (error) {
      setSaved(inDoubt);
      throw error;
    } finally {
      setIsSaving(false);
    }
  }

  return { saved, isOpen: fence !== undefined && !mustOpen, isSaving, write };
}

const inDoubt = (saved: SavedText | undefined) => saved && { ...saved, isCurrent: false };

import type { Session } from "./session.ts";
import type { Drafts } from "./use-drafts.ts";
import { useSavedText } from "./use-saved-text.ts";

/** The editor's text: the draft if there is one, or the saved text. A draft lasts until saved or discarded. */
export function useText(session: Session, drafts: Drafts, id: string, fence: number | undefined) {
  const { saved, isOpen, isSaving, write } = useSavedText(session, id, fence);
  const draft = drafts.get(id);
  const hasConflict = draft && saved && saved.text !== draft.base && saved.text !== draft.text;
  const canSave = draft !== undefined && isOpen && !isSaving && !hasConflict;

  return {
    value: draft?.text ?? saved?.text ?? "",
    label: draft ? "Not saved" : saved?.isCurrent ? "Saved" : "Checking for changes…",
    /** The saved text, if it changed after the draft was started. */
    conflictingText: hasConflict ? saved.text : undefined,
    hasDraft: draft !== undefined,
    isEditable: isOpen,
    isCurrent: saved?.isCurrent === true,
    isSaving,
    canSave,
    type: (text: string) => drafts.update(id, (draft) => ({ text, base: draft?.base ?? saved?.text ?? "" })),
    keepMine: () => drafts.update(id, (draft) => draft && { ...draft, base: saved?.text ?? "" }),
    discard: () => drafts.update(id, () => undefined),
    async save(): Promise<void> {
      if (!canSave) return;
      const sent = draft.text;
      await write(sent);
      // The user may have typed more while the request was in flight.
      drafts.update(id, (latest) => (latest && latest.text !== sent ? { ...latest, base: sent } : undefined));
    },
  };
}

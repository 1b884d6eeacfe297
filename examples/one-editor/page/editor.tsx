import { useLock } from "holdfast/react";
import type { MouseEvent } from "react";
import { LockBanner } from "./lock-banner.tsx";
import type { DocumentInfo, Session } from "./session.ts";
import { type Drafts, discardQuestion } from "./use-drafts.ts";
import { useFailure } from "./use-failure.ts";
import { useText } from "./use-text.ts";

interface EditorProps extends DocumentInfo {
  readonly session: Session;
  readonly drafts: Drafts;
  readonly isShown: boolean;
}

export function Editor({ id, title, session, drafts, isShown }: EditorProps) {
  const lock = useLock(`document:${id}`, { idleMs: 5 * 60_000, onIdle: (): Promise<boolean> => save() });
  const text = useText(session, drafts, id, lock.status === "held" ? lock.lease : undefined);

  const { failure, showingFailure } = useFailure({
    isConnected: text.isCurrent,
    hasUnconfirmedSave: text.hasUnconfirmedSave,
    hasLock: lock.status === "held",
  });
  const save = showingFailure("Saving", text.save);
  const release = showingFailure("Releasing the lock", lock.release);
  const finish = async () => {
    if (await save()) await release();
  };
  const discard = () => {
    const draft = drafts.get(id);
    if (draft && confirm(discardQuestion([draft]))) text.discard();
  };

  // Every button here disappears or is disabled after a click, which would drop the focus. It can't go to the text or
  // another button, where a repeated Enter or Space would type or act again.
  const keepFocus = ({ target, currentTarget }: MouseEvent<HTMLElement>) =>
    target instanceof HTMLButtonElement && currentTarget.focus({ preventScroll: true });

  if (!isShown) return null;
  return (
    <article tabIndex={-1} onClickCapture={keepFocus}>
      <h2>{title}</h2>
      <LockBanner
        lock={lock}
        isOpen={text.isEditable}
        isConnected={text.isCurrent}
        openError={text.openError}
        canFinish={!text.hasDraft || text.canSave}
        onFinish={finish}
        onTakeOver={showingFailure("Taking over", lock.takeOver)}
      />
      <textarea
        aria-label="Text"
        value={text.value}
        readOnly={!text.isEditable}
        onChange={(event) => text.type(event.target.value)}
      />
      {text.conflictingText !== undefined && (
        <aside>
          <p>The document has changed since you began. Saving your text would replace this:</p>
          <blockquote>{text.conflictingText}</blockquote>
          <button type="button" disabled={!text.isEditable} onClick={text.keepMine}>
            Keep my text
          </button>
        </aside>
      )}
      <footer>
        <button type="button" disabled={!text.canSave} onClick={save}>
          Save
        </button>
        <button type="button" disabled={!text.hasDraft || text.isSaving} onClick={discard}>
          Discard
        </button>
        <span>{text.label}</span>
        <span role="alert">{failure}</span>
      </footer>
    </article>
  );
}

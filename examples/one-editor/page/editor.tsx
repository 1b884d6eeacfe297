import { useLock } from "holdfast/react";
import { useState } from "react";
import type { DocumentInfo } from "./api.ts";
import { LockBanner } from "./lock-banner.tsx";
import { useDraft } from "./use-draft.ts";

export function Editor({ id, title }: DocumentInfo) {
  const lock = useLock(`document:${id}`, { idleMs: 5 * 60_000, onIdle: (): Promise<void> => draft.save() });
  const draft = useDraft(id, lock.status === "held" ? lock.lease.fence : undefined);

  const [failure, setFailure] = useState("");
  const showingFailure = (action: () => Promise<void>) => () => {
    setFailure("");
    action().catch((error: Error) => setFailure(error.message));
  };
  const finish = async () => {
    await draft.save();
    await lock.release();
  };

  return (
    <article>
      <h2>{title}</h2>
      <LockBanner lock={lock} onFinish={showingFailure(finish)} onTakeOver={showingFailure(lock.takeOver)} />
      <textarea
        aria-label="Text"
        value={draft.text}
        readOnly={!draft.isEditable}
        onChange={(event) => draft.setText(event.target.value)}
      />
      <footer>
        <button
          type="button"
          disabled={!draft.isEditable || !draft.isChanged}
          onClick={showingFailure(draft.save)}
        >
          Save
        </button>
        <span>{draft.isChanged ? "Not saved" : "Saved"}</span>
        <span role="alert">{failure}</span>
      </footer>
    </article>
  );
}

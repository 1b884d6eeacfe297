import { useEffect, useState, useSyncExternalStore } from "react";
import { DocumentList } from "./document-list.tsx";
import { Editor } from "./editor.tsx";
import type { DocumentInfo, Session } from "./session.ts";
import { useDrafts } from "./use-drafts.ts";

export function Workspace({ session, onSignOut }: { session: Session; onSignOut: () => void }) {
  const [documents, setDocuments] = useState<DocumentInfo[]>([]);
  const [hint, setHint] = useState("Choose a document.");
  useEffect(() => {
    session
      .listDocuments()
      .then(setDocuments, () => setHint("The documents could not be loaded. Reload the page."));
  }, [session]);
  const openId = useSyncExternalStore(onHashChange, () => location.hash.slice(1));
  const open = documents.find(({ id }) => id === openId);

  const drafts = useDrafts();
  const signOut = () => {
    if (drafts.isEmpty || confirm("Sign out, and discard the text that is not saved?")) onSignOut();
  };

  return (
    <>
      <header>
        <h1>Documents</h1>
        <p>Signed in as {session.user}</p>
        <button type="button" onClick={signOut}>
          Sign out
        </button>
      </header>
      <DocumentList documents={documents} drafts={drafts} openId={openId} />
      <main>
        {open ? (
          <Editor key={open.id} {...open} session={session} drafts={drafts} />
        ) : (
          <p className="hint">{hint}</p>
        )}
      </main>
    </>
  );
}

function onHashChange(notify: () => void) {
  addEventListener("hashchange", notify);
  return () => removeEventListener("hashchange", notify);
}

import { useEffect, useState, useSyncExternalStore } from "react";
import { DocumentList } from "./document-list.tsx";
import { Editor } from "./editor.tsx";
import type { DocumentInfo, Session } from "./session.ts";
import { discardQuestion, useDrafts } from "./use-drafts.ts";

export function Workspace({ session, onSignOut }: { session: Session; onSignOut: () => void }) {
  const [documents, setDocuments] = useState<DocumentInfo[]>([]);
  const [hint, setHint] = useState("Choose a document.");
  useEffect(() => {
    session
      .listDocuments()
      .then(setDocuments, () => setHint("The documents could not be loaded. Reload the page."));
  }, [session]);
  const openId = useSyncExternalStore(onHashChange, () => location.hash.slice(1));

  const drafts = useDrafts();
  // An editor stays mounted until its save ends. Unmounting releases the lock, so the server would reject the save.
  const mounted = documents.filter(({ id }) => id === openId || drafts.get(id)?.lastSave === "pending");
  const signOut = () => {
    if (drafts.all.length === 0 || confirm(`You're signing out. ${discardQuestion(drafts.all)}`)) onSignOut();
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
        {mounted.map(({ id, title }) => (
          <Editor key={id} id={id} title={title} session={session} drafts={drafts} isShown={id === openId} />
        ))}
        {!mounted.some(({ id }) => id === openId) && <p className="hint">{hint}</p>}
      </main>
    </>
  );
}

function onHashChange(notify: () => void) {
  addEventListener("hashchange", notify);
  return () => removeEventListener("hashchange", notify);
}

import { LocksProvider } from "holdfast/react";
import { StrictMode, useEffect, useState, useSyncExternalStore } from "react";
import { createRoot } from "react-dom/client";
import { client, type DocumentInfo, listDocuments, user } from "./api.ts";
import { DocumentList } from "./document-list.tsx";
import { Editor } from "./editor.tsx";

function onHashChange(notify: () => void) {
  addEventListener("hashchange", notify);
  return () => removeEventListener("hashchange", notify);
}

function App() {
  const [documents, setDocuments] = useState<DocumentInfo[]>([]);
  useEffect(() => void listDocuments().then(setDocuments), []);
  const openId = useSyncExternalStore(onHashChange, () => location.hash.slice(1));
  const open = documents.find(({ id }) => id === openId);
  return (
    <>
      <header>
        <h1>Documents</h1>
        <p>Signed in as {user}</p>
      </header>
      <DocumentList documents={documents} openId={openId} />
      <main>{open ? <Editor key={open.id} {...open} /> : <p className="hint">Choose a document.</p>}</main>
    </>
  );
}

createRoot(document.getElementById("root") as HTMLElement).render(
  <StrictMode>
    <LocksProvider client={client}>
      <App />
    </LocksProvider>
  </StrictMode>,
);

import { useWatchedLocks } from "holdfast/react";
import type { DocumentInfo } from "./session.ts";
import { type Draft, type Drafts, describeDraft } from "./use-drafts.ts";

interface DocumentListProps {
  readonly documents: DocumentInfo[];
  readonly drafts: Drafts;
  readonly openId: string;
}

export function DocumentList({ documents, drafts, openId }: DocumentListProps) {
  return (
    <nav aria-label="Documents">
      {documents.map(({ id, title }) => (
        <a key={id} href={`#${id}`} aria-current={id === openId ? "page" : undefined}>
          <span>
            {title} <DraftNote draft={drafts.get(id)} />
          </span>
          <Badge id={id} />
        </a>
      ))}
    </nav>
  );
}

function DraftNote({ draft }: { draft: Draft | undefined }) {
  if (!draft) return null;
  return (
    <small>
      {describeDraft(draft)}
      {draft.lastSave === "failed" && ": saving failed"}
    </small>
  );
}

function Badge({ id }: { id: string }) {
  const [lock] = useWatchedLocks([`document:${id}`]);
  if (lock?.status === "free") return null;
  if (!lock?.holder) return <span className="badge unknown">Unknown</span>;
  const { isYou, user = "Somebody" } = lock.holder;
  return (
    <span className={isYou ? "badge own" : "badge"}>
      {isYou ? "You" : user}
      {lock.waiting > 0 && ` · ${lock.waiting} waiting`}
    </span>
  );
}

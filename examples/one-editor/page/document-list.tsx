import { useWatchedLocks } from "holdfast/react";
import type { DocumentInfo } from "./api.ts";

export function DocumentList({ documents, openId }: { documents: DocumentInfo[]; openId: string }) {
  return (
    <nav aria-label="Documents">
      {documents.map(({ id, title }) => (
        <a key={id} href={`#${id}`} aria-current={id === openId ? "page" : undefined}>
          {title} <Badge id={id} />
        </a>
      ))}
    </nav>
  );
}

function Badge({ id }: { id: string }) {
  const [lock] = useWatchedLocks([`document:${id}`]);
  if (!lock?.holder) return null;
  const { isYou, user = "Somebody" } = lock.holder;
  return (
    <span className={isYou ? "badge own" : "badge"}>
      {isYou ? "You" : user}
      {lock.waiting > 0 && ` · ${lock.waiting} waiting`}
    </span>
  );
}

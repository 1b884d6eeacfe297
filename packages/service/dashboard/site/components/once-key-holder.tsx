import { taskLock } from "@holdfast/sdk/cron";
import type { InspectionBody } from "../../../protocol/index.ts";
import { buildResourcePath } from "../api/client.ts";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { linkTo } from "../state/url-hash-router.ts";
import { TimeLeft } from "./time-and-lock-labels.tsx";
import { DetailItem } from "./ui-primitives.tsx";
import { HolderLabel } from "./untrusted-text.tsx";

const POLL_OPTIONS = { pollIntervalMs: 10_000, minIntervalMs: 2000 };

/** Shows who holds a running key's lock. Anyone who can read a key can also read its lock. */
export function OnceKeyHolder({ session, onceKey }: { session: Session; onceKey: string }) {
  const name = taskLock({ once: onceKey });
  const { data, error } = useQuery<InspectionBody>(
    session,
    buildResourcePath("locks", name),
    {},
    POLL_OPTIONS,
  );
  const holder = data.value?.holders[0];
  const placeholder = data.value ? "none" : error.value ? "unknown" : "…";
  return (
    <>
      <DetailItem name="Holder">
        {holder ? <HolderLabel {...holder} /> : <span class="muted">{placeholder}</span>}
        <a class="block" {...linkTo("locks", name)}>
          View lock
        </a>
      </DetailItem>
      {holder && (
        <DetailItem name="Time left">
          <TimeLeft {...holder} full />
        </DetailItem>
      )}
    </>
  );
}

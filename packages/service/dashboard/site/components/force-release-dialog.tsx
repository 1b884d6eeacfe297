import { useRef } from "preact/hooks";
import type { BreakAnswer, InspectionBody } from "../../../protocol/index.ts";
import { buildResourcePath } from "../api/client.ts";
import { now } from "../api/server-clock.ts";
import type { Session } from "../state/session.ts";
import { FormDialog } from "./form-dialog.tsx";
import { formatAge, pluralize } from "./formatters.ts";
import { HolderLabel, SafeText } from "./untrusted-text.tsx";

interface ForceReleaseDialogProps {
  readonly session: Session;
  readonly lock: InspectionBody;
  /** The holder to revoke. If omitted, all displayed holders are revoked. */
  readonly holder?: InspectionBody["holders"][number] | undefined;
  readonly onClose: () => void;
  readonly onReleased: (message: string) => void;
}

/** Revokes only the displayed leases, so anyone who acquires the lock while the user types isn't affected. */
export function ForceReleaseDialog({ session, lock, holder, onClose, onReleased }: ForceReleaseDialogProps) {
  const { current: selectedLeases } = useRef(holder === undefined ? lock.holders : [holder]);
  const activeLeases = selectedLeases.filter(({ hash }) =>
    lock.holders.some((currentHolder) => currentHolder.hash === hash),
  );
  const forceRelease = async (form: FormData, requestId: string) => {
    const reason = String(form.get("reason")).trim();
    let releasedCount = 0;
    for (const { hash } of selectedLeases) {
      const { broken } = await session.api.send<BreakAnswer>(
        `${requestId}:${hash}`,
        "DELETE",
        buildResourcePath("locks", lock.name),
        { holder: hash, ...(reason !== "" && { reason }) },
      );
      if (broken) releasedCount += 1;
    }
    onReleased(describeReleaseResult(releasedCount, selectedLeases.length, holder === undefined));
  };
  return (
    <FormDialog
      title={holder === undefined ? "Force-release this lock?" : "Force-release this holder's lease?"}
      tenant={session.tenant}
      submitLabel={holder === undefined ? "Force release" : "Release lease"}
      danger
      disabled={activeLeases.length === 0}
      send={forceRelease}
      onClose={onClose}
    >
      <p class="dialog-name">
        <SafeText value={lock.name} title={false} />
      </p>
      <ul class="scroll">
        {selectedLeases.map((lease) => (
          <li key={lease.hash}>
            <HolderLabel {...lease} />{" "}
            <span class="muted">
              {activeLeases.includes(lease)
                ? `for ${formatAge(now.value - lease.since)}`
                : "no longer a holder"}
            </span>
          </li>
        ))}
      </ul>
      {activeLeases.length === 0 ? (
        <p class="notice" data-tone="warn" role="alert">
          {selectedLeases.length === 1 ? "This lease has" : "These leases have"} already ended, so there is
          nothing to release.{" "}
          {lock.held && "The lock has another holder. Close this dialog to see the holder."}
        </p>
      ) : (
        <p>
          {selectedLeases.length === 1 ? "This holder" : "These holders"} won't find out until their next
          request, and may keep running until then. Only writes that check the fencing token are safe.
          {lock.waiting > 0 && " The next waiter acquires the lock immediately."}
        </p>
      )}
      <label>
        <span>
          Reason <span class="muted">(stored in the audit log)</span>
        </span>
        <textarea name="reason" maxLength={200} rows={2} />
      </label>
    </FormDialog>
  );
}

function describeReleaseResult(releasedCount: number, selectedCount: number, isWholeLock: boolean): string {
  if (releasedCount === 0)
    return `Nothing was released because ${selectedCount === 1 ? "the selected lease" : "the selected leases"} had already ended. Any new holder keeps the lock.`;
  if (releasedCount < selectedCount)
    return `Released ${pluralize(releasedCount, "lease")}; ${selectedCount - releasedCount} had already ended.`;
  return isWholeLock ? "Lock released." : "Lease released. Other holders aren't affected.";
}

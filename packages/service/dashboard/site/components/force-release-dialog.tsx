import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { BreakAnswer, InspectionBody } from "../../../protocol/index.ts";
import { ApiError, buildResourcePath } from "../api/client.ts";
import { now } from "../api/server-clock.ts";
import type { Session } from "../state/session.ts";
import { FormDialog } from "./form-dialog.tsx";
import { formatAge } from "./formatters.ts";
import { UnlistedHolders } from "./holders-and-waiters.tsx";
import { HolderLabel, SafeText } from "./untrusted-text.tsx";

type Holder = InspectionBody["holders"][number];

export interface ForceReleaseResult {
  readonly message: string;
  /** Set if the message says that the lock is free, which only holds until the next grant. */
  readonly freeLock?: InspectionBody;
}

interface ForceReleaseDialogProps {
  readonly session: Session;
  readonly lock: InspectionBody;
  /** The holder to revoke. Default: everyone who held the lock when the dialog opened. */
  readonly holder?: Holder | undefined;
  readonly onClose: () => void;
  readonly onReleased: (result: ForceReleaseResult) => void;
}

/** Spares anyone who acquires the lock after the dialog opens, however late or often the request arrives. */
export function ForceReleaseDialog({ session, lock, holder, onClose, onReleased }: ForceReleaseDialogProps) {
  const { current: shownLock } = useRef(lock);
  const selectedLeases = holder === undefined ? shownLock.holders : [holder];
  const onlyLease = selectedLeases.length === 1 ? selectedLeases[0] : undefined;
  // A quorum's nodes may have different tokens for one lease.
  const identify = ({ hash, fence }: Holder) => (shownLock.nodes ? { holder: hash } : { fence });
  const isSameLease = (a: Holder, b: Holder) => (shownLock.nodes ? a.hash === b.hash : a.fence === b.fence);
  const mayBeHeld = (lease: Holder) =>
    lock.unlistedHolders !== undefined || lock.holders.some((current) => isSameLease(current, lease));
  // An upgrade gives the same holder a new token. The operator hasn't seen that lease, so it's spared.
  const hasChanged = (lease: Holder, { holders } = lock) =>
    holders.some((current) => current.hash === lease.hash && !isSameLease(current, lease));
  const hasAnyChanged = (current = lock) => selectedLeases.some((lease) => hasChanged(lease, current));
  const hasEnded =
    !selectedLeases.some(mayBeHeld) &&
    (onlyLease !== undefined || lock.holders.every(({ fence }) => fence > shownLock.lastFence));
  const subject = onlyLease ? "selected lease" : "selected leases";
  const changedMessage = `${onlyLease ? "The" : "A"} selected lease changed, so nothing was released. Its holder still has the lock.`;

  const isOutcomeUnknown = useSignal(false);
  useLayoutEffect(() => {
    if (isOutcomeUnknown.value && hasEnded)
      onReleased({
        message: `The service didn't confirm the request, but the ${subject} ${hasAnyChanged() ? "changed" : "ended"}.`,
      });
  }, [isOutcomeUnknown.value, hasEnded]);

  const isSending = useSignal(false);
  const path = buildResourcePath("locks", lock.name);
  async function releaseAndDescribe(reason: string, requestId: string): Promise<ForceReleaseResult> {
    const { broken } = await session.api.send<BreakAnswer>(
      requestId,
      "DELETE",
      onlyLease ? path : `${path}${path.includes("?") ? "&" : "?"}maxFence=${shownLock.lastFence}`,
      { ...(onlyLease && identify(onlyLease)), ...(reason !== "" && { reason }) },
    );
    if (broken && holder !== undefined) return { message: "Lease released. Other holders aren't affected." };
    const lockAfter = await session.api.get<InspectionBody>(path).catch(() => undefined);
    if (!broken)
      return {
        message: hasAnyChanged(lockAfter)
          ? changedMessage
          : `Nothing was released because the ${subject} had already ended. Any new holder keeps the lock.`,
      };
    if (lockAfter?.held === false) return { message: "Lock released.", freeLock: lockAfter };
    return { message: `Released the ${subject}. Anyone who acquired the lock later wasn't affected.` };
  }
  async function forceRelease(form: FormData, requestId: string): Promise<void> {
    isOutcomeUnknown.value = false;
    isSending.value = true;
    try {
      onReleased(await releaseAndDescribe(String(form.get("reason")).trim(), requestId));
    } catch (error) {
      isOutcomeUnknown.value = error instanceof ApiError && !error.isRejection;
      throw error;
    } finally {
      isSending.value = false;
    }
  }

  return (
    <FormDialog
      title={holder === undefined ? "Force-release this lock?" : "Force-release this holder's lease?"}
      tenant={session.tenant}
      submitLabel={holder === undefined ? "Force release" : "Release lease"}
      danger
      disabled={hasEnded}
      send={forceRelease}
      onClose={onClose}
    >
      <p class="dialog-name">
        <SafeText value={lock.name} title={false} />
      </p>
      <ul class="scroll" tabIndex={onlyLease ? undefined : 0}>
        {selectedLeases.map((lease) => (
          <li key={lease.hash}>
            <HolderLabel {...lease} />{" "}
            <span class="muted">
              {mayBeHeld(lease)
                ? `for ${formatAge(now.value - lease.since)}`
                : hasChanged(lease)
                  ? "has a new lease"
                  : "no longer a holder"}
            </span>
          </li>
        ))}
      </ul>
      {holder === undefined && <UnlistedHolders lock={shownLock} />}
      {hasEnded && !isSending.value ? (
        <p class="notice" data-tone="warn" role="alert">
          {hasAnyChanged() ? (
            `${changedMessage} Close this dialog to see the new lease.`
          ) : (
            <>
              {onlyLease ? "This lease has" : "These leases have"} already ended, so there is nothing to
              release. {lock.held && "The lock has another holder. Close this dialog to see the holder."}
            </>
          )}
        </p>
      ) : (
        <p>
          {onlyLease ? "This holder" : "These holders"} won't find out until their next request, and may keep
          running until then. Only writes that check the fencing token are safe.
        </p>
      )}
      <label>
        <span>
          Reason <span class="muted">(for the audit log)</span>
        </span>
        <textarea name="reason" maxLength={200} rows={2} />
      </label>
      {shownLock.nodes && (
        <p class="muted small">
          If the service's main database is down, this release may not be recorded, and the lock's history may
          later say that the lease expired.
        </p>
      )}
    </FormDialog>
  );
}

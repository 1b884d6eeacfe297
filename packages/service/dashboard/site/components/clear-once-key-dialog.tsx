import type { ExplainedKey, ForgetResult } from "@holdfast/sdk/internal";
import type { Session } from "../state/session.ts";
import { FormDialog } from "./form-dialog.tsx";
import { SafeText } from "./untrusted-text.tsx";

interface ClearOnceKeyDialogProps {
  readonly session: Session;
  readonly report: ExplainedKey;
  readonly onClose: () => void;
  readonly onResult: (result: ForgetResult, report: ExplainedKey) => void;
}

/** Clears only the displayed attempt, so if the key runs again while the user types, the new result isn't cleared. */
export function ClearOnceKeyDialog({ session, report, onClose, onResult }: ClearOnceKeyDialogProps) {
  const { key, fence } = report;
  const clearOnceKey = async (form: FormData, requestId: string) => {
    const reason = String(form.get("reason")).trim();
    const { state } = await session.api.send<{ state: ForgetResult }>(requestId, "POST", "/v1/once/forget", {
      once: key,
      id: requestId,
      fence,
      ...(reason !== "" && { reason }),
    });
    onResult(state, report);
  };
  return (
    <FormDialog
      title="Clear this key?"
      tenant={session.tenant}
      submitLabel="Clear key"
      danger
      send={clearOnceKey}
      onClose={onClose}
    >
      <p class="dialog-name">
        <SafeText value={key} title={false} />
      </p>
      <p>
        This deletes the stored result. The next call with this key will run the operation again, even if it
        already completed. Nothing runs until the sender retries.
      </p>
      <label>
        <span>
          Reason <span class="muted">(stored in the audit log)</span>
        </span>
        <textarea name="reason" maxLength={200} rows={2} />
      </label>
    </FormDialog>
  );
}

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { ApiError, newRequestId } from "../api/client.ts";
import { TenantLabel } from "./tenant-label.tsx";

/** A mistake in a form. Its message is shown to the user. */
export class FormError extends Error {}

/** `errorMessage` is the error message if submission failed. */
export function useFormSubmit(submitForm: (form: FormData) => Promise<void>) {
  const errorMessage = useSignal("");
  const isSubmitting = useSignal(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    isSubmitting.value = true;
    errorMessage.value = "";
    try {
      await submitForm(new FormData(event.currentTarget as HTMLFormElement));
    } catch (error) {
      if (!(error instanceof ApiError || error instanceof FormError)) throw error;
      errorMessage.value = error.message;
    } finally {
      isSubmitting.value = false;
    }
  };
  return { errorMessage: errorMessage.value, busy: isSubmitting.value, submit };
}

interface FormDialogProps {
  readonly title: string;
  /** The tenant that the action affects, if any. */
  readonly tenant?: string | undefined;
  /** The submit button's label. If undefined, the dialog can only be closed. */
  readonly submitLabel: string | undefined;
  /** The close button's label. */
  readonly leave?: string;
  /** Set if the first field would submit the form on Enter without any input. */
  readonly focusCancel?: boolean;
  readonly danger?: boolean;
  readonly disabled?: boolean;
  /** `requestId` stays the same while the dialog is open, so submitting again after a lost response is safe. */
  readonly send: (form: FormData, requestId: string) => Promise<void>;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** The browser traps focus in the dialog and restores it when the dialog closes. */
export function FormDialog(props: FormDialogProps) {
  const {
    title,
    submitLabel,
    leave: closeLabel = "Cancel",
    danger,
    disabled = false,
    onClose,
    children,
  } = props;
  const requestId = useMemo(newRequestId, []);
  const { errorMessage, busy, submit } = useFormSubmit((form) => props.send(form, requestId));
  const dialogRef = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialogRef.current;
    element?.showModal();
    // Focusing Cancel scrolls a tall dialog past its explanation.
    element?.scrollTo(0, 0);
    return () => element?.close();
  }, []);
  return (
    <dialog ref={dialogRef} aria-labelledby="dialog-title" onCancel={onClose}>
      <h2 id="dialog-title">{title}</h2>
      <TenantLabel tenant={props.tenant} />
      <form onSubmit={submit}>
        {children}
        {errorMessage !== "" && (
          <p class="notice" data-tone="bad" role="alert">
            {errorMessage}
          </p>
        )}
        <div class="actions">
          <button type="button" autofocus={props.focusCancel} onClick={onClose}>
            {closeLabel}
          </button>
          {submitLabel !== undefined && (
            <button type="submit" class={danger ? "danger solid" : "primary"} disabled={disabled || busy}>
              {submitLabel}
            </button>
          )}
        </div>
      </form>
    </dialog>
  );
}

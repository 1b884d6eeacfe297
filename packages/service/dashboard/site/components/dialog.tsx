import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { ApiError } from "../api/client.ts";

/** `wrong` is the error message if submission failed. */
export function useSending(send: (form: FormData) => Promise<void>) {
  const wrong = useSignal("");
  const busy = useSignal(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    busy.value = true;
    wrong.value = "";
    try {
      await send(new FormData(event.currentTarget as HTMLFormElement));
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      wrong.value = error.message;
    } finally {
      busy.value = false;
    }
  };
  return { wrong: wrong.value, busy: busy.value, submit };
}

interface Props {
  readonly title: string;
  /** The submit button's label. If undefined, the dialog can only be closed. */
  readonly verb: string | undefined;
  /** The close button's label. */
  readonly leave?: string;
  readonly danger?: boolean;
  readonly disabled?: boolean;
  readonly send: (form: FormData) => Promise<void>;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** The browser traps focus in the dialog and restores it when the dialog closes. */
export function FormDialog(props: Props) {
  const { title, verb, leave = "Cancel", danger, disabled = false, onClose, children } = props;
  const { wrong, busy, submit } = useSending(props.send);
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    return () => element?.close();
  }, []);
  return (
    <dialog ref={dialog} aria-labelledby="dialog-title" onCancel={onClose}>
      <h2 id="dialog-title">{title}</h2>
      <form onSubmit={submit}>
        {children}
        {wrong !== "" && (
          <p class="notice" data-tone="bad" role="alert">
            {wrong}
          </p>
        )}
        <div class="actions">
          <button type="button" onClick={onClose}>
            {leave}
          </button>
          {verb !== undefined && (
            <button type="submit" class={danger ? "danger solid" : "primary"} disabled={disabled || busy}>
              {verb}
            </button>
          )}
        </div>
      </form>
    </dialog>
  );
}

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { choices, choose } from "../state/route.ts";

interface ChoiceProps<V extends string | number> {
  readonly label: string;
  readonly options: readonly (readonly [string, V])[];
  readonly value: string | number;
  readonly onChoose: (value: V) => void;
}

export function Choice<V extends string | number>({ label, options, value, onChoose }: ChoiceProps<V>) {
  return (
    <fieldset class="choice">
      <legend class="unseen">{label}</legend>
      {options.map(([text, option]) => (
        <button type="button" key={option} aria-pressed={option === value} onClick={() => onChoose(option)}>
          {text}
        </button>
      ))}
    </fieldset>
  );
}

const TYPING_MS = 250;

interface SearchProps {
  /** The `choices` key that this field sets. */
  readonly choice: string;
  readonly label: string;
  readonly most: number;
  readonly placeholder?: string;
}

/**
 * A search field that writes its value to `choices` when the user pauses typing. If something else, such as a link,
 * changes the value in `choices`, the field updates to match.
 */
export function Search({ choice, label, most, placeholder }: SearchProps) {
  const chosen = choices.value[choice] ?? "";
  const typed = useSignal(chosen);
  const searched = useRef(chosen);
  if (searched.current !== chosen) typed.value = searched.current = chosen;
  useEffect(() => {
    if (typed.value === searched.current) return;
    const timer = setTimeout(() => {
      searched.current = typed.value;
      choose({ [choice]: typed.value });
    }, TYPING_MS);
    return () => clearTimeout(timer);
  }, [typed.value]);
  return (
    <label>
      <span>{label}</span>
      <input
        type="search"
        name={choice}
        placeholder={placeholder}
        maxLength={most}
        spellcheck={false}
        autocomplete="off"
        value={typed.value}
        onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
      />
    </label>
  );
}

/** Page cursors only move forward, so earlier ones are saved for going back. */
interface Pages {
  /** Undefined on the first page. */
  readonly from: string | undefined;
  readonly before: number;
  forward(cursor: string | undefined): void;
  back(): void;
}

/** @param list - Identifies the list, for example by its filter. Changing it resets to the first page. */
export function usePages(list: string): Pages {
  const path = useSignal<readonly (string | undefined)[]>([undefined]);
  const shown = useRef(list);
  if (shown.current !== list) {
    shown.current = list;
    path.value = [undefined];
  }
  const turn = (to: readonly (string | undefined)[]) => {
    path.value = to;
    document.getElementById("title")?.focus();
  };
  return {
    from: path.value.at(-1),
    before: path.value.length - 1,
    forward: (cursor) => turn([...path.value, cursor]),
    back: () => turn(path.value.slice(0, -1)),
  };
}

interface PagerProps {
  readonly pages: Pages;
  /** The next page's cursor. Undefined on the last page. */
  readonly cursor: string | undefined;
}

export function Pager({ pages, cursor }: PagerProps) {
  if (cursor === undefined && pages.before === 0) return null;
  return (
    <nav class="pager" aria-label="Pagination">
      <button type="button" disabled={pages.before === 0} onClick={pages.back}>
        Previous
      </button>
      <button type="button" disabled={cursor === undefined} onClick={() => pages.forward(cursor)}>
        Next
      </button>
    </nav>
  );
}

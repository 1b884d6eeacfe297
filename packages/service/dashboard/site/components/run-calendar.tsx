import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import {
  ARROW_KEY_STEPS_MS,
  type Calendar,
  type CalendarSlot,
  type CalendarUnit,
  formatSlotTime,
} from "../state/run-calendar-grid.ts";
import { pluralize } from "./formatters.ts";
import { RUN_ICONS, StatusIcon } from "./status-icons.tsx";

interface RunCalendarProps {
  readonly calendar: Calendar;
  readonly unit: CalendarUnit;
  /** The slot whose runs are listed below; null for all runs. */
  readonly selectedSlotStart: number | null;
  readonly onChoose: (slotStart: number | null) => void;
}

/** The whole calendar is one tab stop. Arrow keys move between slots, and Enter lists a slot's runs. */
export function RunCalendar({ calendar, unit, selectedSlotStart, onChoose }: RunCalendarProps) {
  const gridRef = useRef<HTMLDivElement>(null);
  const focusedSlotStart = useSignal<number | null>(null);
  const { slots, columns, rowLabels, columnLabels } = calendar;
  const activeSlot =
    slots.find(({ from }) => from === (focusedSlotStart.value ?? selectedSlotStart)) ?? slots.at(-1);
  const onKeyDown = (event: KeyboardEvent) => {
    const nextSlot = activeSlot && findSlotForKey(event.key, slots, activeSlot, unit);
    if (nextSlot === undefined) return;
    event.preventDefault();
    focusedSlotStart.value = nextSlot.from;
    gridRef.current?.querySelector<HTMLElement>(`[data-from="${nextSlot.from}"]`)?.focus();
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for form fields.
    <div
      class="calendar"
      role="group"
      aria-label={`Runs by ${unit}. Use the arrow keys to navigate.`}
      ref={gridRef}
      style={{ "--columns": columns }}
      onKeyDown={onKeyDown}
    >
      {columnLabels.map(
        (label, column) =>
          label !== "" && (
            <span
              class="calendar-scale"
              aria-hidden="true"
              key={`column ${label}`}
              style={{ gridRow: 1, gridColumn: `${column + 2} / span ${Math.min(4, columns - column)}` }}
            >
              {label}
            </span>
          ),
      )}
      {rowLabels.map((label, row) => (
        <span class="calendar-label" aria-hidden="true" key={label} style={{ gridRow: row + 2 }}>
          {label}
        </span>
      ))}
      {rowLabels.map((label, row) => (
        <span
          class="calendar-row"
          aria-hidden="true"
          key={`row ${label}`}
          style={{ gridRow: row + 2, gridColumn: `2 / span ${columns}` }}
        />
      ))}
      {slots.map((slot) => (
        <button
          type="button"
          class="slot"
          key={slot.from}
          data-from={slot.from}
          data-tone={RUN_ICONS[slot.state][1]}
          aria-label={describeSlot(slot, unit)}
          aria-pressed={selectedSlotStart === slot.from}
          title={describeSlot(slot, unit)}
          tabIndex={slot === activeSlot ? 0 : -1}
          style={{ gridRow: slot.row + 2, gridColumn: slot.column + 2 }}
          onFocus={() => (focusedSlotStart.value = slot.from)}
          onClick={() => onChoose(selectedSlotStart === slot.from ? null : slot.from)}
        >
          <StatusIcon of={RUN_ICONS[slot.state]} />
        </button>
      ))}
    </div>
  );
}

function describeSlot({ from, runs }: CalendarSlot, unit: CalendarUnit): string {
  const stateCounts = Object.keys(RUN_ICONS)
    .map((state) => [runs.filter((run) => run.state === state).length, state] as const)
    .filter(([count]) => count > 0)
    .map(([count, state]) =>
      state === "skipped" || state === "missed"
        ? `${count} ${state}`
        : `${pluralize(count, "attempt")} ${state}`,
    );
  return `${formatSlotTime(unit, from)}: ${stateCounts.join(", ")}`;
}

/** Returns the next nonempty slot in the key's direction. */
function findSlotForKey(
  key: string,
  slots: readonly CalendarSlot[],
  { from }: CalendarSlot,
  unit: CalendarUnit,
): CalendarSlot | undefined {
  const { right, down } = ARROW_KEY_STEPS_MS[unit];
  // How far to move, in ms. It's reduced by 5% below, because daylight saving time can shorten a day to 23 hours.
  const jumpDurationMs = { ArrowRight: right, ArrowDown: down, ArrowLeft: -right, ArrowUp: -down }[key];
  if (key === "Home") return slots[0];
  if (key === "End") return slots.at(-1);
  if (jumpDurationMs === undefined) return undefined;
  const targetTime = from + jumpDurationMs * 0.95;
  const isForward = jumpDurationMs > 0;
  const nextSlot = isForward
    ? slots.find((slot) => slot.from >= targetTime)
    : slots.findLast((slot) => slot.from <= targetTime);
  if (nextSlot !== undefined) return nextSlot;
  return isForward ? slots.find((slot) => slot.from > from) : slots.findLast((slot) => slot.from < from);
}

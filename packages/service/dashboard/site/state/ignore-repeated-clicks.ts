/**
 * Makes a double-click act once. Its first click can open or close a dialog or turn a page, so the second would land on
 * a control that the user hasn't seen. Selecting text doesn't depend on click events, so it still works.
 * Holding Enter also acts once, except in a text area, where it types.
 */
export function ignoreRepeatedClicks(): void {
  const ignoreIfRepeated = (event: MouseEvent) => {
    if (event.detail <= 1) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("click", ignoreIfRepeated, { capture: true });
  const ignoreHeldEnter = (event: KeyboardEvent) => {
    if (event.repeat && event.key === "Enter" && !(event.target instanceof HTMLTextAreaElement))
      event.preventDefault();
  };
  addEventListener("keydown", ignoreHeldEnter, { capture: true });
}

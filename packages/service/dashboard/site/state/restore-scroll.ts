const MAX_LOAD_MS = 5000;

/** The browser's own attempt comes before a list has loaded. This repeats it as the page grows, until the user acts. */
export function restoreScroll(top: number): void {
  const observer = new ResizeObserver(() => scrollTo({ top }));
  observer.observe(document.body);
  const listeners = new AbortController();
  const stop = () => {
    observer.disconnect();
    listeners.abort();
  };
  for (const type of ["wheel", "touchmove", "keydown", "popstate"])
    addEventListener(type, stop, { signal: listeners.signal });
  // The second half of a double-click on the link that led here isn't a new action.
  addEventListener("mousedown", ({ detail }) => detail <= 1 && stop(), { signal: listeners.signal });
  setTimeout(stop, MAX_LOAD_MS);
}

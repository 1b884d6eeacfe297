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
  for (const type of ["wheel", "pointerdown", "keydown", "popstate"])
    addEventListener(type, stop, { signal: listeners.signal });
  setTimeout(stop, MAX_LOAD_MS);
}

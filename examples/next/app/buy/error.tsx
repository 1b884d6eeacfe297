"use client";

// The order might exist after a crash or a lost response. `reset` restores the form with its key, unlike reloading.
export default function Retry({ reset }: { reset: () => void }) {
  return (
    <button type="button" onClick={reset}>
      Try again with the same details
    </button>
  );
}

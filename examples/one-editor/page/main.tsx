import { LocksProvider } from "holdfast/react";
import { StrictMode, useEffect, useState } from "react";
import { createRoot } from "react-dom/client";
import { signIn } from "./session.ts";
import { Workspace } from "./workspace.tsx";

const firstUser = new URLSearchParams(location.search).get("user");
const firstSession = firstUser ? signIn(firstUser) : undefined;

// The first click of a double-click can replace its button, as "Take over" replaces "Edit again". The second must not
// click, focus, or select whatever is there now.
let startedOnButton = false;
function ignoreRepeatedClick(event: MouseEvent) {
  if (event.detail < 2) startedOnButton = event.target instanceof HTMLButtonElement;
  else if (startedOnButton) {
    event.preventDefault();
    event.stopPropagation();
  }
}
addEventListener("mousedown", ignoreRepeatedClick, { capture: true });
addEventListener("click", ignoreRepeatedClick, { capture: true });

function App() {
  const [session, setSession] = useState(firstSession);
  // A reload signs in as the user in the URL, and Back can return to an earlier user's URL.
  useEffect(() => {
    const query = new URLSearchParams(session && { user: session.user });
    const updateUrl = () => history.replaceState(null, "", `?${query}${location.hash}`);
    updateUrl();
    addEventListener("popstate", updateUrl);
    return () => removeEventListener("popstate", updateUrl);
  }, [session]);
  if (!session)
    return (
      <main className="sign-in">
        {["Ann", "Bob"].map((user) => (
          <button key={user} type="button" onClick={() => setSession(signIn(user))}>
            Sign in as {user}
          </button>
        ))}
      </main>
    );

  const signOut = () => {
    // If the page is offline, the leases can't be released and expire instead.
    session.client.close().catch(() => {});
    setSession(undefined);
  };
  return (
    <LocksProvider client={session.client}>
      <Workspace session={session} onSignOut={signOut} />
    </LocksProvider>
  );
}

createRoot(document.getElementById("root") as HTMLElement).render(
  <StrictMode>
    <App />
  </StrictMode>,
);

import { LocksProvider } from "holdfast/react";
import { StrictMode, useState } from "react";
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
  const switchTo = (user?: string) => {
    history.replaceState(null, "", `?${new URLSearchParams(user && { user })}${location.hash}`);
    setSession(user ? signIn(user) : undefined);
  };
  if (!session)
    return (
      <main className="sign-in">
        {["Ann", "Bob"].map((user) => (
          <button key={user} type="button" onClick={() => switchTo(user)}>
            Sign in as {user}
          </button>
        ))}
      </main>
    );

  const signOut = () => {
    // If the page is offline, the leases can't be released and expire instead.
    session.client.close().catch(() => {});
    switchTo();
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

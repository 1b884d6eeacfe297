import { LocksProvider } from "holdfast/react";
import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import { signIn } from "./session.ts";
import { Workspace } from "./workspace.tsx";

const firstUser = new URLSearchParams(location.search).get("user");
const firstSession = firstUser ? signIn(firstUser) : undefined;

function App() {
  const [session, setSession] = useState(firstSession);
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

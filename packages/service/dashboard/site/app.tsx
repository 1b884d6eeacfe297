import { useSignal } from "@preact/signals";
import { render } from "preact";
import { useEffect } from "preact/hooks";
import "./styles/tokens.css";
import "./styles/base.css";
import "./styles/layout.css";
import "./styles/table.css";
import "./styles/lock.css";
import "./styles/chart.css";
import "./styles/dialog.css";
import "./styles/stuck.css";
import "./styles/responsive.css";
import "./styles/jobs.css";
import "./styles/once.css";
import type { ApiError } from "./api/client.ts";
import { FormDialog } from "./components/dialog.tsx";
import { plain, ZONE } from "./components/format.ts";
import { type Colour, Mark } from "./components/status-icons.tsx";
import { Text } from "./components/text.tsx";
import { Empty } from "./components/view.tsx";
import icon from "./icon.svg";
import { isUnused } from "./state/idle.ts";
import { type LiveState, liveState } from "./state/live.ts";
import { choices, choose, type Route, route } from "./state/route.ts";
import {
  chooseTenant,
  outage,
  resume,
  type Session,
  session,
  signOut,
  TENANT_PATTERN,
} from "./state/session.ts";
import { AuditView } from "./views/audit.tsx";
import { JobView } from "./views/job.tsx";
import { JobsView } from "./views/jobs.tsx";
import { KeysView } from "./views/keys.tsx";
import { LockView } from "./views/lock.tsx";
import { LocksView } from "./views/locks.tsx";
import { OnceView } from "./views/once.tsx";
import { OverviewView } from "./views/overview.tsx";
import { SignInView } from "./views/sign-in.tsx";

const LISTS = {
  locks: ["Locks", LocksView, "#/"],
  once: ["Once", OnceView, "#/once"],
  jobs: ["Jobs", JobsView, "#/jobs"],
  overview: ["Overview", OverviewView, "#/overview"],
  keys: ["Keys", KeysView, "#/keys"],
  audit: ["Audit", AuditView, "#/audit"],
} as const;

function isForAdmins(view: string): boolean {
  return view === "keys" || view === "audit";
}

function App() {
  const signedIn = session.value;
  const at = route.value;
  useEffect(() => {
    document.title = signedIn === null ? "Sign in · Holdfast" : formatTitle(at);
  }, [at, signedIn]);
  // Links in alerts specify a tenant. Switch the operator to that tenant, then remove it from the URL.
  const { tenant: linked } = choices.value;
  useEffect(() => {
    if (linked === undefined || signedIn === null) return;
    if (signedIn.me.via === "operator" && linked !== signedIn.tenant)
      void chooseTenant(linked).catch(() => {});
    choose({ tenant: "" });
  }, [linked, signedIn]);
  if (signedIn === null) return outage.value === null ? <SignInView /> : <Waiting error={outage.value} />;
  const { version } = signedIn.me;
  return (
    <>
      <button type="button" class="skip" onClick={() => document.getElementById("main")?.focus()}>
        Skip to content
      </button>
      <Header session={signedIn} route={at} />
      <main id="main" tabIndex={-1}>
        <View session={signedIn} at={at} />
      </main>
      {isUnused.value && (
        <p class="notice unused" data-tone="warn" role="status">
          This tab is idle, so its data may be up to 10 minutes old. Move the pointer to refresh.
        </p>
      )}
      <footer class="page-foot muted small">
        Holdfast{version !== undefined && ` ${version}`} · Time zone: {ZONE}
      </footer>
    </>
  );
}

function View({ session: signedIn, at }: { session: Session; at: Route }) {
  if (isForAdmins(at.view) && !signedIn.mayAdminister)
    return <Lacking scope="locks:admin" what="manage keys or read the audit log" />;
  if (!isForAdmins(at.view) && !signedIn.mayRead) return <Lacking scope="locks:read" what="read locks" />;
  if ("name" in at) {
    const Named = at.view === "lock" ? LockView : JobView;
    return <Named session={signedIn} name={at.name} key={`${signedIn.tenant} ${at.name}`} />;
  }
  const [, Listed] = LISTS[at.view];
  return <Listed session={signedIn} key={signedIn.tenant} />;
}

/** Shown when the key can't be verified after a reload. */
function Waiting({ error }: { error: ApiError }) {
  return (
    <main class="sign-in">
      <div role="status">
        <Empty title="Waiting for the lock service">
          <p>{error.message}</p>
          <p>This page will load when the service is back. Your key is still saved in this tab.</p>
        </Empty>
      </div>
      <div class="actions">
        <button type="button" onClick={() => location.reload()}>
          Reload
        </button>
        <button type="button" class="quiet" onClick={() => signOut()}>
          Sign out
        </button>
      </div>
    </main>
  );
}

function Lacking({ scope, what }: { scope: string; what: string }) {
  return (
    <div class="empty">
      <h1 class="empty-title">Your key doesn't have permission to {what}.</h1>
      <p class="muted">
        The key is missing the <code>{scope}</code> scope. Sign out and use a key with that scope, or contact
        the person who created your key.
      </p>
    </div>
  );
}

function formatTitle(at: Route): string {
  return `${"name" in at ? plain(at.name).slice(0, 80) : LISTS[at.view][0]} · Holdfast`;
}

const LIVE: Readonly<Record<LiveState, readonly [word: string, about: string, tone: Colour]>> = {
  connecting: ["Connecting", "Connecting to the event stream.", "muted"],
  live: ["Live", "Changes appear in real time.", "good"],
  reconnecting: ["Reconnecting", "Event stream lost. Missed events appear after reconnecting.", "warn"],
  offline: ["Offline", "No network connection. Missed events appear when you're back online.", "bad"],
  paused: ["Paused", "Live updates are paused while this tab is hidden or idle.", "muted"],
  off: ["Not live", "This service has no event stream, so this page refreshes periodically.", "muted"],
};

function Header({ session, route }: { session: Session; route: Route }) {
  const here = "name" in route ? `${route.view}s` : route.view;
  const live = session.mayRead && (route.view === "locks" || route.view === "lock");
  return (
    <header class="top">
      <a class="brand" href="#/" aria-label="Holdfast">
        <img src={icon} alt="" width="24" height="24" />
        <span class="brand-name">Holdfast</span>
      </a>
      <nav aria-label="Main">
        {Object.entries(LISTS).map(
          ([view, [title, , href]]) =>
            (session.mayAdminister || !isForAdmins(view)) && (
              <a href={href} aria-current={view === here ? "page" : undefined} key={view}>
                {title}
              </a>
            ),
        )}
        <a href="./docs">API</a>
      </nav>
      <div class="top-end">
        <span role="status" class="live-place">
          {live && <Live state={liveState.value} />}
        </span>
        {session.me.via === "operator" ? (
          <TenantChoice tenant={session.tenant} />
        ) : (
          <span class="muted who-am-i" title={`${session.me.id}: ${session.me.scopes.join(", ")}`}>
            <Text value={session.me.label ?? session.me.id} />
          </span>
        )}
        <button type="button" class="quiet" onClick={() => signOut()}>
          Sign out
        </button>
      </div>
    </header>
  );
}

function Live({ state }: { state: LiveState }) {
  const [word, about, tone] = LIVE[state];
  return (
    <span class="live" data-tone={tone} title={about}>
      <Mark of={["circle", tone]} />
      {word}
    </span>
  );
}

function TenantChoice({ tenant }: { tenant: string }) {
  const open = useSignal(false);
  return (
    <>
      <button type="button" class="quiet" onClick={() => (open.value = true)}>
        {tenant === "" ? "Operator" : `Tenant ${tenant}`}
      </button>
      {open.value && (
        <FormDialog
          title="Switch tenant"
          verb="Switch"
          send={async (form) => {
            await chooseTenant(String(form.get("tenant")).trim());
            open.value = false;
          }}
          onClose={() => (open.value = false)}
        >
          <label>
            <span>
              Tenant <span class="muted">(leave blank for the operator's own locks)</span>
            </span>
            <input
              name="tenant"
              pattern={TENANT_PATTERN}
              spellcheck={false}
              autocomplete="off"
              defaultValue={tenant}
            />
          </label>
        </FormDialog>
      )}
    </>
  );
}

await resume();
render(<App />, document.getElementById("app") as HTMLElement);

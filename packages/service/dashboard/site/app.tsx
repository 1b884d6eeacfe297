import { useSignal } from "@preact/signals";
import { render } from "preact";
import { useEffect } from "preact/hooks";
import "./styles/design-tokens.css";
import "./styles/base.css";
import "./styles/layout.css";
import "./styles/table.css";
import "./styles/lock-details.css";
import "./styles/chart.css";
import "./styles/dialog.css";
import "./styles/problems-panel.css";
import "./styles/responsive.css";
import "./styles/jobs.css";
import "./styles/once-keys.css";
import type { ApiError } from "./api/client.ts";
import { FormDialog } from "./components/form-dialog.tsx";
import { escapeInvisible, TIME_ZONE } from "./components/formatters.ts";
import { type Color, StatusIcon } from "./components/status-icons.tsx";
import { TenantGuard } from "./components/tenant-guard.tsx";
import { TenantLabel } from "./components/tenant-label.tsx";
import { EmptyState } from "./components/ui-primitives.tsx";
import { SafeText } from "./components/untrusted-text.tsx";
import icon from "./icon.svg";
import { isIdle } from "./state/idle-detection.ts";
import { ignoreRepeatedClicks } from "./state/ignore-repeated-clicks.ts";
import { type EventStreamState, eventStreamState } from "./state/lock-event-stream.ts";
import {
  outageError,
  restoreSession,
  type Session,
  session,
  signOut,
  switchTenant,
  TENANT_PATTERN,
} from "./state/session.ts";
import { hrefFor, type Route, route, viewParams } from "./state/url-hash-router.ts";
import { ApiKeysView } from "./views/api-keys.tsx";
import { AuditView } from "./views/audit-log.tsx";
import { JobView } from "./views/job-details.tsx";
import { JobsView } from "./views/job-list.tsx";
import { LockView } from "./views/lock-details.tsx";
import { LocksView } from "./views/lock-list.tsx";
import { OnceView } from "./views/once-key-search.tsx";
import { OverviewView } from "./views/overview.tsx";
import { SignInView } from "./views/sign-in.tsx";

const NAV_VIEWS = {
  locks: ["Locks", LocksView, "#/"],
  once: ["Once", OnceView, "#/once"],
  jobs: ["Jobs", JobsView, "#/jobs"],
  overview: ["Overview", OverviewView, "#/overview"],
  keys: ["Keys", ApiKeysView, "#/keys"],
  audit: ["Audit", AuditView, "#/audit"],
} as const;

function isAdminView(view: string): boolean {
  return view === "keys" || view === "audit";
}

function App() {
  const currentSession = session.value;
  const currentRoute = route.value;
  useEffect(() => {
    document.title = currentSession === null ? "Sign in · Holdfast" : formatTitle(currentRoute);
  }, [currentRoute, currentSession]);
  if (currentSession === null)
    return outageError.value === null ? <SignInView /> : <OutageScreen error={outageError.value} />;
  const { version } = currentSession.me;
  return (
    <>
      <button type="button" class="skip" onClick={() => document.getElementById("main")?.focus()}>
        Skip to content
      </button>
      <Header session={currentSession} route={currentRoute} />
      <main id="main" tabIndex={-1}>
        <TenantGuard session={currentSession}>
          <CurrentView session={currentSession} at={currentRoute} />
        </TenantGuard>
      </main>
      {isIdle.value && (
        <p class="notice unused" data-tone="warn" role="status">
          This tab is idle, so its data may be up to 10 minutes old. Move the pointer to refresh.
        </p>
      )}
      <footer class="page-foot muted small">
        Holdfast{version !== undefined && ` ${version}`} · Time zone: {TIME_ZONE}
      </footer>
    </>
  );
}

function CurrentView({ session: currentSession, at: currentRoute }: { session: Session; at: Route }) {
  if (isAdminView(currentRoute.view) && !currentSession.canAdminister)
    return <MissingScopeNotice scope="locks:admin" what="manage keys or read the audit log" />;
  if (!isAdminView(currentRoute.view) && !currentSession.canRead)
    return <MissingScopeNotice scope="locks:read" what="read locks" />;
  if ("name" in currentRoute) {
    const DetailView = currentRoute.view === "lock" ? LockView : JobView;
    return (
      <DetailView
        session={currentSession}
        name={currentRoute.name}
        key={`${currentSession.tenant} ${currentRoute.name}`}
      />
    );
  }
  const [, ListView] = NAV_VIEWS[currentRoute.view];
  return <ListView session={currentSession} key={currentSession.tenant} />;
}

/** Shown when the key can't be verified after a reload. */
function OutageScreen({ error }: { error: ApiError }) {
  return (
    <main class="sign-in">
      <div role="status">
        <EmptyState title="Waiting for the lock service">
          <p>{error.message}</p>
          <p>This page will load when the service is back. Your key is still saved in this tab.</p>
        </EmptyState>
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

function MissingScopeNotice({ scope, what: deniedAction }: { scope: string; what: string }) {
  return (
    <div class="empty">
      <h1 class="empty-title">Your key doesn't have permission to {deniedAction}.</h1>
      <p class="muted">
        The key is missing the <code>{scope}</code> scope. Sign out and use a key with that scope, or contact
        the person who created your key.
      </p>
    </div>
  );
}

function formatTitle(currentRoute: Route): string {
  return `${"name" in currentRoute ? escapeInvisible(currentRoute.name).slice(0, 80) : NAV_VIEWS[currentRoute.view][0]} · Holdfast`;
}

const STREAM_STATE_LABELS: Readonly<
  Record<EventStreamState, readonly [statusText: string, description: string, tone: Color]>
> = {
  connecting: ["Connecting", "Connecting to the event stream.", "muted"],
  live: ["Live", "Changes appear in real time.", "good"],
  reconnecting: ["Reconnecting", "Event stream lost. Missed events appear after reconnecting.", "warn"],
  offline: ["Offline", "No network connection. Missed events appear when you're back online.", "bad"],
  paused: ["Paused", "Live updates are paused while this tab is hidden or idle.", "muted"],
  off: ["Not live", "This service has no event stream, so this page refreshes periodically.", "muted"],
};

function Header({ session, route }: { session: Session; route: Route }) {
  const activeView = "name" in route ? `${route.view}s` : route.view;
  const isInLinkedTenant = (viewParams.value.tenant ?? "") === session.tenant;
  const showLiveStatus =
    session.canRead && isInLinkedTenant && (route.view === "locks" || route.view === "lock");
  return (
    <header class="top">
      <a class="brand" href={hrefFor("#/", session.tenant)} aria-label="Holdfast">
        <img src={icon} alt="" width="24" height="24" />
        <span class="brand-name">Holdfast</span>
      </a>
      <nav aria-label="Main">
        {Object.entries(NAV_VIEWS).map(
          ([view, [title, , href]]) =>
            (session.canAdminister || !isAdminView(view)) && (
              <a
                href={hrefFor(href, session.tenant)}
                aria-current={view === activeView ? "page" : undefined}
                key={view}
              >
                {title}
              </a>
            ),
        )}
        <a href="./docs">API</a>
      </nav>
      <div class="top-end">
        <span role="status" class="live-place">
          {showLiveStatus && <LiveIndicator state={eventStreamState.value} />}
        </span>
        {session.me.via === "operator" ? (
          <TenantSwitcher tenant={session.tenant} />
        ) : (
          <>
            <TenantLabel tenant={session.tenant} />
            <span class="muted who-am-i" title={`${session.me.id}: ${session.me.scopes.join(", ")}`}>
              <SafeText value={session.me.label ?? session.me.id} />
            </span>
          </>
        )}
        <button type="button" class="quiet" onClick={() => signOut()}>
          Sign out
        </button>
      </div>
    </header>
  );
}

function LiveIndicator({ state }: { state: EventStreamState }) {
  const [statusText, description, tone] = STREAM_STATE_LABELS[state];
  return (
    <span class="live" data-tone={tone} title={description}>
      <StatusIcon of={["circle", tone]} />
      {statusText}
    </span>
  );
}

function TenantSwitcher({ tenant }: { tenant: string }) {
  const isDialogOpen = useSignal(false);
  return (
    <>
      <button type="button" class="quiet" onClick={() => (isDialogOpen.value = true)}>
        {tenant === "" ? "Operator" : <TenantLabel tenant={tenant} />}
      </button>
      {isDialogOpen.value && (
        <FormDialog
          title="Switch tenant"
          submitLabel="Switch"
          send={async (form) => {
            await switchTenant(String(form.get("tenant")).trim());
            isDialogOpen.value = false;
          }}
          onClose={() => (isDialogOpen.value = false)}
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

ignoreRepeatedClicks();
await restoreSession();
render(<App />, document.getElementById("app") as HTMLElement);

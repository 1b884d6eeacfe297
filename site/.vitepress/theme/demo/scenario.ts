import { createGuard, createLocks, HoldfastError, type Lease } from "holdfast";
import { memoryStore } from "holdfast/memory";
import { reactive } from "vue";
import { createMachine, type Machine } from "./machine.ts";

// Clients compete for one invoice using the real library. The displayed lock state comes from `inspect`.

const LOCK = "invoice:42";
export const TTL_MS = 4000;
const WORK_MS = 2500;
const REST_MS = 600;
/** Exceeds the TTL, so another client holds the lock when the paused one writes. */
const PAUSE_MS = 6000;
const MAX_CLIENTS = 6;
const LOG_LINES = 6;

type Tone = "plain" | "good" | "warning" | "refused";

export function createScene() {
  const database = memoryStore();
  const observer = createLocks({ store: database });
  const machines = new Map<string, Machine>();
  const view = reactive({
    holder: undefined as { name: string; fence: number; remainingMs: number } | undefined,
    queue: [] as string[],
    stopped: {} as Record<string, "paused" | "killed" | undefined>,
    invoice: undefined as { name: string; fence: number } | undefined,
    log: [] as { id: number; text: string; tone: Tone }[],
    isFull: false,
  });
  let clients = 0;
  let lines = 0;
  /** The client that most recently started working. The view lags slightly behind handovers. */
  let working = "";

  function say(text: string, tone: Tone = "plain"): void {
    view.log = [{ id: ++lines, text, tone }, ...view.log].slice(0, LOG_LINES);
  }

  async function takeTurns(name: string, { store, clock, sleep }: Machine): Promise<never> {
    const locks = createLocks({ store, clock });
    const guard = createGuard({ store, clock });
    const work = async ({ fence }: Lease) => {
      working = name;
      await guard.get(LOCK, { fence });
      await sleep(WORK_MS);
      // Omit the lease's signal, which would stop a stale write before it reaches the guard.
      const { outcome } = await guard.set(LOCK, name, { fence });
      if (outcome === "stale")
        return say(`${name} writes too late, and is refused: its token is old.`, "refused");
      view.invoice = { name, fence };
      say(`${name} writes the invoice.`, "good");
    };
    for (;;) {
      try {
        await locks.request(LOCK, { ttlMs: TTL_MS, waitMs: 120_000, metadata: name }, work);
      } catch (error) {
        if (!(error instanceof HoldfastError)) throw error;
        say(
          error.code === "lost" ? `${name} learns that it has lost the lock.` : `${name}: ${error.message}`,
        );
      }
      await sleep(REST_MS);
    }
  }

  async function look(): Promise<void> {
    const { holders, waiters } = await observer.inspect(LOCK);
    const [now] = holders;
    const before = view.holder;
    view.holder = now && {
      name: String(now.metadata),
      fence: now.fence,
      remainingMs: now.expiresAt - Date.now(),
    };
    view.queue = waiters.map(({ metadata }) => String(metadata));
    view.isFull = machines.size >= MAX_CLIENTS;
    if (before && before.fence !== now?.fence && view.stopped[before.name])
      say(`The lease of ${before.name} has expired.`, "warning");
  }

  function addClient(): void {
    const name = `Client ${++clients}`;
    const machine = createMachine(database);
    machines.set(name, machine);
    say(`${name} asks for the lock.`);
    void takeTurns(name, machine);
  }

  async function pauseHolder(): Promise<void> {
    const name = working;
    view.stopped[name] = "paused";
    say(`${name} is paused for ${PAUSE_MS / 1000} seconds, and cannot renew its lease.`, "warning");
    await machines.get(name)?.pause(PAUSE_MS);
    view.stopped[name] = undefined;
  }

  function killHolder(): void {
    const name = working;
    view.stopped[name] = "killed";
    say(`${name} is killed, and never releases the lock.`, "warning");
    machines.get(name)?.kill();
    machines.delete(name);
  }

  /** Starts three clients and returns a cleanup function. */
  function start(): () => void {
    for (let i = 0; i < 3; i++) addClient();
    const looking = setInterval(look, 100);
    return () => {
      clearInterval(looking);
      for (const machine of machines.values()) machine.kill();
    };
  }

  return { view, start, addClient, pauseHolder, killHolder };
}

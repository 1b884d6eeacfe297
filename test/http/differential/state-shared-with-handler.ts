import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { MessageChannel } from "node:worker_threads";
import { afterAll } from "vitest";
import { gate } from "../../support/event-order.ts";
import { tempFolder } from "../../support/temp-folder.ts";
import { BODY_LENGTHS, type Plan } from "./random-handler-behaviors.ts";

const textOf = (bytes: number) => "ab".repeat(bytes / 2);

const { path: folder, remove } = tempFolder("unwrapped");
for (const bytes of BODY_LENGTHS) writeFileSync(join(folder, `${bytes}.txt`), textOf(bytes));

const pendingCallbacks: (() => void)[] = [];
const { port1: driver, port2: database } = new MessageChannel();
driver.on("message", () => pendingCallbacks.shift()?.());

afterAll(() => {
  driver.close();
  remove();
});

const scenarios = new Map<unknown, ScenarioState>();

/** State shared by the test and the handler during one run of a plan. Requests send its ID in `x-scene`. */
export class ScenarioState {
  readonly id = crypto.randomUUID();
  readonly plan: Plan;
  readonly text: string;
  readonly file: string;
  /** Opens when the first client should disconnect. */
  readonly disconnectGate = gate();
  /** Opens when the server sees one of this scenario's connections close. */
  readonly closed = gate();
  runs = 0;

  constructor(plan: Plan) {
    this.plan = plan;
    this.text = textOf(plan.bytes);
    this.file = join(folder, `${plan.bytes}.txt`);
    scenarios.set(this.id, this);
  }

  static of(id: unknown): ScenarioState {
    const scenario = scenarios.get(id);
    if (!scenario) throw new Error(`no scene has the id ${id}.`);
    return scenario;
  }

  /** If the plan disconnects the client at this point, waits for the disconnect. */
  async reach(checkpoint: Plan["leaves"]): Promise<void> {
    if (this.plan.leaves === checkpoint) {
      this.disconnectGate.open();
      await this.closed.opened;
    }
    await nextTurn();
  }

  /** Simulates the handler's work, then responds. Returns a promise only for the `async` style. */
  work<T>(respond: () => T, onError: (error: unknown) => void): Promise<T> | undefined {
    this.runs++;
    const workDone = this.reach("during the work");
    if (this.plan.style === "async") return workDone.then(respond);
    const callback = () => void (async () => respond())().catch(onError);
    void workDone.then(() => {
      if (this.plan.style === "callback") return callback();
      pendingCallbacks.push(callback);
      database.postMessage("rows");
    });
    return undefined;
  }

  /** The body in two parts. */
  async *parts(): AsyncGenerator<Buffer> {
    yield Buffer.from(this.text.slice(0, this.plan.bytes / 2));
    await this.reach("during the body");
    if (this.plan.reply === "broken off") throw new Error("the source has broken off");
    yield Buffer.from(this.text.slice(this.plan.bytes / 2));
  }
}

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { MessageChannel } from "node:worker_threads";
import { afterAll } from "vitest";
import { gate } from "../../support/order.ts";
import { LENGTHS, type Plan } from "./plan.ts";

const textOf = (bytes: number) => "ab".repeat(bytes / 2);

const folder = mkdtempSync(join(tmpdir(), "holdfast-unwrapped-"));
for (const bytes of LENGTHS) writeFileSync(join(folder, `${bytes}.txt`), textOf(bytes));

const waiting: (() => void)[] = [];
const { port1: driver, port2: database } = new MessageChannel();
driver.on("message", () => waiting.shift()?.());

afterAll(() => {
  driver.close();
  rmSync(folder, { recursive: true });
});

const scenes = new Map<unknown, Scene>();

/** One plan as it is played: what the test and the handler know of each other. Requests name it in `x-scene`. */
export class Scene {
  readonly id = crypto.randomUUID();
  readonly plan: Plan;
  readonly text: string;
  readonly file: string;
  /** Opens when the first client should leave. */
  readonly timeToLeave = gate();
  /** Opens when the server has seen a connection of this scene close. */
  readonly closed = gate();
  runs = 0;

  constructor(plan: Plan) {
    this.plan = plan;
    this.text = textOf(plan.bytes);
    this.file = join(folder, `${plan.bytes}.txt`);
    scenes.set(this.id, this);
  }

  static of(id: unknown): Scene {
    const scene = scenes.get(id);
    if (!scene) throw new Error(`no scene has the id ${id}.`);
    return scene;
  }

  /** If the client leaves at this moment, waits until it has. */
  async reach(moment: Plan["leaves"]): Promise<void> {
    if (this.plan.leaves === moment) {
      this.timeToLeave.open();
      await this.closed.opened;
    }
    await nextTurn();
  }

  /** Does the handler's work and then answers. Returns a promise only in the style `async`. */
  work<T>(answer: () => T, onError: (error: unknown) => void): Promise<T> | undefined {
    this.runs++;
    const worked = this.reach("during the work");
    if (this.plan.style === "async") return worked.then(answer);
    const callback = () => void (async () => answer())().catch(onError);
    void worked.then(() => {
      if (this.plan.style === "callback") return callback();
      waiting.push(callback);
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

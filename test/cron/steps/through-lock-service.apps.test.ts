import { expect, it, vi } from "vitest";
import { cronCommands } from "../../../packages/sdk/client/cron/index.ts";
import { createCronOver, type Run, step } from "../../../packages/sdk/cron/index.ts";
import { KEY, startService } from "../../client/start-lock-service.ts";
import { throwing } from "../client-helpers.ts";

it("skips a finished step when a job is retried through the lock service", async () => {
  await using service = await startService();
  const { client } = service.client({ token: KEY });
  const cron = createCronOver({ commands: cronCommands(client), locks: client });
  const task = { job: service.name(), occurrence: "1" };
  const charge = vi.fn(() => "ch_1");
  const email = vi.fn((id: string) => `sent ${id}`).mockImplementationOnce(throwing("mail is down"));
  async function bill(run: Run) {
    const id = await step(run, "charge", charge, { namespace: "shop" });
    return step(run, "email", () => email(id), { namespace: "shop" });
  }
  await expect(cron.run(task, bill)).rejects.toThrow("mail is down");
  expect(await cron.run(task, bill)).toMatchObject({ result: "sent ch_1" });
  expect(charge).toHaveBeenCalledOnce();
});

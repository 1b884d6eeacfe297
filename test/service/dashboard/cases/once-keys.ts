import { expect } from "vitest";
import { idempotent, onceKeyOfRequest } from "../../../../packages/sdk/http/index.ts";
import { createOnce } from "../../../../packages/sdk/once/index.ts";
import { byAuthorization } from "../../../support/authorization-scope.ts";
import { test, WAIT_OPTIONS } from "../browser-and-worker-fixture.ts";

// Finding out why a webhook or request was skipped, and allowing it to run again.

test("an operator can look up a `once` key, view its stored result as plain text, and clear it", async ({
  scene,
  visit,
  page,
}) => {
  const once = createOnce({ store: scene.store });
  const key = "payments:<b>evt/../1?#%";
  await once(key, () => "<img src=x onerror=alert(1)> card 4242");
  const responseBodies: Promise<string>[] = [];
  page.on("response", (response) => {
    if (response.url().endsWith("/v1/tasks/look")) responseBodies.push(response.text());
  });
  await visit.signIn();
  await page.getByLabel("Name starts with").fill(key);
  await page.getByText("Stored", { exact: true }).waitFor();

  await page.getByRole("link", { name: "Once" }).click();
  await page.getByLabel("Full key").fill(key);
  await page.getByText("Expires", { exact: true }).waitFor();
  expect((await Promise.all(responseBodies)).join()).not.toContain("card 4242");
  await page.getByRole("button", { name: "Show stored result" }).click();
  await page.getByText("<img src=x onerror=alert(1)> card 4242").waitFor();
  await visit.checkViewAtSizes("once");

  await page.getByRole("button", { name: "Clear…" }).click();
  await page.getByLabel("Reason").fill("no credits were added");
  await visit.checkView("once-forget");
  await page.getByRole("button", { name: "Clear key" }).click();
  await page.getByText("Nothing is stored for this key.").waitFor();
  expect(await once(key, () => "again")).toMatchObject({ outcome: "ran" });
  const lastAuditEntry = async () => (await scene.call("GET", "/v1/audit")).json.entries.at(-1);
  await expect
    .poll(lastAuditEntry, WAIT_OPTIONS)
    .toMatchObject({ action: "once-forgotten", target: `once:${key}`, reason: "no credits were added" });
});

test("a `once` key isn't cleared if it starts running while the confirmation dialog is open", async ({
  scene,
  visit,
  page,
}) => {
  const once = createOnce({ store: scene.store });
  await expect(once("mail:7", () => Promise.reject(new Error("mailbox full")))).rejects.toThrow();
  await visit.signIn();
  await visit.goto("#/locks/once%3Amail%3A7");
  await page.getByText("Error: mailbox full").waitFor();
  await visit.checkView("once-lock");
  await page.getByRole("button", { name: "Clear…" }).click();
  await once("mail:7", async () => {
    await page.getByRole("button", { name: "Clear key" }).click();
    expect(await page.getByText("so nothing was cleared").getAttribute("data-tone")).toBe("warn");
    await visit.checkView("once-not-forgotten");
    await expect
      .poll(() => page.getByRole("button", { name: "Clear…" }).isDisabled(), WAIT_OPTIONS)
      .toBe(true);
  });
  expect(await once.peek("mail:7")).toMatchObject({ state: "remembered" });
});

test("an idempotent request whose handler threw is shown as interrupted, with the 409 that a retry gets", async ({
  scene,
  visit,
  page,
}) => {
  const handler = idempotent((_request: Request) => Promise.reject(new Error("no card reader")), {
    store: scene.store,
    scope: byAuthorization,
  });
  const headers = { authorization: "ann", "idempotency-key": "order-8" };
  await expect(handler(new Request("https://shop.test/", { method: "POST", headers }))).rejects.toThrow();
  await visit.signIn(await scene.createKey("locks:read"));
  await page.getByRole("link", { name: "Once" }).click();
  await page.getByLabel("Full key").fill(await onceKeyOfRequest("ann", "order-8"));
  await page.getByText("Interrupted", { exact: true }).waitFor();
  await page.getByText("status 409").waitFor();
  await visit.checkView("once-interrupted");
});

test("a `once` key's last error is shown, even if it starts with a blank line or comes from a 503 response", async ({
  scene,
  visit,
  page,
}) => {
  const { store } = scene;
  const failing = () => Promise.reject(new Error("\r\nno such table \r\n"));
  await expect(createOnce({ store })("query:9", failing)).rejects.toThrow();
  const handler = idempotent((_request: Request) => new Response(null, { status: 503 }), {
    store,
    scope: byAuthorization,
    remember: ({ ok }) => ok,
  });
  const headers = { authorization: "ann", "idempotency-key": "order-503" };
  await handler(new Request("https://shop.test/", { method: "POST", headers }));
  await visit.signIn();
  await page.getByRole("link", { name: "Once" }).click();
  const error = () => page.locator(".once-key pre").textContent();
  await page.getByLabel("Full key").fill("query:9");
  await expect.poll(error, WAIT_OPTIONS).toBe("Error:\nno such table");
  await page.getByLabel("Full key").fill(await onceKeyOfRequest("ann", "order-503"));
  await expect.poll(error, WAIT_OPTIONS).toBe("Error: the key was released.");
});

test("a read-only user can look up an idempotent request but not clear it, and the Caller value is never sent", async ({
  scene,
  visit,
  page,
}) => {
  const handler = idempotent((_request: Request) => new Response("Paid."), {
    store: scene.store,
    scope: byAuthorization,
  });
  const headers = { authorization: "Bearer s3cret", "idempotency-key": "order-7" };
  await handler(new Request("https://shop.test/", { method: "POST", headers }));
  const sentRequests: string[] = [];
  page.on("request", (request) =>
    sentRequests.push(JSON.stringify([request.url(), request.headers(), request.postData()])),
  );
  await visit.signIn(await scene.createKey("locks:read"));
  await page.getByRole("link", { name: "Once" }).click();
  await page.getByRole("button", { name: "HTTP request" }).click();
  await page.getByLabel("Idempotency-Key").fill("order-7");
  await page.getByLabel("Caller").fill("Bearer s3cret");
  await page.getByRole("button", { name: "Find" }).click();
  await page.getByText("Stored", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Show stored result" }).click();
  await page.getByText("locks:acquire or locks:admin").waitFor();
  await visit.checkViewAtSizes("once-request");
  expect([...sentRequests, page.url(), await page.content()].join()).not.toContain("s3cret");
  expect(await page.getByRole("button", { name: "Clear…" }).count()).toBe(0);
});

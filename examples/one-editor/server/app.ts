import { isHeldBy } from "holdfast/client";
import { Hono } from "hono";
import { z } from "zod";
import { documents, openUnlessOutdated, saveUnlessOutdated } from "./documents.ts";
import { locks, service, signLockToken } from "./locks.ts";

export const app = new Hono<{ Variables: { user: string } }>();

app.route("/locks", service);

// Stands in for your session. Here a tab simply says who it is, so that you can be two users in one browser.
app.use("/api/*", async (c, next) => {
  const user = c.req.header("x-demo-user");
  if (!user) return c.text("Sign in first.", 401);
  c.set("user", user);
  return next();
});

app.post("/api/lock-token", async (c) => c.text(await signLockToken(c.var.user)));

app.get("/api/documents", (c) => c.json([...documents.values()].map(({ id, title }) => ({ id, title }))));

app.get("/api/documents/:id", (c) => {
  const document = documents.get(c.req.param("id"));
  return document ? c.text(document.text) : c.notFound();
});

const NOT_HOLDER = "You no longer hold the lock of this document.";
const openBody = z.object({ fence: z.int() });
const saveBody = openBody.extend({ text: z.string().max(100_000) });

app.post("/api/documents/:id/open", async (c) => {
  const document = documents.get(c.req.param("id"));
  if (!document) return c.notFound();
  const { data } = openBody.safeParse(await c.req.json().catch(() => undefined));
  if (!data) return c.text("Send JSON with a fence.", 400);

  const { fence } = data;
  const isHolder = await isHeldBy(locks, `document:${document.id}`, { user: c.var.user, fence });
  const text = isHolder ? openUnlessOutdated(document, fence) : undefined;
  return text === undefined ? c.text(NOT_HOLDER, 409) : c.text(text);
});

app.put("/api/documents/:id", async (c) => {
  const document = documents.get(c.req.param("id"));
  if (!document) return c.notFound();
  const { data } = saveBody.safeParse(await c.req.json().catch(() => undefined));
  if (!data) return c.text("Send JSON with a text and a fence.", 400);

  const { text, fence } = data;
  const isHolder = await isHeldBy(locks, `document:${document.id}`, { user: c.var.user, fence });
  const isSaved = isHolder && saveUnlessOutdated(document, text, fence);
  return isSaved ? c.body(null, 204) : c.text(NOT_HOLDER, 409);
});

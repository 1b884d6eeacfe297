import { Receiver } from "@upstash/qstash";
import { createCron } from "holdfast/cron";
import { answerFor, fromQStash } from "holdfast/cron/platforms";

interface Env {
  readonly UPSTASH_REDIS_REST_URL: string;
  readonly UPSTASH_REDIS_REST_TOKEN: string;
  readonly HOLDFAST_NAMESPACE?: string;
  readonly QSTASH_CURRENT_SIGNING_KEY: string;
  readonly QSTASH_NEXT_SIGNING_KEY: string;
  readonly REPORTS_URL: string;
}

/** The endpoint of a QStash schedule, for Workers, Deno, Bun, Next.js, or Hono's `c.req.raw`. */
export async function onMessage(request: Request, env: Env): Promise<Response> {
  const receiver = new Receiver({
    currentSigningKey: env.QSTASH_CURRENT_SIGNING_KEY,
    nextSigningKey: env.QSTASH_NEXT_SIGNING_KEY,
  });
  const signature = request.headers.get("upstash-signature") ?? "";
  const body = await request.text();
  const signed = await receiver.verify({ signature, body, url: request.url }).catch(() => false);
  if (!signed) return new Response("unauthorized", { status: 401 });

  const outcome = await createCron({ env, host: "qstash" }).run(
    {
      ...fromQStash(request, "report"),
      // This function may take 300 s: at most 60 to wait while another message is processed, the rest to run.
      overlap: "queue",
      waitMs: 60_000,
      lockAtMostForMs: 240_000,
      // QStash retries with the same id, so answer with an error status instead of throwing.
      throwOnFailure: false,
    },
    async ({ occurrence, signal }) => {
      // The work. `signal` aborts if the lease is lost or the run takes too long, since another run may then begin.
      const answer = await fetch(env.REPORTS_URL, { method: "POST", body: occurrence, signal });
      if (!answer.ok) throw new Error(`the report was refused: ${answer.status}`);
    },
  );
  if ("error" in outcome) console.error(outcome.error);
  return answerFor(outcome);
}

// One Vercel route that runs `?task=backup` and `?task=cleanup` as separate jobs. Don't pass the `schedule` option,
// because all of the jobs would share it. If `findTask` returns no name, nothing runs and the route returns 400.
import { withVercelCron } from "holdfast/cron/platforms";

function findTask(request: Request) {
  const task = new URL(request.url).searchParams.get("task"); // with (req, res): req.query.task
  return ["backup", "cleanup"].find((known) => known === task);
}

export const GET = withVercelCron(findTask, async (request: Request) => {
  const { ok } = await fetch(`${process.env.API_URL}/${findTask(request)}`, { method: "POST" });
  return Response.json({ ok }, { status: ok ? 200 : 500 });
});

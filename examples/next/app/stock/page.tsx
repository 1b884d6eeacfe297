import { createLocks } from "holdfast";
import { connection } from "next/server";
import { Suspense } from "react";

export default function Page() {
  return (
    <Suspense fallback={<p>Counting…</p>}>
      <Stock />
    </Suspense>
  );
}

async function Stock() {
  // Render for each request. Next.js allows neither a lock nor the clock while it builds a page.
  await connection();
  const counted = await createLocks().request("stock", async (lease) => lease.fence);
  return <p>Counted under fencing token {counted}.</p>;
}

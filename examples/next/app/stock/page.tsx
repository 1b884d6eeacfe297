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
  // Render per request. Next.js doesn't allow acquiring a lock or reading the clock during prerendering.
  await connection();
  const counted = await createLocks().request("stock", async (lease) => lease.fence);
  return <p>Counted under fencing token {counted}.</p>;
}

import { createClient } from "holdfast/client";

/** Stands in for your session. */
export const user = new URLSearchParams(location.search).get("user") ?? "Ann";

export const client = createClient({
  url: "/locks",
  getToken: async () => (await request("POST", "/api/lock-token")).text(),
});

export interface DocumentInfo {
  readonly id: string;
  readonly title: string;
}

export async function listDocuments(): Promise<DocumentInfo[]> {
  return (await request("GET", "/api/documents")).json();
}

/** With a fencing token, it opens the document for editing. The server then refuses the saves of earlier editors. */
export async function loadText(id: string, fence: number | undefined): Promise<string> {
  if (fence === undefined) return (await request("GET", `/api/documents/${id}`)).text();
  return (await request("POST", `/api/documents/${id}/open`, JSON.stringify({ fence }))).text();
}

export async function saveText(id: string, text: string, fence: number): Promise<void> {
  await request("PUT", `/api/documents/${id}`, JSON.stringify({ text, fence }));
}

async function request(method: string, path: string, body: string | null = null): Promise<Response> {
  const response = await fetch(path, { method, headers: { "x-demo-user": user }, body });
  if (!response.ok) throw new Error(await response.text());
  return response;
}

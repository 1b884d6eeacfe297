/** Stops a reply from the browser. Pass the result of `useChat({ id: threadId })`. */
export async function stopReply(chat: { id: string; stop(): Promise<void> }) {
  void chat.stop(); // Awaiting this would also wait for browser-side tools.
  const response = await fetch(`/api/chat/${encodeURIComponent(chat.id)}/stop`, { method: "POST" });
  if (!response.ok) throw new Error(`Failed to stop the reply: ${response.status}`);
}

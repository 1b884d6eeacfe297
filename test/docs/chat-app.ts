import type { LanguageModel, UIMessage } from "ai";
import { MockLanguageModelV4 } from "ai/test";

// An app around the chat example, for both Node and workerd. A test server provides the threads and model
// output.

interface GuideModule {
  answer(thread: object, message: UIMessage, model: LanguageModel): Promise<Response>;
  stop(threadId: string): Promise<Response>;
}

async function fetchOk(url: string, init?: RequestInit): Promise<Response> {
  const response = await fetch(url, init);
  if (!response.ok) throw new Error(`the test's server answered ${response.status}`);
  return response;
}

function mockModel(url: string): LanguageModel {
  return new MockLanguageModelV4({
    async doStream({ abortSignal }) {
      const { body } = await fetchOk(url, { signal: abortSignal ?? null });
      const id = "text";
      const toParts = new TransformStream({
        start: (controller) => controller.enqueue({ type: "text-start", id }),
        transform: (chunk, controller) =>
          controller.enqueue({ type: "text-delta", id, delta: new TextDecoder().decode(chunk) }),
        flush(controller) {
          controller.enqueue({ type: "text-end", id });
          const usage = { inputTokens: {}, outputTokens: {} };
          controller.enqueue({ type: "finish", finishReason: { unified: "stop" }, usage });
        },
      });
      return { stream: (body as ReadableStream).pipeThrough(toParts) };
    },
  });
}

/** A request with `text` sends a message. A request without it stops the run. */
export function chatApp({ answer, stop }: GuideModule, backendUrl: string) {
  return async (request: Request): Promise<Response> => {
    const { id, text } = (await request.json()) as { id: string; text?: string };
    if (text === undefined) return stop(id);
    const thread = {
      id,
      load: async () => (await fetchOk(`${backendUrl}/load/${id}`)).json(),
      save: (messages: UIMessage[]) =>
        fetchOk(`${backendUrl}/save/${id}`, { method: "PUT", body: JSON.stringify(messages) }),
    };
    const message: UIMessage = { id: text, role: "user", parts: [{ type: "text", text }] };
    return answer(thread, message, mockModel(`${backendUrl}/model/${id}`)).catch(
      (error) => new Response(error.code ?? error.message, { status: 500 }),
    );
  };
}

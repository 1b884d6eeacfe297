import type { Database } from "../memory/database/database.ts";
import { digest } from "./digest.ts";
import type { ObjectState, Socket } from "./platform.ts";
import { versionHeaders } from "./protocol.ts";

// Channels are runtime-managed WebSockets, so they don't prevent hibernation. Each socket is tagged with its channel's
// digest because tags are limited to 256 characters.

const OPEN = 1;

export function acceptSubscriber(state: ObjectState, channel: string): Response {
  const { WebSocketPair } = globalThis as unknown as { WebSocketPair: new () => { 0: Socket; 1: Socket } };
  const { 0: clientSocket, 1: serverSocket } = new WebSocketPair();
  state.acceptWebSocket(serverSocket, [digest(channel)]);
  return new Response(null, {
    status: 101,
    headers: versionHeaders(),
    webSocket: clientSocket,
  } as ResponseInit);
}

/** Buffers one command's messages until `flush`, so that no message announces a change that doesn't get saved. */
export function commandChannels(state: ObjectState): Database["channels"] & { flush(): void } {
  const messages: [channel: string, message: string][] = [];
  const findSubscribers = (channel: string) =>
    state.getWebSockets(digest(channel)).filter(({ readyState }) => readyState === OPEN);
  return {
    hasSubscriber: (channel) => findSubscribers(channel).length > 0,
    publish: (channel, message) => void messages.push([channel, message]),
    flush() {
      for (const [channel, message] of messages)
        for (const socket of findSubscribers(channel)) socket.send(message);
    },
  };
}

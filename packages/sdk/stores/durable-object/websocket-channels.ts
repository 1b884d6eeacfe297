import type { Database } from "../memory/database/database.ts";
import type { DurableObjectState, Socket } from "./cloudflare-types.ts";
import { sha1Hex } from "./sha1-hex.ts";
import { versionHeaders } from "./wire-protocol.ts";

// Channels are runtime-managed WebSockets, so they don't prevent hibernation. Each socket is tagged with its channel's
// digest because tags are limited to 256 characters.

const WEBSOCKET_OPEN = 1;

export function acceptSubscriber(objectState: DurableObjectState, channel: string): Response {
  const { WebSocketPair } = globalThis as unknown as { WebSocketPair: new () => { 0: Socket; 1: Socket } };
  const { 0: clientSocket, 1: serverSocket } = new WebSocketPair();
  objectState.acceptWebSocket(serverSocket, [sha1Hex(channel)]);
  return new Response(null, {
    status: 101,
    headers: versionHeaders(),
    webSocket: clientSocket,
  } as ResponseInit);
}

/** Buffers one command's messages until `flush`, so that no message announces a change that doesn't get saved. */
export function createBufferedChannels(
  objectState: DurableObjectState,
): Database["channels"] & { flush(): void } {
  const bufferedMessages: [channel: string, message: string][] = [];
  const findSubscribers = (channel: string) =>
    objectState.getWebSockets(sha1Hex(channel)).filter(({ readyState }) => readyState === WEBSOCKET_OPEN);
  return {
    hasSubscriber: (channel) => findSubscribers(channel).length > 0,
    publish: (channel, message) => void bufferedMessages.push([channel, message]),
    flush() {
      for (const [channel, message] of bufferedMessages)
        for (const socket of findSubscribers(channel)) socket.send(message);
    },
  };
}

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/** `up` is client to server, and `down` is server to client. */
export type Direction = "up" | "down" | "both";

/** A proxy that delays, stalls, or drops connections on demand and is otherwise lossless. */
export interface TcpProxy extends AsyncDisposable {
  readonly port: number;
  /** How many connections it has accepted. */
  readonly connectionCount: number;
  /** Latency in each direction, in milliseconds. */
  delayMs: number;
  /** Buffers all data in this direction, on both existing and new connections. */
  stall(direction: Direction): void;
  /** Resumes forwarding and delivers buffered data. */
  resume(): void;
  /** Drops all connections and their buffered data. New connections still work. */
  cut(): void;
  /** Discards all data on the existing connections without closing them, as a NAT that forgot them does. */
  silence(): void;
  /** Discards all data on connections that are opened from now on. The existing ones still work. */
  silenceNewConnections(): void;
  /** Discards the server's next reply and drops that connection. */
  loseNextReply(): void;
}

interface SocketPair {
  readonly client: Socket;
  readonly upstream: Socket;
}

/** Listens on a free loopback port and forwards bytes to `targetPort`. */
export async function startTcpProxy(targetPort: number): Promise<TcpProxy> {
  const socketPairs = new Set<SocketPair>();
  const silencedSockets = new WeakSet<Socket>();
  const stalledDirections = { up: false, down: false };
  let shouldDropNextReply = false;
  let areNewConnectionsSilent = false;
  let connectionCount = 0;

  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port: targetPort, host: "127.0.0.1", noDelay: true });
    const pair = { client, upstream };
    socketPairs.add(pair);
    connectionCount++;
    if (areNewConnectionsSilent) silencedSockets.add(client).add(upstream);
    const propagateClose = (socket: Socket, peerSocket: Socket) => {
      socket.on("error", () => peerSocket.destroy());
      // Use `end` instead of `destroy` so pending data still arrives.
      socket.on("close", () => {
        peerSocket.end();
        if (peerSocket.destroyed) socketPairs.delete(pair);
      });
    };
    propagateClose(client, upstream);
    propagateClose(upstream, client);
    client.on("data", (chunk) => forward(chunk, upstream));
    upstream.on("data", (chunk) => {
      if (!shouldDropNextReply) return forward(chunk, client);
      shouldDropNextReply = false;
      resetSockets(pair);
    });
    applyStallState(pair);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");

  function forward(chunk: Buffer | string, destination: Socket): void {
    if (silencedSockets.has(destination)) return;
    // Timers with equal delays fire in order, so chunks stay in order.
    if (proxy.delayMs > 0) setTimeout(() => destination.writable && destination.write(chunk), proxy.delayMs);
    else destination.write(chunk);
  }
  /** Pausing a socket buffers its data and eventually applies backpressure to the sender. */
  function applyStallState({ client, upstream }: SocketPair): void {
    client[stalledDirections.up ? "pause" : "resume"]();
    upstream[stalledDirections.down ? "pause" : "resume"]();
  }
  const proxy: TcpProxy = {
    port: (server.address() as AddressInfo).port,
    get connectionCount() {
      return connectionCount;
    },
    delayMs: 0,
    stall(direction) {
      if (direction !== "down") stalledDirections.up = true;
      if (direction !== "up") stalledDirections.down = true;
      socketPairs.forEach(applyStallState);
    },
    resume() {
      stalledDirections.up = false;
      stalledDirections.down = false;
      socketPairs.forEach(applyStallState);
    },
    cut: () => socketPairs.forEach(resetSockets),
    silence() {
      for (const { client, upstream } of socketPairs) silencedSockets.add(client).add(upstream);
    },
    silenceNewConnections() {
      areNewConnectionsSilent = true;
    },
    loseNextReply() {
      shouldDropNextReply = true;
    },
    async [Symbol.asyncDispose]() {
      const serverClosed = once(server, "close");
      server.close();
      socketPairs.forEach(resetSockets);
      await serverClosed;
    },
  };
  return proxy;
}

function resetSockets({ client, upstream }: SocketPair): void {
  client.resetAndDestroy();
  upstream.resetAndDestroy();
}

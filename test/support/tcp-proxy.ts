import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/** `up` is client to server, and `down` is server to client. */
export type Way = "up" | "down" | "both";

/** A proxy that delays, stalls, or drops connections on demand and is otherwise lossless. */
export interface TcpProxy extends AsyncDisposable {
  readonly port: number;
  /** Latency in each direction, in milliseconds. */
  delayMs: number;
  /** Buffers all data in this direction, on both existing and new connections. */
  stall(way: Way): void;
  /** Resumes forwarding and delivers buffered data. */
  resume(): void;
  /** Drops all connections and their buffered data. New connections still work. */
  cut(): void;
  /** Discards the server's next reply and drops that connection. */
  loseNextReply(): void;
}

interface Link {
  readonly client: Socket;
  readonly upstream: Socket;
}

/** Listens on a free loopback port and forwards bytes to `target`. */
export async function startTcpProxy(target: number): Promise<TcpProxy> {
  const links = new Set<Link>();
  const stalled = { up: false, down: false };
  let losing = false;

  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port: target, host: "127.0.0.1", noDelay: true });
    const link = { client, upstream };
    links.add(link);
    const follow = (socket: Socket, other: Socket) => {
      socket.on("error", () => other.destroy());
      // Use `end` instead of `destroy` so pending data still arrives.
      socket.on("close", () => {
        other.end();
        if (other.destroyed) links.delete(link);
      });
    };
    follow(client, upstream);
    follow(upstream, client);
    client.on("data", (chunk) => pass(chunk, upstream));
    upstream.on("data", (chunk) => {
      if (!losing) return pass(chunk, client);
      losing = false;
      reset(link);
    });
    flow(link);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");

  function pass(chunk: Buffer, to: Socket): void {
    // Timers with equal delays fire in order, so chunks stay in order.
    if (proxy.delayMs > 0) setTimeout(() => to.writable && to.write(chunk), proxy.delayMs);
    else to.write(chunk);
  }
  /** Pausing a socket buffers its data and eventually applies backpressure to the sender. */
  function flow({ client, upstream }: Link): void {
    client[stalled.up ? "pause" : "resume"]();
    upstream[stalled.down ? "pause" : "resume"]();
  }
  const proxy: TcpProxy = {
    port: (server.address() as AddressInfo).port,
    delayMs: 0,
    stall(way) {
      if (way !== "down") stalled.up = true;
      if (way !== "up") stalled.down = true;
      links.forEach(flow);
    },
    resume() {
      stalled.up = false;
      stalled.down = false;
      links.forEach(flow);
    },
    cut: () => links.forEach(reset),
    loseNextReply() {
      losing = true;
    },
    async [Symbol.asyncDispose]() {
      const closed = once(server, "close");
      server.close();
      links.forEach(reset);
      await closed;
    },
  };
  return proxy;
}

function reset({ client, upstream }: Link): void {
  client.resetAndDestroy();
  upstream.resetAndDestroy();
}

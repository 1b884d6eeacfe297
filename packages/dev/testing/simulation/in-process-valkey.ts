import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { WASI } from "node:wasi";
import { type Reply, toPlainValue } from "../../gateway/encode-reply.ts";
import { type CommandArgument, encodeCommands, ReplyReader } from "../../gateway/engine/resp-protocol.ts";
import { findValkeyWasm } from "../node/find-valkey-wasm.ts";

const READABLE_FLAG = 1;
const WRITABLE_FLAG = 2;
const FIRST_DESCRIPTOR = 4096;
const MAX_EVENT_LOOP_PASSES = 100;
const RUN_ID_LENGTH = 40;

/** A real Valkey server running in process, with a simulated clock and no sockets. */
export interface Valkey {
  connect(): ValkeyConnection;
  /** Changes the server's `run_id` in INFO, as a restart does. */
  renewRunId(): void;
}

/** A reply as plain values. Errors are returned, not thrown. */
export type ServerReply = string | number | null | Error | Buffer | readonly ServerReply[];

export interface ValkeyConnection {
  /** Any messages the command publishes are then available on other connections. */
  call(...args: readonly CommandArgument[]): ServerReply;
  /** Runs multiple commands without interleaving. Barely slower than a single command. */
  calls(commands: readonly (readonly CommandArgument[])[]): ServerReply[];
  send(args: readonly CommandArgument[]): Reply;
  /** Returns the messages published to this connection since the last call. */
  takePushedMessages(): ServerReply[];
  close(): void;
}

interface Socket {
  readonly input: Buffer[];
  readonly output: Buffer[];
  closed: boolean;
}

let modulePromise: Promise<WebAssembly.Module> | undefined;

/**
 * Starts a server whose clock is `getWallTimeMs`, in milliseconds since the epoch (fractions represent microseconds).
 * It uses no disk or external randomness, so the same calls at the same times return the same replies.
 */
export async function bootValkey(getWallTimeMs: () => number): Promise<Valkey> {
  modulePromise ??= findValkeyWasm()
    .then((folder) => readFile(join(folder, "build/valkey.wasm")))
    .then((bytes) => WebAssembly.compile(bytes));
  const module = await modulePromise;
  const wasi = new WASI({ version: "preview1", args: ["valkey-server"], env: {}, preopens: {} });
  const sockets = new Map<number, Socket>();
  const unacceptedDescriptors: number[] = [];
  let listenerDescriptor = -1;
  let nextDescriptor = FIRST_DESCRIPTOR;
  let exports: Record<string, WebAssembly.ExportValue> = {};
  let memoryView = Buffer.alloc(0);
  /** WebAssembly memory replaces its buffer when it grows. */
  const getWasmMemory = () => {
    const { buffer } = exports.memory as WebAssembly.Memory;
    if (memoryView.buffer !== buffer) memoryView = Buffer.from(buffer);
    return memoryView;
  };

  const getReadyMask = (descriptor: number, requestedEventMask: number): number => {
    if (descriptor === listenerDescriptor)
      return unacceptedDescriptors.length > 0 ? requestedEventMask & READABLE_FLAG : 0;
    const socket = sockets.get(descriptor);
    if (!socket) return 0;
    return (
      (socket.input.length > 0 || socket.closed ? requestedEventMask & READABLE_FLAG : 0) |
      (requestedEventMask & WRITABLE_FLAG)
    );
  };
  const hostImports = {
    socket: () => nextDescriptor++,
    listen: (descriptor: number) => {
      listenerDescriptor = descriptor;
      return 0;
    },
    accept: () => unacceptedDescriptors.shift() ?? -1,
    read(descriptor: number, destPointer: number, length: number) {
      const socket = sockets.get(descriptor);
      if (!socket) return -1;
      const chunk = socket.input.shift();
      if (!chunk) return socket.closed ? 0 : -1;
      const bytesRead = Math.min(length, chunk.length);
      chunk.copy(getWasmMemory(), destPointer, 0, bytesRead);
      if (bytesRead < chunk.length) socket.input.unshift(chunk.subarray(bytesRead));
      return bytesRead;
    },
    write(descriptor: number, sourcePointer: number, length: number) {
      const socket = sockets.get(descriptor);
      if (!socket) return -1;
      socket.output.push(Buffer.from(getWasmMemory().subarray(sourcePointer, sourcePointer + length)));
      return length;
    },
    close: (descriptor: number) => void sockets.delete(descriptor),
    poll(pollListPointer: number, pollListLength: number, readyEventsPointer: number, maxEvents: number) {
      const bytes = getWasmMemory();
      let readyCount = 0;
      for (let i = 0; i < pollListLength && readyCount < maxEvents; i++) {
        const descriptor = bytes.readInt32LE(pollListPointer + i * 8);
        const readyMask = getReadyMask(descriptor, bytes.readInt32LE(pollListPointer + i * 8 + 4));
        if (readyMask === 0) continue;
        bytes.writeInt32LE(descriptor, readyEventsPointer + readyCount * 8);
        bytes.writeInt32LE(readyMask, readyEventsPointer + readyCount * 8 + 4);
        readyCount++;
      }
      return readyCount;
    },
  };
  /** Discards the server's log and reports that all of it was written. */
  const fd_write = (
    _descriptor: number,
    iovecsPointer: number,
    iovecCount: number,
    bytesWrittenPointer: number,
  ) => {
    const bytes = getWasmMemory();
    let length = 0;
    for (let i = 0; i < iovecCount; i++) length += bytes.readUInt32LE(iovecsPointer + i * 8 + 4);
    bytes.writeUInt32LE(length, bytesWrittenPointer);
    return 0;
  };
  const clock_time_get = (_clock: number, _precision: bigint, destPointer: number) => {
    getWasmMemory().writeBigUInt64LE(BigInt(Math.floor(getWallTimeMs() * 1000)) * 1000n, destPointer);
    return 0;
  };

  const instance = await WebAssembly.instantiate(module, {
    wasi_snapshot_preview1: { ...(wasi.wasiImport as object), clock_time_get, fd_write },
    host: hostImports,
    // Lua errors use the platform's exceptions.
    env: { __c_longjmp: new WebAssembly.Tag({ parameters: ["i32"] }) },
  } as unknown as WebAssembly.Imports);
  exports = instance.exports;
  wasi.initialize(instance);
  (exports.rk_boot as (standalone: number) => void)(1);
  const stepEventLoop = exports.rk_step as () => void;

  let restartCount = 0;
  let runIdOffset: number | undefined;
  function readRunId(): string {
    const connection = connect();
    const [, id] = /^run_id:(\w+)/m.exec(String(connection.call("INFO", "server"))) ?? [];
    connection.close();
    if (id === undefined) throw new Error("the server does not report its run id");
    return id;
  }

  return {
    connect,
    renewRunId() {
      const oldRunId = readRunId();
      const newRunId = String(++restartCount).padStart(RUN_ID_LENGTH, "0");
      // Overwrite the run ID in the server's memory. Copies also appear in buffers and on the stack, so try each match
      // until INFO reports the new ID.
      for (let offset = runIdOffset ?? getWasmMemory().indexOf(oldRunId, 0, "latin1"); ;) {
        if (offset < 0) throw new Error("the server's run id was not found in its memory");
        getWasmMemory().write(newRunId, offset, "latin1");
        runIdOffset = offset;
        if (readRunId() === newRunId) return;
        getWasmMemory().write(oldRunId, offset, "latin1");
        offset = getWasmMemory().indexOf(oldRunId, offset + 1, "latin1");
      }
    },
  };

  function connect(): ValkeyConnection {
    const descriptor = nextDescriptor++;
    const socket: Socket = { input: [], output: [], closed: false };
    sockets.set(descriptor, socket);
    unacceptedDescriptors.push(descriptor);
    stepEventLoop();
    const replies: Reply[] = [];
    const reader = new ReplyReader((reply) => void replies.push(reply));
    const drainReplies = (): Reply[] => {
      for (const chunk of socket.output.splice(0)) reader.read(chunk);
      return replies.splice(0);
    };
    const send = (commands: readonly (readonly CommandArgument[])[]): Reply[] => {
      if (commands.length === 0) return [];
      // Sent as one chunk, since the server reads one chunk per pass.
      socket.input.push(encodeCommands(commands));
      // The server's first pass runs the commands. Its second pass writes the replies and published messages.
      stepEventLoop();
      const receivedReplies: Reply[] = [];
      for (let pass = 0; pass < MAX_EVENT_LOOP_PASSES; pass++) {
        stepEventLoop();
        receivedReplies.push(...drainReplies());
        if (receivedReplies.length === commands.length) return receivedReplies;
      }
      throw new Error(`no reply to ${commands[receivedReplies.length]?.[0]}`);
    };
    const toPlainValues = (receivedReplies: readonly Reply[]) =>
      receivedReplies.map(toPlainValue) as ServerReply[];
    return {
      call: (...args) => toPlainValues(send([args]))[0] as ServerReply,
      calls: (commands) => toPlainValues(send(commands)),
      send: (args) => send([args])[0] as Reply,
      takePushedMessages: () => toPlainValues(drainReplies()),
      close() {
        socket.closed = true;
        stepEventLoop();
      },
    };
  }
}

// The Cloudflare APIs this store uses, declared here so users don't need a particular version of Cloudflare's types.

/** The {@link HoldfastObject} binding in a Worker's `env`. Accepts any `DurableObjectNamespace`. */
export interface HoldfastBinding {
  /** Returns the object ID for a namespace. */
  idFromName(name: string): unknown;
  /** Returns a stub for the object with this ID. */
  get(id: never): unknown;
}

export interface DurableObjectStub {
  fetch(url: string, init: RequestInit): Promise<Response & { readonly webSocket?: Socket | null }>;
}

export interface Socket {
  readonly readyState: number;
  accept(): void;
  send(message: string): void;
  close(code?: number): void;
  addEventListener(type: string, listener: (event: { readonly data?: unknown }) => void): void;
}

export interface Storage {
  readonly sql: { exec<Row>(query: string, ...values: (string | number | null)[]): { toArray(): Row[] } };
  transactionSync<T>(fn: () => T): T;
  sync(): Promise<void>;
  getAlarm(): Promise<number | null>;
  setAlarm(time: number): Promise<void>;
}

export interface DurableObjectState {
  readonly storage: Storage;
  acceptWebSocket(socket: Socket, tags: string[]): void;
  getWebSockets(tag: string): Socket[];
}

/** Resolves once the lock is acquired, and holds it until `release` is called. */
export function hold(manager: LockManager, name: string, options?: LockOptions) {
  return requestLock(manager, name, options).granted;
}

/** Requests a lock without waiting. `done` is the request's promise, and `until` is the callback's. */
export function requestLock(manager: LockManager, name: string, options: LockOptions = {}) {
  const until = Promise.withResolvers<unknown>();
  const grant = Promise.withResolvers<Lock>();
  let called = false;
  const done: Promise<unknown> = manager.request(name, options, (lock) => {
    called = true;
    if (lock) grant.resolve(lock);
    else grant.reject(new Error("not available"));
    return lock ? until.promise : undefined;
  });
  done.catch((error) => grant.reject(error));
  const granted = grant.promise.then((lock) => ({
    lock,
    done,
    until: until.promise,
    /** Ends the callback. */
    release: (value?: unknown) => until.resolve(value),
  }));
  granted.catch(() => {});
  return { granted, done, called: () => called };
}

/** Returns the modes of the held and the pending locks with this name. */
export async function queryModes(
  manager: LockManager,
  name: string,
): Promise<{ held: string[]; pending: string[] }> {
  const { held = [], pending = [] } = await manager.query();
  const modes = (infos: LockInfo[]) =>
    infos.filter((info) => info.name === name).map(({ mode }) => String(mode));
  return { held: modes(held), pending: modes(pending) };
}

/** Checks whether the lock can be acquired immediately, then releases it. */
export function isFree(manager: LockManager, name: string, mode: LockMode = "exclusive"): Promise<boolean> {
  return manager.request(name, { mode, ifAvailable: true }, (lock) => lock !== null);
}

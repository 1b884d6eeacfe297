import { fstatSync, readdirSync, readlinkSync } from "node:fs";

/**
 * Returns the descriptors from 3 up that were open at startup, such as `9>log` or the job server of make(1). Node would
 * close them for child processes. Call this before opening anything else. Descriptors that Node has opened itself are
 * recognized by their type.
 */
export function inheritedDescriptors(): readonly number[] {
  try {
    return process.platform === "linux" ? onLinux() : elsewhere();
  } catch {
    return [];
  }
}

/** Returns the open descriptors from 3 up, each with what `describe` finds out about it. */
function listOpen<T>(
  folder: string,
  describe: (descriptor: number) => T,
): { descriptor: number; target: T }[] {
  return readdirSync(folder)
    .map(Number)
    .filter((descriptor) => descriptor > 2)
    .sort((one, other) => one - other)
    .flatMap((descriptor) => {
      try {
        return [{ descriptor, target: describe(descriptor) }];
      } catch {
        // This descriptor was opened to read the folder.
        return [];
      }
    });
}

function onLinux(): number[] {
  const found = listOpen("/proc/self/fd", (descriptor) => readlinkSync(`/proc/self/fd/${descriptor}`));
  // Node first opens an event queue, which gets the lowest free number.
  const first = found.find(({ target }) => target.startsWith("anon_inode:"))?.descriptor ?? 0;
  return found
    .filter(({ descriptor, target }) => {
      if (descriptor < first) return true;
      if (target.startsWith("anon_inode:")) return false;
      // Node has both ends of its own pipes. It also opens /dev/null, and passing on a second one does no harm.
      return !target.startsWith("pipe:") || found.filter((other) => other.target === target).length === 1;
    })
    .map(({ descriptor }) => descriptor);
}

/**
 * On other systems, pipes and queues look the same, so only files are passed on. With `bigint`, since Node 20 keeps the
 * result of a normal `fstat`: after one of a pipe, `import` no longer follows symbolic links.
 */
function elsewhere(): number[] {
  const isFile = (descriptor: number) => fstatSync(descriptor, { bigint: true }).isFile();
  return listOpen("/dev/fd", isFile).flatMap(({ descriptor, target: isRegular }) =>
    isRegular ? [descriptor] : [],
  );
}

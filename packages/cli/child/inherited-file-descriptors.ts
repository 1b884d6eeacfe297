import { fstatSync, readdirSync, readlinkSync } from "node:fs";

/**
 * Returns the inherited file descriptors numbered 3 and up, such as one from `9>log` or the make(1) jobserver. By
 * default, Node wouldn't pass them on to a child process.
 *
 * Call this before opening anything else, because it tells Node's own descriptors from inherited ones by their type.
 */
export function inheritedDescriptors(): readonly number[] {
  try {
    return process.platform === "linux" ? findLinuxDescriptors() : findRegularFileDescriptors();
  } catch {
    return [];
  }
}

function listOpenDescriptors<T>(
  folder: string,
  inspectDescriptor: (descriptor: number) => T,
): { descriptor: number; target: T }[] {
  return readdirSync(folder)
    .map(Number)
    .filter((descriptor) => descriptor > 2)
    .sort((a, b) => a - b)
    .flatMap((descriptor) => {
      try {
        return [{ descriptor, target: inspectDescriptor(descriptor) }];
      } catch {
        // `listOpenDescriptors` used this descriptor to read the directory, and it's already closed.
        return [];
      }
    });
}

function findLinuxDescriptors(): number[] {
  const openDescriptors = listOpenDescriptors("/proc/self/fd", (descriptor) =>
    readlinkSync(`/proc/self/fd/${descriptor}`),
  );
  // The first descriptor that Node opens is an event queue. It gets the lowest free number, so every descriptor below
  // it was inherited.
  const firstNodeDescriptor =
    openDescriptors.find(({ target }) => target.startsWith("anon_inode:"))?.descriptor ?? 0;
  return openDescriptors
    .filter(({ descriptor, target }) => {
      if (descriptor < firstNodeDescriptor) return true;
      if (target.startsWith("anon_inode:")) return false;
      // Skip pipes that appear twice: Node holds both ends of its own pipes. Node's /dev/null descriptor passes this
      // filter, which is harmless.
      return (
        !target.startsWith("pipe:") || openDescriptors.filter((other) => other.target === target).length === 1
      );
    })
    .map(({ descriptor }) => descriptor);
}

/** Outside Linux, pipes and event queues look the same, so only files are passed on. */
function findRegularFileDescriptors(): number[] {
  const isFile = (descriptor: number) => fstatSync(descriptor).isFile();
  return listOpenDescriptors("/dev/fd", isFile).flatMap(({ descriptor, target: isRegularFile }) =>
    isRegularFile ? [descriptor] : [],
  );
}

import type { RunSource } from "../../job/run-source.ts";

/** Returns an environment variable, or "" if it isn't set. */
export type ReadVariable = (name: string) => string;

/** `production`, `preview`, `development`, or a custom environment's name. Empty outside Vercel. */
export function readEnvironment(readEnv: ReadVariable): string {
  return readEnv("VERCEL_TARGET_ENV") || readEnv("VERCEL_ENV");
}

/** Returns `undefined` outside Vercel, or if the project doesn't expose Vercel's system variables. */
export function describeSource(readEnv: ReadVariable): RunSource | undefined {
  const [project, environment] = [readEnv("VERCEL_PROJECT_ID"), readEnvironment(readEnv)];
  if (!project && !environment) return undefined;
  return {
    platform: "vercel",
    fields: { project, environment },
    findConflict({ fields, differs, isNamespaceExplicit }) {
      if (differs("environment"))
        return (
          `It ran in the Vercel environment ${fields.environment}. Give each environment other than production ` +
          "its own HOLDFAST_NAMESPACE."
        );
      if (differs("project") && !isNamespaceExplicit)
        return (
          `It ran in the Vercel project ${fields.project}. Give the project that isn't production its own ` +
          "HOLDFAST_NAMESPACE. If they share the job on purpose, set that variable to holdfast in both."
        );
      return undefined;
    },
  };
}

import { newerEngineWarning } from './link.ts';

/** What has to be said beside a run that was opened: what was adjusted, and whether a newer engine made it. */
export function collectLoadWarnings(
  adjusted: readonly string[],
  madeWith: number,
): readonly string[] {
  const notice = newerEngineWarning(madeWith);
  return notice === null ? adjusted : [...adjusted, notice];
}

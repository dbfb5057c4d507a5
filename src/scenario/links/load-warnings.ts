import { newerEngineWarning } from './link.ts';

/**
 * Returns the warnings to show for a loaded run: the adjusted values, plus a notice if a newer
 * engine version created the run.
 */
export function collectLoadWarnings(
  adjusted: readonly string[],
  madeWith: number,
): readonly string[] {
  const notice = newerEngineWarning(madeWith);
  return notice === null ? adjusted : [...adjusted, notice];
}

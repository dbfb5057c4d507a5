import type { StageResult } from './stage.ts';

const MAX_DETAILS = 10;
const MAX_SLOWEST_FILES = 10;
const STATUS_WIDTH = 'unavailable'.length;

/** A stage that did not run needs no check, because the stage that it needed has a result too. */
export const hasPassed = (results: readonly StageResult[]): boolean =>
  results.every(({ status }) => status !== 'failed');

export function formatResult({ name, status, seconds }: StageResult): string {
  const label = status === 'passed' ? status : status.toUpperCase();
  const time = status === 'not run' ? '' : `${Math.round(seconds)} s`;
  return `${label.padEnd(STATUS_WIDTH)} ${time.padStart(6)}  ${name}`;
}

function formatDetails({ status, details, rerun }: StageResult): string[] {
  if (status === 'passed') return [];
  const lines = details.slice(0, MAX_DETAILS);
  if (details.length > MAX_DETAILS) lines.push(`… and ${details.length - MAX_DETAILS} more`);
  return [...lines, `Rerun: ${rerun}`].map((line) => `    ${line}`);
}

function formatSlowestFiles({ name, fileTimes = [] }: StageResult): string[] {
  if (fileTimes.length === 0) return [];
  const lines = fileTimes
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, MAX_SLOWEST_FILES)
    .map(({ path, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${path}`);
  return [`Slowest files of “${name}”`, ...lines, ''];
}

/**
 * The slowest files come first, so that the failures stay on screen. Stages overlap, so
 * `totalSeconds` is less than the sum of their times.
 */
export function formatSummary(results: readonly StageResult[], totalSeconds: number): string {
  const passedCount = results.filter(({ status }) => status === 'passed').length;
  return [
    ...results.flatMap(formatSlowestFiles),
    'Summary',
    ...results.flatMap((result) => [formatResult(result), ...formatDetails(result)]),
    `${passedCount} of ${results.length} stages passed in ${Math.round(totalSeconds)} s.`,
  ].join('\n');
}

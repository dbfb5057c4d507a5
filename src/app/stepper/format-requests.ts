import { LETTERS, type RequestRef } from './step-selection.ts';

/** Previous step can return through this many requests. The limit keeps links short. */
const MAX_REQUESTS = 12;

/** Formats the requests followed so far, the current one last, as in `w63b104`. */
export function formatRequests(requests: readonly RequestRef[]): string | null {
  const first = requests.slice(0, 1 - MAX_REQUESTS).findLast(({ kind }) => kind === 'write');
  const kept = [...(first ? [first] : []), ...requests.slice(1 - MAX_REQUESTS)];
  return kept.map(({ kind, count }) => `${LETTERS[kind]}${count}`).join('') || null;
}

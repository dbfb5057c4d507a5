import type { Opened } from '../../analysis/cluster/options.ts';
import { CLOSED } from './opened-text.ts';

/** The inverse of `formatOpened`. Returns undefined for anything else. */
export function parseOpened(text: unknown): Opened | null | undefined {
  if (text === CLOSED) return null;
  if (typeof text !== 'string') return undefined;
  const [, id, page, step, last] =
    /^([A-Z]\d*)(?::(\d{0,9})(?::([1-8])(?::([1-8]))?)?)?$/.exec(text) ?? [];
  if (!id) return undefined;
  return {
    id,
    ...(page && { page: Number(page) }),
    ...(step && { step: Number(step) }),
    ...(last && { lastStep: Number(last) }),
  };
}

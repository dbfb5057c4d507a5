/** The text form of an opened machine, as a link's `open` key holds it. */
import type { Opened } from '../../analysis/cluster-model/options.ts';

const CLOSED = 'none';

/** Returns `B1`, `B1:7` with a page, `B1:7:5` or `B1::3:4` with steps, or `none` for null. */
export const formatOpened = (opened: Opened | null): string =>
  opened
    ? [opened.id, opened.page, opened.step, opened.lastStep].join(':').replace(/:+$/, '')
    : CLOSED;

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

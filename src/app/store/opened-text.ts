/** The text form of an opened machine, as a link's `open` key holds it. */
import type { Opened } from '../../analysis/cluster/options.ts';

export const CLOSED = 'none';

/** Returns `B1`, `B1:7` with a page, `B1:7:5` or `B1::3:4` with steps, or `none` for null. */
export const formatOpened = (opened: Opened | null): string =>
  opened
    ? [opened.id, opened.page, opened.step, opened.lastStep].join(':').replace(/:+$/, '')
    : CLOSED;

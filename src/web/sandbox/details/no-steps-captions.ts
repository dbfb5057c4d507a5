import type { Caption } from '../captions/caption-parts.ts';

/** Replies to a click that has found nothing to step through, by what is missing. */
export const NO_STEPS_CAPTIONS = {
  write: {
    id: 'notice.no-write',
    headline: 'There is no write to step through.',
    detail: 'No client can send one at this point in the run. Choose Play to continue.',
    claim: {},
  },
  replica: {
    id: 'notice.no-replica',
    headline: 'There is no read replica to query.',
    detail: 'These steps follow a page from a storage node to a running replica.',
    claim: { liveInstances: { max: 1 } },
  },
  read: {
    id: 'notice.no-read',
    headline: 'There is no read to step through.',
    detail: 'No client can send one at this point in the run.',
    claim: {},
  },
} satisfies Record<string, Caption>;

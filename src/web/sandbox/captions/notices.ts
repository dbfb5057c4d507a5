/** Replies to a click that could not do what it asked. */

import type { Caption } from './caption-parts.ts';

export const NO_WRITE_CAPTION: Caption = {
  id: 'notice.no-write',
  headline: 'There is no write to step through.',
  detail: 'No client can send one at this point in the run. Choose Play to continue.',
  claim: {},
};

export const NO_REPLICA_CAPTION: Caption = {
  id: 'notice.no-replica',
  headline: 'There is no read replica to query.',
  detail: 'These steps follow a page from a storage node to a running replica.',
  claim: { liveInstances: { max: 1 } },
};

export const NOT_LOADED_CAPTION: Caption = {
  id: 'notice.not-loaded',
  headline: 'This part of Redoscope could not be loaded.',
  detail: 'Check your connection, then reload the page.',
  claim: {},
};

export const NO_READ_CAPTION: Caption = {
  id: 'notice.no-read',
  headline: 'There is no read to step through.',
  detail: 'No client can send one at this point in the run.',
  claim: {},
};

export const refusalCaption = (reason: string): Caption => ({
  id: 'notice.refused',
  headline: reason,
  detail: 'Nothing has changed.',
  claim: {},
});

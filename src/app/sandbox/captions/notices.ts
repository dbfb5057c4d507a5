/** Replies to a click that could not do what it asked. */

import type { Caption } from './caption-parts.ts';

export const NOT_LOADED_CAPTION: Caption = {
  id: 'notice.not-loaded',
  headline: 'This part of Redoscope could not be loaded.',
  detail: 'Check your connection, then reload the page.',
  claim: {},
};

export const refusalCaption = (reason: string): Caption => ({
  id: 'notice.refused',
  headline: reason,
  detail: 'Nothing has changed.',
  claim: {},
});

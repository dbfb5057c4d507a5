/**
 * The second half of the question. The replica restarts and repeats its query, and the storage node
 * answers from its page cache.
 */

import { PAGE_READ_STAGES } from '../../../analysis/requests/read/page-read-lifecycle.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { spellCount } from '../../../text/format.ts';
import { crashActs, restartActs } from '../../fault-acts.ts';
import { untilNote } from '../../kit/pause-conditions.ts';
import type {
  CaptionText,
  PauseCondition,
  QuestionAction,
  QuestionCaption,
} from '../../kit/question.ts';
import { untilResult } from '../../story/word-requests.ts';
import type { UserRead } from './page-state.ts';

export const untilRestarted = (id: string): PauseCondition => ({
  ...untilNote('instance', seconds(1), ({ instance, state }) => instance === id && state === 'up'),
  rateUs: 40_000,
});

export const rebootActs = (id: string): readonly Act[] => [
  ...crashActs([id]),
  ...restartActs([id]),
];

/** True if the replica received the page, and has since restarted or evicted it. */
export const hasLostPage = ({ cache }: InstanceView, { page, stages }: UserRead): boolean =>
  stages.length === PAGE_READ_STAGES.length && !cache.some((each) => each.page === page);

export const emptyCacheAction = ({ id }: InstanceView): QuestionAction => ({
  label: `Kill and restart ${id}`,
  acts: rebootActs(id),
  until: untilRestarted(id),
});

export const repeatQueryAction = (query: Act): QuestionAction => ({
  label: 'Read the row again',
  acts: [query],
  until: untilResult(1_000),
});

export function repeatQueryCaption(query: Act, read: UserRead, host: string): QuestionCaption {
  const { instance } = read;
  return {
    id: 'page.cache-lost',
    step: 'Restart',
    claim: { up: [instance, host] },
    headline: `${instance} no longer has this page, but ${host} does.`,
    detail: `${host} keeps the pages that it has recently served in memory, in its page cache.`,
    subject: {
      parts: [`machine:${host}`, `machine:${instance}`],
      label: 'still has the page in memory',
      phrase: `${host} does`,
    },
    action: repeatQueryAction(query),
  };
}

export const cacheHitCaption = ({ recordCount }: UserRead, host: string): CaptionText => ({
  id: 'page.cache-hit',
  step: 'Read again',
  claim: { served: { node: host, fromCache: true }, ...(!recordCount && { showsCacheHit: true }) },
  headline: `${host} served this page from its page cache.`,
  detail: `It read nothing from disk, and applied ${recordCount ? `only ${spellCount(recordCount, 'newer redo record')}` : 'no redo records'}. A page that is not in this cache is reconstructed from disk.`,
  subject: {
    parts: ['inside:cache', 'inside:built page'],
    label: 'served from memory',
    phrase: 'its page cache',
  },
});

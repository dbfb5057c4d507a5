import { MAX_INTERVENTIONS } from '../../../scenario/run.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { interventionLimitMessage } from '../../run/run-history.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import type { Caption } from '../captions/caption-parts.ts';
import { noRowCaption } from '../volume-words/volume-captions.ts';

const NO_STEPS_CAPTIONS = {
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

/** A word takes two actions, because it also reserves its row. */
const ACTIONS_NEEDED = { write: 2, read: 1, replica: 0 };

/** Replies to a click that has found nothing to step through. A picked `group` may be the reason. */
export function noStepsCaption(
  player: RunPlayer,
  missing: keyof typeof NO_STEPS_CAPTIONS,
  group: GroupId | null,
): Caption {
  if (player.run().interventions.length + ACTIONS_NEEDED[missing] <= MAX_INTERVENTIONS)
    return noRowCaption(player, group, missing === 'write') ?? NO_STEPS_CAPTIONS[missing];
  return {
    id: 'notice.run-full',
    headline: `${missing === 'write' ? 'Your word' : 'The query'} was not sent.`,
    detail: interventionLimitMessage(),
    claim: {},
  };
}

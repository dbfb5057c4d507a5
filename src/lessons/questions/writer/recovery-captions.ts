/** The rules of recovery, one caption each. */

import type { Run } from '../../../scenario/run.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { capitalize, formatList, plural, spellCount } from '../../../text/format.ts';
import { nodeDisplayName } from '../describe-nodes.ts';
import { untilNote } from '../pause-conditions.ts';
import type { CaptionText, PauseCondition, QuestionCaption } from '../question.ts';
import type { RecoveryProgress } from './recovery-progress.ts';
import { unblockGossip } from './uneven-logs.ts';

/** Recovery waits 50 ms for silent segments. */
const RATE_US = millis(30);
const WRITE_QUORUM = 4;

export const UNTIL_READ_QUORUM: PauseCondition = {
  matches: ({ notes }) =>
    notes.some((note) => note.type === 'recovery-answered' && note.hasReadQuorum),
  timeoutUs: seconds(30),
  // Detecting the crash takes seconds, which are not skipped as idle while a segment is behind.
  rateUs: seconds(3),
};

function pollingCaption(name: string, progress: RecoveryProgress): QuestionCaption {
  const { readQuorum, hasReadQuorum } = progress;
  const replies = progress.replies.length;
  const count = `${capitalize(spellCount(replies, 'segment has', 'segments have'))} replied with ${plural(replies, 'its SCL', 'their SCLs')}.`;
  return {
    headline: `${name} asks the storage nodes where the log ends.`,
    detail: hasReadQuorum
      ? `${count} Any ${readQuorum} are a read quorum: every commit is on at least one of them.`
      : `${count} A read quorum needs ${readQuorum}.`,
    action: {
      label: 'Next step',
      until: hasReadQuorum
        ? { ...untilNote('recovery-points', seconds(1)), rateUs: RATE_US }
        : UNTIL_READ_QUORUM,
    },
  };
}

/** Explains why recovery cannot use a running writer's rule, with this run's SCLs if they show it. */
function whyHighest({ replies, silent }: RecoveryProgress, vcl: Lsn): string {
  const fourth = replies[WRITE_QUORUM - 1];
  const mayBeDurable =
    replies.filter(({ scl }) => scl === vcl).length + silent.length >= WRITE_QUORUM;
  return fourth && fourth.scl < vcl && mayBeDurable
    ? `The fourth highest, ${fourth.scl}, could lose a commit: the silent ${formatList(silent.map(({ host }) => host))} may have ${vcl} too.`
    : 'Recovery must work with only three replies, and a commit may be on just one of them.';
}

function highestSclText(progress: RecoveryProgress, vcl: Lsn): CaptionText {
  const { replies, skippedTo } = progress;
  const reason =
    skippedTo === null
      ? whyHighest(progress, vcl)
      : `An earlier recovery skipped ahead to ${skippedTo}.`;
  return {
    headline: 'Recovery starts from the highest SCL among the replies.',
    detail: `Between them, ${replies.length} replies cover the log to ${vcl}, the new VCL. ${reason}`,
  };
}

export function recoveryCaption(
  { id }: InstanceView,
  progress: RecoveryProgress,
  run: Run,
): QuestionCaption {
  if (!progress.points) return pollingCaption(capitalize(nodeDisplayName(id)), progress);
  const { vcl, vdl } = progress.points;
  const hasAnnulled = (progress.lastLsn ?? vdl) > vdl;
  return {
    leadIn: [
      highestSclText(progress, vcl),
      {
        headline: 'It cuts the log back to the end of a mini-transaction.',
        detail: `A diamond marks each end. The last one at or below the VCL is LSN ${vdl}, the new VDL. ${hasAnnulled ? 'Later records are annulled.' : 'Any later record would be annulled.'}`,
      },
    ],
    headline: 'A transaction survives if its commit record is kept.',
    detail: `A commit record always ends a mini-transaction. Up to ${vdl}, the new VDL, it is kept, acknowledged or not. Other transactions are rolled back.`,
    action: {
      label: 'Finish recovery',
      acts: unblockGossip(run),
      until: { ...untilNote('volume-opened', seconds(1)), rateUs: RATE_US },
    },
  };
}

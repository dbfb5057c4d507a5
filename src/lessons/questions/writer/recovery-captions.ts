/** The rules of recovery, one caption each. */

import type { SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import { rankReplies } from '../../../graphics/scene/six-logs/replies.ts';
import type { Run } from '../../../scenario/run.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { capitalize, formatList, plural, spellCount } from '../../../text/format.ts';
import { nodeDisplayName } from '../describe-nodes.ts';
import { untilNote } from '../pause-conditions.ts';
import type { CaptionText, PauseCondition, QuestionCaption } from '../question.ts';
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

function pollingCaption(name: string, { recovery }: SixLogs): QuestionCaption {
  const { replies, readQuorum, hasReadQuorum } = recovery;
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
function whyHighest(logs: SixLogs): string {
  const replies = rankReplies(logs);
  const fourth = replies[WRITE_QUORUM - 1];
  const { vcl } = logs.recovery;
  const silent = logs.zones
    .flatMap(({ nodes }) => nodes)
    .flatMap(({ id, segment }) => (segment && !segment.hasReplied ? id : []));
  const mayBeDurable =
    replies.filter(({ scl }) => scl === vcl).length + silent.length >= WRITE_QUORUM;
  return fourth && vcl !== null && fourth.scl < vcl && mayBeDurable
    ? `The fourth highest, ${fourth.scl}, could lose a commit: the silent ${formatList(silent)} may have ${vcl} too.`
    : 'Recovery must work with only three replies, and a commit may be on just one of them.';
}

function highestSclText(logs: SixLogs): CaptionText {
  const { recovery, columns, vdlBeforeCrash } = logs;
  const hasJumped = columns.some(({ lsn, followsJump }) => followsJump && lsn === vdlBeforeCrash);
  const reason = hasJumped
    ? `An earlier recovery skipped ahead to ${vdlBeforeCrash}.`
    : whyHighest(logs);
  return {
    headline: 'Recovery starts from the highest SCL among the replies.',
    detail: `Together, ${recovery.replies} replies reach LSN ${recovery.vcl}, the new VCL. ${reason}`,
  };
}

export function recoveryCaption({ id }: InstanceView, logs: SixLogs, run: Run): QuestionCaption {
  const { vdl } = logs.recovery;
  if (vdl === null) return pollingCaption(capitalize(nodeDisplayName(id)), logs);
  const hasAnnulled = logs.columns.some(({ lsn, isAnnulled }) => isAnnulled && lsn > vdl);
  return {
    leadIn: [
      highestSclText(logs),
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

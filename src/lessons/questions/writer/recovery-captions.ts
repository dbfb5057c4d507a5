/** The rules of recovery, one caption each. */

import { describeMergedReplies } from '../../../analysis/wording/recovery-lsns.ts';
import { instanceDisplayName } from '../../../analysis/wording/remedy.ts';
import type { Run } from '../../../scenario/run.ts';
import type { InstanceView, SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { capitalize, formatList, spellCount, spellNumber } from '../../../text/format.ts';
import { describeRecoveryQuorums } from '../../captions/library/failover.ts';
import { isReadQuorumEvent, UNTIL_NEW_WRITER, untilNote } from '../../kit/pause-conditions.ts';
import type { CaptionText, PauseCondition, QuestionCaption } from '../../kit/question.ts';
import type { RecoveryProgress } from './recovery-progress.ts';
import { unblockGossip } from './uneven-logs.ts';

/** Recovery waits 50 ms for silent segments. */
const RATE_US = millis(30);

export const UNTIL_READ_QUORUM: PauseCondition = {
  ...UNTIL_NEW_WRITER,
  matches: isReadQuorumEvent,
};

export const UNTIL_VOLUME_OPENS: PauseCondition = {
  ...untilNote('volume-opened', seconds(1)),
  rateUs: RATE_US,
};

const logsOf = (segments: readonly SegmentView[]) =>
  segments.map(({ host }) => `log:${host}` as const);

function pollingCaption(id: string, progress: RecoveryProgress): QuestionCaption {
  const { readQuorum, hasReadQuorum } = progress;
  const replies = progress.replies.length;
  const count = `${capitalize(spellCount(replies, 'segment has', 'segments have'))} replied with a log sequence number (LSN): the segment complete LSN (SCL), marked by a triangle.`;
  return {
    id: 'writer.polling',
    step: 'Recovery',
    claim: { recovering: id, showsCount: replies },
    headline: `${capitalize(instanceDisplayName(id))} starts recovery, and asks where the log ends.`,
    detail: `${count} Recovery needs ${spellNumber(readQuorum)} replies, a read quorum.`,
    more: [describeRecoveryQuorums(progress)],
    subject: {
      parts: ['count', ...logsOf(progress.replies)],
      label: 'recovery’s count of replies',
      phrase: 'where the log ends',
    },
    action: {
      label: 'Next step',
      until: hasReadQuorum
        ? { ...untilNote('recovery-points', seconds(1)), rateUs: RATE_US }
        : UNTIL_READ_QUORUM,
    },
  };
}

/** Explains why recovery cannot use a running writer's rule, with this run's SCLs if they show it. */
function whyHighest(progress: RecoveryProgress, vcl: Lsn): string {
  const { replies, silent, writeQuorum } = progress;
  const fourth = replies[writeQuorum - 1];
  const mayBeDurable =
    replies.filter(({ scl }) => scl === vcl).length + silent.length >= writeQuorum;
  const isCut = progress.hostsWith(({ last }) => last > vcl).length > 0;
  const plainReason = isCut
    ? 'The crossed-out records come later, and were never confirmed.'
    : 'A confirmed write may be in only one reply.';
  return fourth && fourth.scl < vcl && mayBeDurable
    ? `The fourth highest, ${fourth.scl}, could lose a commit: the silent ${formatList(silent.map(({ host }) => host))} may have ${vcl} too.`
    : plainReason;
}

function highestSclText(progress: RecoveryProgress, vcl: Lsn): CaptionText {
  const { replies, skippedTo, merged } = progress;
  const reason =
    skippedTo === null
      ? whyHighest(progress, vcl)
      : `An earlier recovery skipped ahead to ${skippedTo}.`;
  return {
    id: 'writer.highest-scl',
    step: 'Recovery',
    claim: {
      recoveredVcl: vcl,
      showsText: [`VCL: ${vcl}`],
      ...(!merged && { showsCount: replies.length }),
    },
    headline: 'Recovery starts from the highest SCL among the replies.',
    subject: {
      parts: ['marker:vcl', ...logsOf(replies.slice(0, 1)), 'marker:fourth'],
      label: 'the highest reply counts',
      phrase: 'the highest SCL',
    },
    detail: merged
      ? `${describeMergedReplies(merged)} The new VCL (volume complete LSN) is ${vcl}.`
      : `Together, ${replies.length} replies reach ${vcl}, the new VCL (volume complete LSN). ${reason}`,
  };
}

/** Speaks of a cut only if some disk holds a record above the new VDL. */
function cutText({ hostsWith }: RecoveryProgress, vdl: Lsn): CaptionText {
  const cutsLog = hostsWith(({ last }) => last > vdl).length > 0;
  const [headline, later] = cutsLog
    ? [`Recovery cuts the log after LSN ${vdl}.`, 'Later records are annulled (discarded).']
    : [`Recovery keeps the log up to LSN ${vdl}.`, 'No disk has a later record to cut.'];
  return {
    id: cutsLog ? 'writer.cut' : 'writer.kept',
    step: 'Recovery',
    claim: {
      recoveredVdl: vdl,
      cutsLog,
      showsRecoveredVdl: true,
      ...(cutsLog && { showsAnnulled: true }),
    },
    headline,
    subject: {
      parts: ['records', 'logs', 'marker:vdl', 'marker:commit'],
      label: cutsLog ? 'later records are cut off' : 'the whole log is kept',
      phrase: `LSN ${vdl}`,
    },
    detail: `That is the new volume durable LSN (VDL). ${later} A write counts only if its commit record is kept.`,
    more: [
      'The VDL is the end of the last whole mini-transaction at or below the VCL. A mini-transaction is a group of records that must be applied together.',
    ],
  };
}

export function recoveryCaption(
  { id }: InstanceView,
  progress: RecoveryProgress,
  run: Run,
): QuestionCaption {
  if (!progress.points) return pollingCaption(id, progress);
  const { vcl, vdl } = progress.points;
  return {
    leadIn: [highestSclText(progress, vcl)],
    ...cutText(progress, vdl),
    action: { label: 'Finish recovery', acts: unblockGossip(run), until: UNTIL_VOLUME_OPENS },
  };
}

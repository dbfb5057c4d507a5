/** The rules of recovery, one caption each. */
import type { SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { capitalize } from '../../../text/format.ts';
import { nodeDisplayName } from '../describe-nodes.ts';
import { untilNote } from '../pause-conditions.ts';
import type { CaptionText, PauseCondition, QuestionCaption } from '../question.ts';

const RATE_US = millis(1);

export const UNTIL_READ_QUORUM: PauseCondition = {
  matches: ({ notes }) =>
    notes.some((note) => note.type === 'recovery-answered' && note.hasReadQuorum),
  timeoutUs: seconds(30),
  rateUs: RATE_US,
};

function pollingCaption(name: string, { recovery }: SixLogs): QuestionCaption {
  const { replies, readQuorum, hasReadQuorum } = recovery;
  return {
    headline: `${name} asks the storage nodes where the log ends.`,
    detail: hasReadQuorum
      ? `Each reply carries an SCL. It has ${replies} so far, and ${readQuorum} are a read quorum: every commit is on at least one of them.`
      : `Each reply carries a segment’s SCL. It has ${replies} so far, and a read quorum needs ${readQuorum}.`,
    action: {
      label: 'Next step',
      until: hasReadQuorum
        ? { ...untilNote('recovery-points', seconds(1)), rateUs: RATE_US }
        : UNTIL_READ_QUORUM,
    },
  };
}

function highestSclText({ recovery, columns, vdlBeforeCrash }: SixLogs): CaptionText {
  const hasJumped = columns.some(({ lsn, followsJump }) => followsJump && lsn === vdlBeforeCrash);
  const reason = hasJumped
    ? `An earlier recovery skipped ahead to ${vdlBeforeCrash}.`
    : 'The fourth highest will not do: the acks are gone, so any record found may be committed.';
  return {
    headline: 'Recovery starts from the highest SCL among the replies.',
    detail: `These ${recovery.replies} reach LSN ${recovery.vcl}, the new VCL. ${reason}`,
  };
}

export function recoveryCaption({ id }: InstanceView, logs: SixLogs): QuestionCaption {
  const { vdl } = logs.recovery;
  if (vdl === null) return pollingCaption(capitalize(nodeDisplayName(id)), logs);
  const hasAnnulled = logs.columns.some(({ lsn, isAnnulled }) => isAnnulled && lsn > vdl);
  return {
    leadIn: [
      highestSclText(logs),
      {
        headline: 'It cuts the log back to the end of a mini-transaction.',
        detail: `The last end at or below the VCL is LSN ${vdl}, the new VDL. ${hasAnnulled ? 'Later records are annulled.' : 'Any later record would be annulled.'}`,
      },
    ],
    headline: 'A transaction survives if its commit record is kept.',
    detail: `That means at or below ${vdl}, the new VDL, whether or not the commit was acknowledged. The others are rolled back.`,
    action: {
      label: 'Finish recovery',
      until: { ...untilNote('volume-opened', seconds(1)), rateUs: RATE_US },
    },
  };
}

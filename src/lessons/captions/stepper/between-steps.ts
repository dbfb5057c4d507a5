/** A step's caption is true only at its own moment, so a moment between two steps has another. */

import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { captionOfLine } from '../../../text/action-line.ts';
import type { Caption, Clause } from '../../../text/caption.ts';
import { spellCount } from '../../../text/format.ts';
import { inTransit } from '../../../text/subject.ts';
import { describeDisksLeft } from './disks.ts';
import { readLine, writeLine } from './step-line.ts';
import { type AnyMoment, isReadMoment, isWriteMoment } from './step-moment.ts';
import { progressInGroup } from './write-acks.ts';

const BATCHING: Caption = {
  id: 'between.batching',
  headline: 'The change is about to leave the writer.',
  detail: 'The writer collects changes for a moment, and sends them together.',
  claim: { isDurable: false },
};

function describeProgress(moment: AnyMoment): Clause | null {
  if (!isWriteMoment(moment)) return null;
  const { request: write, group } = moment;
  const progress = progressInGroup(moment);
  if (!progress?.isSent || write.commitLsn === null || hasLostWriter(write)) return null;
  const [disks, acks] = [progress.stored.length, progress.acked.length];
  const start = write.groups.length > 1 ? `In group ${group.id}, the` : 'The';
  const counted =
    acks > 0 ? `the writer has counted ${spellCount(acks, 'ack')}` : 'no ack counts yet';
  return {
    text:
      describeDisksLeft(moment) ||
      `${start} redo has reached ${disks > 0 ? `${spellCount(disks, 'disk')}, and ${counted}` : 'no disk yet'}.`,
    claim: { acks },
  };
}

/** Returns null for coalescing, whose captions hold until the next step. */
export function betweenStepsCaption(moment: AnyMoment): Caption | null {
  const line = isWriteMoment(moment) ? writeLine(moment) : isReadMoment(moment) && readLine(moment);
  if (!line)
    return isWriteMoment(moment)
      ? { ...BATCHING, subject: inTransit({ parts: [`machine:${moment.request.instance}`] }) }
      : null;
  const progress = describeProgress(moment);
  return {
    ...captionOfLine(line, undefined),
    id: line.id.replace('line.', 'between.'),
    detail: progress?.text ?? '',
    claim: { ...line.claim, ...progress?.claim },
  };
}

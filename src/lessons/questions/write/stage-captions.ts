/** The library's steps of a write, with the terms and details that the story leaves out. */
import { groupQuorumStatus } from '../../../analysis/requests/write/group-status.ts';
import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { capitalize, formatCount, spellCount } from '../../../text/format.ts';
import { COMMITTED, IN_MEMORY, REDO_SENT, STORED } from '../../captions/library/write.ts';
import type { CaptionText, QuestionMoment } from '../../kit/question.ts';
import { wordAt } from '../../story/word-run.ts';
import { findStoredRow } from './stored-row.ts';
import { isUndisturbed, showsTraffic, trafficText } from './traffic.ts';

/** Returns the number of redo bytes that the writer sent to each storage node for this write. */
function bytesSentPerNode(
  { records: [first = 0], commitLsn, sinceUs }: WriteLifecycle,
  { eventsNewestFirst }: QuestionMoment,
): number {
  let bytes = 0;
  for (const { notes, timeUs } of eventsNewestFirst()) {
    for (const note of notes) {
      if (note.type === 'batch-sent' && note.last >= first && note.first <= (commitLsn ?? 0))
        bytes += note.bytes;
    }
    if (timeUs < sinceUs) break;
  }
  return bytes;
}

function committedText(
  write: WriteLifecycle,
  moment: QuestionMoment,
  writeQuorum: number,
): CaptionText {
  const row = isUndisturbed(moment) && findStoredRow(moment);
  if (row) {
    const text = COMMITTED.caption({ word: row.text, onlyInLog: row });
    return {
      ...text,
      id: 'write.only-in-log',
      claim: { ...text.claim, showsDurable: true, showsCount: writeQuorum },
      detail: `${capitalize(spellCount(writeQuorum, 'ack'))} are a write quorum. They make the log durable up to the vertical line.`,
      more: [
        'The log is enough, because the old page plus the record gives the new page. The writer has the changed page in memory, in its buffer cache.',
      ],
    };
  }
  const bytesSent = bytesSentPerNode(write, moment);
  return {
    id: 'write.committed',
    claim: { isCommitted: true, showsDurable: true, bytesSent },
    headline: 'Committed. A write sends redo records, never pages.',
    detail: `The writer sent each storage node ${formatCount(bytesSent, 'byte')} instead of a 16 KB page.`,
    subject: {
      parts: ['records', 'client'],
      label: 'the write’s redo, on disk',
      phrase: 'redo records',
    },
  };
}

export function writeStageCaption(write: WriteLifecycle, moment: QuestionMoment): CaptionText {
  const { writeQuorum } = groupQuorumStatus(moment.view, moment.group, write);
  // After the reader's own acts, the write may be a second one with another value.
  const word = isUndisturbed(moment) ? wordAt(moment) : null;
  const node = write.storedBy ?? '';
  switch (write.stages.length) {
    case 1:
      return {
        ...IN_MEMORY.caption({ word, writer: write.instance }),
        id: 'write.in-memory',
        step: 'Send',
        claim: { batchesSent: 0, showsInside: !showsTraffic(moment) },
        detail:
          'The writer keeps pages in memory, in its buffer cache. It also logs redo records, each describing one change to one page.',
      };
    case 2:
      if (showsTraffic(moment)) return trafficText(moment);
      return { ...REDO_SENT.caption({ word }), id: 'write.sent', step: 'Send' };
    case 3:
      return {
        ...STORED.caption({ word, node }),
        id: 'write.stored',
        step: 'Store',
        claim: { storedOn: [node], showsInside: true },
        detail:
          'The records only pass through a queue in its memory. Its ack promises that they will survive a power failure.',
      };
    case 4:
      return {
        id: 'write.durable',
        step: 'Commit',
        claim: {
          writeQuorum: 4,
          vdlReached: write.commitLsn ?? 0,
          showsDurable: true,
          showsText: [`VDL ${write.commitLsn}`],
        },
        headline: `${capitalize(spellCount(writeQuorum, 'ack'))} make a write quorum: the write is durable.`,
        detail: `The database’s whole storage is called the volume. The volume durable LSN (VDL) advances to ${write.commitLsn}, without waiting for more acks.`,
        subject: {
          parts: ['count', 'marker:vdl', 'records'],
          label: 'a write quorum advances the VDL',
          phrase: 'write quorum',
        },
      };
    default:
      return { ...committedText(write, moment, writeQuorum), step: 'Commit' };
  }
}

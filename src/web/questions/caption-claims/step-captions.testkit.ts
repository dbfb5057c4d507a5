/** The claims of the captions that follow one write through kills, restarts and drops. */
import type { QuestionMoment } from '../../../lessons/questions/question.ts';
import {
  activeWriters,
  areZoneHostsDown,
  batchesSentForWrite,
  type CaptionClaim,
  countLiveSegments,
  extractNodeIds,
  isNodeDown,
  isNodeStarting,
  lastNoteOfType,
  memberSegments,
  notesNewestFirst,
  parseCount,
} from './run-facts.testkit.ts';

const commitLsn = (m: QuestionMoment): number => m.write?.commitLsn ?? Infinity;
const wasConfirmed = (m: QuestionMoment): boolean =>
  notesNewestFirst(m).some((note) => note.type === 'commit-returned' && note.lsn === commitLsn(m));
const wasAnnulled = (m: QuestionMoment): boolean =>
  commitLsn(m) === Infinity ||
  m.view.volume.ranges.some(({ above, upTo }) => above < commitLsn(m) && commitLsn(m) <= upTo);
const hasNoWriter = (m: QuestionMoment): boolean => activeWriters(m).length === 0;

const countAcks = (m: QuestionMoment): number =>
  memberSegments(m).filter(({ ackedScl }) => ackedScl >= commitLsn(m)).length;
const hasWrite = (m: QuestionMoment, id = ''): boolean =>
  memberSegments(m).some(({ host, scl }) => host === id && scl >= commitLsn(m));

export const DROP_CLAIM: CaptionClaim = [
  /^The (redo|ack) (?:to|from) (\w+) is lost/,
  ({ view }, [, kind, id]) =>
    view.flights.some(
      (each) =>
        each.kind === kind &&
        each.droppedUs === view.timeUs &&
        (each.toHost === id || each.fromHost === id),
    ),
];

export const STEP_CAPTION_CLAIMS: readonly CaptionClaim[] = [
  DROP_CLAIM,
  [/^(?:The write waits at )?(\w+) acks?[.:]/, (m, [, n]) => countAcks(m) === parseCount(n)],
  [/this write must wait/, (m) => countAcks(m) < 4],
  [/^The writer times out, and resends/, (m) => batchesSentForWrite(m).length > 1],
  [/^(\w+) finds a gap/, (m, [, id]) => !hasWrite(m, id)],
  [/^(\w+) (?:gets the lost|stores the resent) records/, (m, [, id]) => hasWrite(m, id)],
  [/^(“.*”|The write) is committed/, wasConfirmed],
  [
    /^(.+?) (?:is|are) down[.:]/,
    (m, [, names = '']) => extractNodeIds(names).every((id) => isNodeDown(m, id)),
  ],
  [
    /^(.+?) (?:is|are) restarting[.:]/,
    (m, [, names = '']) => extractNodeIds(names).every((id) => isNodeStarting(m, id)),
  ],
  [/AZ (\w)(?: is down|, so it is down too)/, (m, [, az]) => areZoneHostsDown(m, az)],
  [/^The (new )?writer.* is down|without a writer|finds no writer|^With no replica/, hasNoWriter],
  [/will stall|^Recovery cannot reopen for writes\./, (m) => countLiveSegments(m) < 4],
  [/^Recovery cannot find every commit/, (m) => countLiveSegments(m) < 3],
  [
    /^This write is stuck (?:at (\w+)|with no) ack/,
    (m, [, n]) => countAcks(m) === (n ? parseCount(n) : 0),
  ],
  [/stays (committed|durable)|still receives its commit|^The committed write/, wasConfirmed],
  [/^Failover: (\w+) becomes/, (m, [, id]) => lastNoteOfType(m, 'recovery')?.instance === id],
  [/starts recovery\.$/, (m) => m.view.instances.some(({ state }) => state === 'recovering')],
  [/^Recovery finds where the log ends/, (m) => !!lastNoteOfType(m, 'recovery-points')],
  [/write survived/, (m) => !wasAnnulled(m)],
  [/lost, but it was never acknowledged/, (m) => wasAnnulled(m) && !wasConfirmed(m)],
];

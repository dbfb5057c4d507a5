/** The reader's word on both databases. It follows from the run, so a link needs no state for it. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import {
  type Coalescing,
  followCoalescing,
  isCoalescingFinished,
  startCoalescing,
} from '../../requests/row/coalescing.ts';
import type { RowValue } from '../../requests/row/row-value.ts';
import { scaleToCluster } from '../../requests/slowdown.ts';
import {
  followWrite,
  startWrite,
  type WriteLifecycle,
} from '../../requests/write/write-lifecycle.ts';
import { finalFate, hasCommitted } from '../../requests/write/write-outcome.ts';
import { eventsWithin } from './events-within.ts';
import type { MysqlCourse, WordHop } from './mysql-course.ts';
import type { RacedWrite } from './raced-write.ts';

/** This covers a small volume's failover, and keeps a click responsive in a large one. */
const MAX_EVENTS = 30_000;
/** A replica that is up and connected takes less than this, at the default speed. */
const MAX_LAG_US = millis(200);
/** After a longer wait, only this much of the time before a stop is shown in motion. */
export const RUN_UP_US = millis(1);

/** An act comes before MySQL's events of the same microsecond, so a kill there would undo what is shown. */
export const justAfter = (us: Micros): Micros => us + 1;

export interface AuroraCourse {
  /** The write as of its outcome, or of the look-ahead's end. */
  readonly write: WriteLifecycle | null;
  readonly outcomeUs: Micros | null;
  /** When the first storage node has made the word's page. */
  readonly pageUs: Micros | null;
  /** When the paired replica made the word visible, in a race to the replicas. */
  readonly onReplica?: { readonly atUs: Micros; readonly lagUs: Micros } | undefined;
}

export interface WordRace {
  readonly word: RowValue;
  readonly isTyped: boolean;
  readonly fromUs: Micros;
  readonly aurora: AuroraCourse;
  readonly mysql: MysqlCourse;
  /** The times at which the main button stops, in order. */
  readonly stops: readonly Micros[];
}

function findPageUs(fork: World, start: Coalescing | null): Micros | null {
  let page = start;
  for (const event of eventsWithin(fork, fork.position.timeUs, MAX_EVENTS)) {
    if (!page || isCoalescingFinished(page)) break;
    page = followCoalescing(page, event);
    if (page.segment) return event.timeUs;
  }
  return null;
}

/** `fork` must stand before the write's commit. The replica can apply that before the client's reply arrives. */
export function findOnReplica(
  fork: World,
  replica: string,
  { write, outcomeUs }: AuroraCourse,
): AuroraCourse['onReplica'] {
  const committedUs = write?.stages[3]?.timeUs;
  if (!write?.commitLsn || committedUs === undefined || outcomeUs === null) return undefined;
  for (const { notes, timeUs } of fork.runUntil(outcomeUs + scaleToCluster(fork, MAX_LAG_US)))
    for (const note of notes)
      if (note.type === 'read-view' && note.replica === replica && note.to >= write.commitLsn)
        return { atUs: timeUs, lagUs: timeUs - committedUs };
  return undefined;
}

const delivers = ({ envelope }: AuroraEvent, { statement }: RacedWrite): boolean =>
  envelope.type === 'QUERY' && envelope.message.statement === statement;

/** `fork` must stand before the word's UPDATE. */
export function followWordOnAurora(
  fork: World,
  word: RacedWrite,
  findsPage: boolean,
): AuroraCourse {
  let write: WriteLifecycle | null = null;
  for (const event of eventsWithin(fork, word.update.at.timeUs, MAX_EVENTS)) {
    if (write) write = followWrite(write, event);
    else if (delivers(event, word)) write = startWrite(event);
    if (!write || !finalFate(write)) continue;
    const page = hasCommitted(write) && findsPage ? startCoalescing(event, write, null) : null;
    return { write, outcomeUs: event.timeUs, pageUs: findPageUs(fork, page) };
  }
  return { write, outcomeUs: null, pageUs: null };
}

/** The stops that explain MySQL's chain, and how each side gets its page. */
function chainStops(aurora: AuroraCourse, mysql: MysqlCourse) {
  /** Returns the middle of a block's hop, or of its last hop if the chain is shorter. */
  const during = (block: WordHop['block'], step: number): Micros | undefined => {
    const hop = mysql.hops
      .filter((each) => each.block === block)
      .slice(0, step)
      .at(-1);
    return hop && Math.round((hop.fromUs + hop.toUs) / 2);
  };
  return [
    during('redo', 4),
    during('binlog', 2),
    mysql.reply?.isCommitted ? during('page', 2) : null,
    // While MySQL has yet to commit, a page would be beside the point.
    mysql.reply?.isCommitted && (aurora.pageUs ?? 0) > mysql.reply.atUs ? aurora.pageUs : null,
  ];
}

export function createRace(
  { word, fromUs, isTyped }: RacedWrite,
  aurora: AuroraCourse,
  mysql: MysqlCourse,
): WordRace {
  const times = [
    aurora.outcomeUs,
    mysql.reply?.isCommitted ? justAfter(mysql.reply.atUs) : null,
    mysql.endUs && justAfter(mysql.endUs),
    aurora.onReplica?.atUs,
    isTyped ? null : aurora.write?.stages[0]?.timeUs,
    ...(isTyped || mysql.replica ? [] : chainStops(aurora, mysql)),
  ];
  const stops = [...new Set(times.flatMap((us) => us ?? []))].sort((a, b) => a - b);
  return { word, isTyped, fromUs, aurora, mysql, stops };
}

/** The pages follow much later than the commits, and in between the picture returns to the workload. */
export function isRaceShown({ aurora, mysql, stops }: WordRace, nowUs: Micros): boolean {
  const pageUs = mysql.hops.find(({ block }) => block === 'page')?.fromUs ?? Infinity;
  return (
    nowUs <=
      Math.max(
        aurora.outcomeUs ?? 0,
        (mysql.reply?.isCommitted && !mysql.replica ? mysql.reply.atUs : mysql.endUs) ?? 0,
      ) ||
    (nowUs >= pageUs && nowUs <= (mysql.endUs ?? 0)) ||
    stops.some((us) => nowUs >= us - RUN_UP_US && nowUs <= us)
  );
}

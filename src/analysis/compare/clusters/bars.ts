/** Lists what one write waits for on each database. */

import { locateActor, MIRROR_IDS } from '../../../sim/mysql/topology.ts';
import type { TimeRange } from '../../events/period.ts';
import type { ComparedTransaction } from '../comparison-moment.ts';
import { nameWrite } from './caption.ts';
import type { BarSpan, WriteBars } from './model.ts';
import type { WordHop } from './mysql-course.ts';
import type { RaceMoment } from './race-results.ts';

const ROUND_TRIP = ['one round trip', 'round trip', '1 trip'];
const BINLOG = ['the chain again, for the binlog', 'again, for the binlog', 'binlog'];

function spanOver(
  hops: readonly TimeRange[],
  kind: BarSpan['kind'],
  wordings: BarSpan['wordings'],
): BarSpan[] {
  const [first, last] = [hops[0], hops.at(-1)];
  return first && last ? [{ kind, wordings, fromUs: first.fromUs, toUs: last.toUs }] : [];
}

function hopName({ to, isAck }: WordHop): string {
  const { zone, role } = locateActor(to);
  if (role === 'instance') return isAck ? 'ack' : 'standby';
  return zone && to === MIRROR_IDS[zone] ? 'mirror' : 'disk';
}

export function raceBars({ word, fromUs, aurora, mysql, write }: RaceMoment): WriteBars {
  // In a large volume, the look-ahead can end before Aurora's commit.
  const known = aurora.outcomeUs === null ? write : aurora.write;
  const [, sent, , durable, answered] = known?.stages ?? [];
  const hopsOf = (block: WordHop['block']) => mysql.hops.filter((each) => each.block === block);
  const trip = sent && durable ? [{ fromUs: sent.timeUs, toUs: durable.timeUs }] : [];
  return {
    title: nameWrite(word),
    fromUs,
    isRace: true,
    rows: {
      aurora: { spans: spanOver(trip, 'redo', ROUND_TRIP), committedUs: answered?.timeUs ?? null },
      mysql: {
        spans: [
          ...hopsOf('redo').flatMap((hop) => spanOver([hop], 'redo', [hopName(hop)])),
          ...spanOver(hopsOf('binlog'), 'binlog', BINLOG),
          ...spanOver(hopsOf('page'), 'page', ['the whole page', 'page']),
        ],
        committedUs: mysql.reply?.isCommitted ? mysql.reply.atUs : null,
      },
    },
  };
}

/** Returns null until both databases have committed the transaction. */
export function commitBars({ txn, aurora, mysql }: ComparedTransaction): WriteBars | null {
  if (!mysql) return null;
  const waits = aurora.steps.filter(({ kind }) => kind === 'wait');
  const trip = { fromUs: 0, toUs: waits[0]?.fromUs ?? aurora.waitedUs };
  const first = mysql.steps.filter(({ log }) => log !== 'binlog');
  return {
    title: `Transaction ${txn}`,
    fromUs: 0,
    isRace: false,
    rows: {
      aurora: {
        spans: [
          ...spanOver([trip], 'redo', ROUND_TRIP),
          ...spanOver(waits, 'wait', ['waits for earlier records', 'waits']),
        ],
        committedUs: aurora.waitedUs,
      },
      mysql: {
        spans: [
          ...first.flatMap((step) =>
            step.kind === 'wait'
              ? spanOver([step], 'wait', ['waits for earlier commits', 'waits'])
              : spanOver([step], 'redo', [step.name]),
          ),
          ...spanOver(mysql.steps.slice(first.length), 'binlog', BINLOG),
        ],
        committedUs: mysql.waitedUs,
      },
    },
  };
}

/** The lag of both systems' replicas, for Compare. Both are measured, traced and read in the same way. */

import type { LagsByReplica } from '../../sim/database/reads/replica-lag.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { formatSpan } from '../../text/time.ts';
import type { Account } from '../account/account.ts';
import { periodAt } from '../account/machines/machine.ts';
import type { MysqlAccount } from '../account/mysql/mysql-account.ts';
import type { Period } from '../events/period.ts';
import type { PixelOf } from './columns.ts';
import { formatLag } from './moment.ts';
import { labelPeriods, outagesOf } from './periods.ts';
import {
  findMaxLag,
  isReplicaNow,
  type LagReading,
  lineOf,
  NO_COMMITS,
  type ReplicaLine,
  readLag,
  readLags,
  traceLag,
} from './replica-lag.ts';

const DEFINITION = 'the time from a commit until a replica can show it';
const FULL_TITLE = `Replica lag, simulated: ${DEFINITION}`;

interface LagSources {
  readonly account: Account;
  readonly mysql: MysqlAccount;
  /** Aurora's counterpart of MySQL's replica. */
  readonly pairedId: string;
}

export interface ComparedLag {
  /** One of these follows the title. The longest comes first, and includes the definition. */
  readonly subtitles: readonly string[];
  readonly definition: string;
  /** The counterpart of MySQL's replica is featured. R1 shows the lag from before it was added. */
  readonly aurora: readonly ReplicaLine[];
  readonly mysql: ReplicaLine;
  /** The times in which MySQL's replica is not open, and why. */
  readonly gaps: readonly (Period & { readonly label: string })[];
}

export interface LagReadout {
  readonly side: 'aurora' | 'mysql';
  readonly text: string;
  /** Null if the replica has no lag at that time. */
  readonly lagUs: Micros | null;
}

const FIRST_REPLICA = 'R1';
const MYSQL = 'MySQL';

const CLOSED_LABELS = {
  launching: 'starting',
  copying: 'copying',
  recovering: 'starting',
  down: 'down',
  open: null,
} as const;

function closedPeriodsOf({ replica, untilUs }: MysqlAccount): ComparedLag['gaps'] {
  const states = new Map(
    replica?.statuses.slice(0).map(({ timeUs, value }) => [timeUs, value.state]),
  );
  return labelPeriods([...states.keys()], untilUs, (us) => {
    const label = CLOSED_LABELS[states.get(us) ?? 'open'];
    return label && { label };
  });
}

const mysqlLagOf = ({ replica }: MysqlAccount) => ({
  id: MYSQL,
  lags: replica?.lags ?? [],
  behindSinceUs: replica?.behindSinceUs ?? null,
});

/** A climb begins where the line before it ends, and not before a closed replica has opened. */
function withClippedClimbs(line: ReplicaLine, closed: readonly Period[] = []): ReplicaLine {
  const columns = line.pieces.flat();
  const climbs = line.climbs.map((climb) => {
    const openedUs = closed.findLast(({ fromUs }) => fromUs < climb.toUs)?.toUs ?? 0;
    const appliedUs = columns.findLast(({ timeUs }) => timeUs < climb.toUs)?.timeUs ?? 0;
    return { ...climb, fromUs: Math.max(climb.fromUs, openedUs, appliedUs) };
  });
  return { ...line, climbs };
}

export function buildComparedLag(
  { account, mysql, pairedId }: LagSources,
  untilUs: Micros,
  pixelOf: PixelOf,
): ComparedLag {
  const gaps = closedPeriodsOf(mysql);
  const breaks = [...gaps, ...outagesOf(mysql)];
  const trace = traceLag(mysqlLagOf(mysql), breaks, mysql.untilUs, pixelOf);
  return {
    subtitles: [`simulated: ${DEFINITION}`, 'simulated'],
    definition: `Lag is ${DEFINITION}.`,
    aurora: account.replicas
      .filter(({ id }) => id === FIRST_REPLICA || id === pairedId)
      .map((each) => ({
        ...withClippedClimbs(lineOf(account, each, untilUs, pixelOf)),
        isFeatured: each.id === pairedId,
      })),
    mysql: withClippedClimbs({ id: MYSQL, isFeatured: true, ...trace }, gaps),
    gaps,
  };
}

function readAurora({ account, pairedId }: LagSources, us: Micros): LagReading | undefined {
  const readings = readLags(account, us);
  const [paired, first] = [pairedId, FIRST_REPLICA].map((id) =>
    readings.find((each) => each.id === id),
  );
  if (!paired) return first && isReplicaNow(first) ? first : undefined;
  // R1 stands in for a counterpart that was promoted or removed, but only while it has a lag to show.
  return isReplicaNow(paired) || !first || first.kind === 'gap' ? paired : first;
}

function readMysql(mysql: MysqlAccount, us: Micros): LagReading | undefined {
  if (us < (mysql.replica?.statuses.at(0)?.timeUs ?? Infinity)) return undefined;
  const gaps = closedPeriodsOf(mysql);
  const gap = periodAt(gaps, us);
  if (gap) return { id: MYSQL, kind: 'gap', cause: gap.label };
  const openedUs = gaps.findLast(({ toUs }) => toUs <= us)?.toUs ?? 0;
  const cause = periodAt(outagesOf(mysql), us) ? NO_COMMITS : null;
  return (
    readLag(mysqlLagOf(mysql), us, cause, openedUs) ?? { id: MYSQL, kind: 'gap', cause: NO_COMMITS }
  );
}

/**
 * Returns each side's lag at a time. A side without a replica has none. The accounts trail the
 * picture, so the figure on a replica's card takes precedence.
 */
export function readComparedLag(
  sources: LagSources,
  us: Micros,
  cards: LagsByReplica = {},
): readonly LagReadout[] {
  const readout = (side: LagReadout['side'], name: string, own: LagReading): LagReadout => {
    const reading = own.kind === 'gap' ? own : { ...own, ...cards[own.id] };
    const lagUs = reading.kind === 'gap' ? null : reading.lagUs;
    return { side, text: `${name}: ${formatLag(reading)}`, lagUs };
  };
  const [aurora, mysql] = [readAurora(sources, us), readMysql(sources.mysql, us)];
  return [
    ...(mysql ? [readout('mysql', MYSQL, mysql)] : []),
    ...(aurora ? [readout('aurora', `Aurora’s ${aurora.id}`, aurora)] : []),
  ];
}

/** Says in words what the track draws. */
export function describeComparedLag(sources: LagSources, readouts: readonly LagReadout[]): string {
  const { account, mysql, pairedId } = sources;
  const paired = account.replicas.find(({ id }) => id === pairedId);
  const peaks = [
    [MYSQL, findMaxLag(mysqlLagOf(mysql), mysql.untilUs)?.lagUs],
    [`Aurora’s ${pairedId}`, paired && findMaxLag(paired, account.untilUs)?.lagUs],
  ] as const;
  const maxima = peaks.flatMap(([name, us]) =>
    us === undefined ? [] : `${name}: ${formatSpan(us)}`,
  );
  return [
    `${FULL_TITLE}.`,
    readouts.length > 0 && `At the playhead, ${readouts.map(({ text }) => text).join('; ')}.`,
    maxima.length > 0 && `Highest so far, ${maxima.join('; ')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

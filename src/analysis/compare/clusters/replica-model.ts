/** Derives the picture of MySQL's read replica from the state of MySQL's own simulation. */

import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { lagAt } from '../../../sim/database/reads/replica-lag.ts';
import { isSameName } from '../../../sim/database/statements/table.ts';
import { endOfInstant, type Micros } from '../../../sim/engine/time.ts';
import type { BinlogEntry } from '../../../sim/mysql/binlog/entry.ts';
import type { ReplicaView } from '../../../sim/mysql/replica-view.ts';
import type { MysqlInstance } from '../../../sim/mysql/server/mysql.ts';
import { isReplicaActor, REPLICA_ACTORS, REPLICA_IDS } from '../../../sim/mysql/topology.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';
import { formatNumber, plural } from '../../../text/format.ts';
import type { LagNote, Note, Wordings } from '../../cluster/model.ts';
import { lagWordings } from '../../cluster/replicas/read-load.ts';
import { isRowStatement } from '../../requests/row/locate-row.ts';
import { type RowAddress, valueInPage, valueInRow } from '../../requests/row/row-value.ts';
import { plain, warn } from './caption.ts';
import type { MysqlDisk, MysqlFlight, MysqlMachine, MysqlReplica, ReplicaQueue } from './model.ts';
import { locateOnReplica, type NamedRow } from './mysql-row.ts';
import { hasCopy } from './replica-pair.ts';

export interface ReplicaSource {
  readonly world: BaselineKernel;
  readonly aurora: ClusterView;
  readonly followed: NamedRow | null;
  readonly nowUs: Micros;
  /** The LSN of the primary's latest confirmed commit. */
  readonly committedLsn: number;
}

/** The replica's machines are derived like the primary's, but its pages and its log are its own. */
interface MachineDerivers {
  machine(id: string, names: Wordings, note: Note | null): MysqlMachine;
  disk(id: string, names: Wordings, row: RowAddress | null, durableLsn: number): MysqlDisk;
}

const GB = 1e9;
function activityOf({ state, copySource, copiedBytes, isRecopy }: ReplicaView): Wordings | null {
  if (state === 'launching') return ['is starting up', 'starting'];
  if (state === 'recovering') return ['replays its redo log', 'recovering'];
  if (state !== 'copying') return null;
  if (copySource || copiedBytes === 0)
    return [
      `waits for a ${isRecopy ? 'new' : 'full'} copy of the data`,
      'waits for its copy',
      'copying',
    ];
  return ['waits: its copy has paused', 'copy has paused', 'paused'];
}

const noBinlogNote = (lacksCommits: boolean): Note =>
  lacksCommits
    ? warn('lacks commits, but answers reads', 'lacks commits', 'behind')
    : warn('gets no binlog, but answers reads', 'no binlog');

function noteOf(view: ReplicaView, lacksCommits: boolean): Note {
  const { state, waiting, applying, isBlocked, isCatchingUp, problem, source } = view;
  if (view.hasLostDisks)
    return warn('stalled: both of its disks are down', 'disks are down', 'stalled');
  if (isBlocked) return warn('stalled: one of its disks is down', 'a disk is down', 'stalled');
  if (state !== 'open') return warn('answers no reads yet', 'no reads yet');
  if (problem)
    return {
      wordings: [`stopped: ${problem}`, 'replication has stopped', 'stopped'],
      tone: 'fail',
    };
  // A caption counts the earlier writes both in the queue and at the appliers, so this names both.
  const queued = `${formatNumber(waiting.length)} queued`;
  const short = [`${queued}, ${applying.length} applying`, queued];
  if (isCatchingUp)
    return waiting.length > 0 ? warn(`catching up: ${queued}`, ...short) : warn('catching up');
  const wait = `${applying.length} ${plural(applying.length, 'waits', 'wait')} for disk`;
  if (waiting.length > 0) return warn(`${queued}, ${wait}`, ...short);
  if (!source) return noBinlogNote(lacksCommits);
  return applying.length > 0
    ? plain('a write waits for its disk', 'waits for its disk', 'applying')
    : plain('answers read queries', 'answers reads');
}

/** Without a primary, the last measurement is out of date. */
function lagOf(view: ReplicaView, nowUs: Micros): LagNote | null {
  const { state, behindSinceUs, lastLagUs, waiting, isBlocked, source } = view;
  if (state !== 'open') return null;
  const isFed = source || behindSinceUs !== null;
  const lag = lagAt({ lastLagUs: isFed ? lastLagUs : null, behindSinceUs }, nowUs);
  const isLate = lag?.kind === 'behind' || waiting.length > 0 || isBlocked;
  return lag && { lag, wordings: lagWordings(lag), tone: isLate ? 'warn' : 'plain' };
}

function changeOf({ rows }: BinlogEntry, { row, statement }: NamedRow) {
  const name = statement && isRowStatement(statement) ? statement.table.table : null;
  return rows.findLast(
    ({ key, table }) => key === row.key && (!name || isSameName(table.table, name)),
  );
}

function queueOf(
  { waiting, applying, appliers }: ReplicaView,
  followed: NamedRow | null,
): ReplicaQueue {
  const counts = { waiting: waiting.length, applying: applying.length, appliers };
  if (!followed) return { ...counts, marked: null };
  const isOfRow = (entry: BinlogEntry): boolean => !!changeOf(entry, followed);
  const index = waiting.findLastIndex(isOfRow);
  const entry = waiting[index] ?? applying.findLast(isOfRow);
  const value = entry && valueInRow(changeOf(entry, followed)?.row, followed.row);
  return {
    ...counts,
    marked: value === undefined ? null : { value, ahead: index < 0 ? null : index },
  };
}

function copyOf(view: ReplicaView): MysqlReplica['copy'] {
  const { state, copiedBytes, totalBytes, copySource, isBlocked } = view;
  if (hasCopy(view) && state !== 'copying') return null;
  const [copied, total] = [Math.floor(copiedBytes / GB), Math.round(totalBytes / GB)];
  return {
    share: copiedBytes / totalBytes,
    wordings: [`${copied} of ${total} GB`, `${copied}/${total} GB`, `${copied} GB`],
    source: isBlocked ? null : copySource,
  };
}

function flightsOf({ pending }: BaselineKernel): readonly MysqlFlight[] {
  return pending.flatMap(({ order: id, from, to, sentUs: fromUs, atUs: toUs, message }) => {
    if (!isReplicaActor(to)) return [];
    const hop = { id, from, to, fromUs, toUs };
    if (message.type === 'BINLOG')
      return message.entries.length > 0 ? { ...hop, kind: 'binlog' as const } : [];
    const kind = 'block' in message && message.block.kind;
    return kind === 'redo' || kind === 'page' || kind === 'double-write' ? { ...hop, kind } : [];
  });
}

export function deriveReplica(
  view: ReplicaView,
  { world, aurora, followed, nowUs, committedLsn }: ReplicaSource,
  derive: MachineDerivers,
): MysqlReplica {
  const { instance, volume, mirror } = REPLICA_IDS;
  const own = world.actor(instance)?.context as MysqlInstance;
  const copy = copyOf(view);
  const row = followed && !copy ? locateOnReplica(world, followed) : null;
  const page = row && view.state === 'open' && peekPage(own.db.cache, row.page);
  const queue = queueOf(view, followed);
  const lacksCommits = view.state === 'open' && view.shownLsn < committedLsn;
  const server = derive.machine(instance, ['Read replica', 'Replica'], noteOf(view, lacksCommits));
  // A crash erases the replica's record of what it has committed, but what is on both disks stays.
  const durableLsn = view.state === 'open' ? own.committedLsn : Infinity;
  const value = page ? valueInPage(page, row) : undefined;
  const isApplying = queue.marked?.ahead === null && queue.marked.value === value;
  return {
    action: clickActionFor(aurora, 'C'),
    isDown: REPLICA_ACTORS.every((id) => world.network.downActors.includes(id)),
    server: {
      ...server,
      ...(view.state === 'launching' && { condition: 'starting' }),
      // Only a page that has the row's latest change is marked.
      page:
        value === undefined
          ? null
          : { value, isChanged: isApplying || !queue.marked, isDurable: !isApplying },
    },
    disks: [
      derive.disk(volume, ['Disk C1', 'C1'], row, durableLsn),
      derive.disk(mirror, ['Mirror C2', 'C2'], row, durableLsn),
    ],
    size: `${Math.round(view.totalBytes / GB)} GB`,
    copy,
    activity: activityOf(view),
    source: view.state === 'down' ? null : view.source,
    queue,
    lacksCommits,
    // While MySQL's simulation is behind the playhead, its replica is not behind by that much more.
    lag: lagOf(view, world.hasEventBy(endOfInstant(nowUs - 1)) ? world.position.timeUs : nowUs),
    flights: flightsOf(world),
  };
}

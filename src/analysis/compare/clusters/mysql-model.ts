/** Derives MySQL's half of the picture from the state of MySQL's own simulation. */

import { type ClickAction, clickActionFor } from '../../../scenario/acts/click-action.ts';
import { auroraCounterpartOf, whyMysqlOnly } from '../../../scenario/compare/fair-faults.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { buildRecoveryView } from '../../../sim/mysql/recovery-view.ts';
import { buildReplicaView } from '../../../sim/mysql/replica-view.ts';
import {
  actorsInZone,
  INSTANCE_IDS,
  isReplicaActor,
  MIRROR_IDS,
  VOLUME_IDS,
  ZONES,
  type Zone,
} from '../../../sim/mysql/topology.ts';
import { type BaselineKernel, buildBaselineView } from '../../../sim/mysql/view.ts';
import { formatCount } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import type { Note, Wordings } from '../../cluster/model.ts';
import { type RowAddress, valueInPage, valueInRecord } from '../../requests/row/row-value.ts';
import { plain, warn } from './caption.ts';
import type { FailoverFacts } from './failover/facts.ts';
import type { MysqlDisk, MysqlFlight, MysqlMachine, MysqlModel, MysqlServer } from './model.ts';
import type { MysqlCourse } from './mysql-course.ts';
import { deriveBacklog, recordBytesOf } from './mysql-log.ts';
import { deriveRecovery, repairOf } from './mysql-repairs.ts';
import {
  contentsOf,
  instanceIn,
  locateOnMysql,
  pageInMemory,
  pageOnDisk,
  primaryZone,
  valueInBlock,
} from './mysql-row.ts';
import type { ReplicaSource } from './replica-model.ts';
import { deriveReplica } from './replica-model.ts';

export interface MysqlSource extends ReplicaSource {
  /** The number of records that MySQL's latest recovery replayed. */
  readonly replayed: number | null;
  readonly config: ClusterConfig;
  /** The Aurora replica that MySQL's replica was added with. */
  readonly pairedId: string | null;
  /** In a race, only the word's blocks are shown, because others would seem to be part of it. */
  readonly course: MysqlCourse | undefined;
  readonly failover: Pick<FailoverFacts, 'phases' | 'burst'>;
}

interface Context extends MysqlSource {
  readonly row: RowAddress | null;
  readonly primaryAz: Zone;
  /** The zones that the primary writes to, its own first. */
  readonly written: readonly Zone[];
  readonly durableLsn: number;
  readonly recovery: MysqlModel['recovery'];
}

const disksIn = (az: Zone) => [VOLUME_IDS[az], MIRROR_IDS[az]] as const;
const isDown = (world: BaselineKernel, id: string): boolean =>
  world.actor(id)?.snapshot.value === 'down';
const stateOf = (world: BaselineKernel, az: Zone): string =>
  String(world.actor(INSTANCE_IDS[az])?.snapshot.value ?? (az === 'A' ? 'open' : 'standing by'));

/** A click is an act on Aurora's machine, which the run then applies to both. */
function actionFor({ aurora, config, pairedId }: Context, id: string, isOff: boolean): ClickAction {
  const counterpart = auroraCounterpartOf(id, config, pairedId);
  if (!counterpart)
    return {
      act: null,
      on: isOff,
      reason: `It has no counterpart on Aurora: ${whyMysqlOnly(id, config, pairedId)}.`,
    };
  const action = clickActionFor(aurora, counterpart);
  if (action.on === isOff) return action;
  // Each side repairs itself at its own pace. A restart does nothing to a machine that is running.
  if (isOff && action.act)
    return { act: { op: 'restore', target: counterpart }, on: true, reason: null };
  const reason =
    action.act?.op === 'restore'
      ? `Aurora’s ${counterpart} is still down. Restart it first, so that a click kills both.`
      : `Aurora’s ${counterpart} is in another state. Click that one first.`;
  return { act: null, on: isOff, reason: action.reason ?? reason };
}

function machineStatus({ world }: Context, id: string, note: Note | null) {
  const repair = repairOf(world, id);
  if (isDown(world, id)) {
    const wordings =
      repair === 'under way' ? ['down, being replaced', 'being replaced', 'replacing'] : ['down'];
    return { repair, status: 'down', health: 'down', note: { wordings, tone: 'fail' } } as const;
  }
  if (world.network.slowActors.includes(id))
    return { repair, status: 'slow', health: 'up', condition: 'slow', note: warn('slow') } as const;
  const usual = repair === 'done' ? plain('replaced') : null;
  return { repair, status: 'up', health: 'up', note: note ?? usual } as const;
}

const deriveMachine = (
  context: Context,
  id: string,
  names: Wordings,
  note: Note | null,
): MysqlMachine => ({
  id,
  names,
  counterpart: auroraCounterpartOf(id, context.config, context.pairedId),
  isDim: false,
  action: actionFor(context, id, isDown(context.world, id)),
  ...machineStatus(context, id, note),
});

const startingNote = ({ primaryAz, recovery }: Context, az: Zone): Note =>
  az !== primaryAz && recovery.standby === 'missed commits'
    ? warn('has missed commits', 'out of date')
    : warn('waits for its peer', 'starting');

function standbyNote({ world, written, primaryAz }: Context, az: Zone): Note {
  if (!written.includes(az)) return warn('out of date');
  if (actorsInZone(primaryAz).some((id) => isDown(world, id)))
    return warn('waits to take over', 'waiting');
  return repairOf(world, INSTANCE_IDS[az]) === 'done'
    ? plain('replaced, answers no queries', 'replaced')
    : plain('answers no queries', 'no queries');
}

function replayedNote(records: number, recordBytes: number | null): Note {
  if (records === 0) return warn('replayed nothing', 'no replay');
  if (recordBytes === null)
    return warn(`replayed ${formatCount(records, 'record')}`, `replayed ${records}`);
  const size = formatRedo(records * recordBytes);
  return warn(`replayed ${size}`, size);
}

function recoveryNote({ world, failover }: Context, az: Zone): Note {
  if (failover.phases.mysql?.kind === 'disk') return warn('waits for a disk', 'waiting');
  if (instanceIn(world, az)?.recovery?.isStarting) return warn('restarting');
  const verb = buildRecoveryView(world).pile.length > 0 ? 'replaying' : 'reading';
  return warn(`${verb} its log`, verb);
}

function serverNote(context: Context, az: Zone): Note {
  const { world, pairedId, replayed } = context;
  switch (stateOf(world, az)) {
    case 'open':
      if (buildBaselineView(world).isStopped) return warn('cannot commit', 'stalled');
      if (replayed !== null) return replayedNote(replayed, recordBytesOf(world));
      return pairedId
        ? plain('takes all writes', 'all writes')
        : plain('answers all queries', 'all queries');
    case 'recovering':
      return recoveryNote(context, az);
    case 'resyncing':
      return warn('resyncing');
    case 'booting':
      return warn('restarting');
    case 'starting':
      return startingNote(context, az);
    default:
      return standbyNote(context, az);
  }
}

function serverNames({ world, primaryAz }: Context, az: Zone): Wordings {
  const { role, term = 1 } = instanceIn(world, az) ?? {};
  if (az === primaryAz) return term > 1 ? ['New primary', 'Primary'] : ['Primary'];
  return role === 'active' ? ['Old primary', 'Old'] : ['Standby'];
}

function deriveServer(context: Context, az: Zone): MysqlServer {
  const { world, row, durableLsn } = context;
  const [names, note] = [serverNames(context, az), serverNote(context, az)];
  const machine = deriveMachine(context, INSTANCE_IDS[az], names, note);
  const page = row && stateOf(world, az) === 'open' && pageInMemory(world, az, row.page);
  if (!page) return { ...machine, page: null };
  const value = valueInPage(page, row);
  const logged = latestRecord(context, VOLUME_IDS[az]);
  const stored = pageOnDisk(world, VOLUME_IDS[az], row.page);
  // The page's own LSN may be that of another row's change.
  const isDurable = logged
    ? logged.value === value && logged.isDurable
    : page.lsn <= durableLsn || (!!stored && valueInPage(stored, row) === value);
  return { ...machine, page: { value, isChanged: true, isDurable } };
}

function latestRecord({ world, row, durableLsn }: Context, disk: string): MysqlDisk['record'] {
  if (!row) return null;
  const record = contentsOf(world, disk)
    ?.log.slice(0)
    .findLast((each) => valueInRecord(each, row) !== undefined);
  return record
    ? { value: valueInRecord(record, row) ?? null, isDurable: record.lsn <= durableLsn }
    : null;
}

function deriveDisk(context: Context, id: string, names: Wordings): MysqlDisk {
  const { world, row } = context;
  const record = latestRecord(context, id);
  const stored = row && pageOnDisk(world, id, row.page);
  const value = stored ? valueInPage(stored, row) : null;
  const isOld = !!record && record.value !== value;
  return {
    ...deriveMachine(context, id, names, null),
    record,
    recordCount: contentsOf(world, id)?.log.length ?? 0,
    page: row && {
      value,
      isOld,
      isChanged: !isOld && value === context.followed?.written,
      isDurable: true,
    },
  };
}

function deriveFlights({ world, row, course }: Context): readonly MysqlFlight[] {
  return world.pending
    .filter(({ to }) => !isReplicaActor(to))
    .filter(({ order }) => !course || course.hops.some(({ id }) => id === order))
    .flatMap(({ order: id, from, to, sentUs: fromUs, atUs: toUs, message }): MysqlFlight[] => {
      const hop = { id, from, to, fromUs, toUs };
      if (message.type === 'STAGED') return [{ ...hop, kind: 'ack' }];
      if (!('block' in message)) return [];
      const { block } = message;
      return [{ ...hop, kind: block.kind, value: row ? valueInBlock(block, row) : undefined }];
    })
    .sort((a, b) => a.id - b.id);
}

function deriveClient({ world, primaryAz, course, nowUs }: Context): MysqlModel['client'] {
  if (!course)
    return { name: 'Client', state: instanceIn(world, primaryAz)?.group ? 'waiting' : 'idle' };
  const { reply } = course;
  if (!reply || reply.atUs > nowUs) return { name: 'You', state: 'waiting' };
  return { name: 'You', state: reply.isCommitted ? 'committed' : 'idle' };
}

function deriveReplicaIn(context: Context): MysqlModel['replica'] {
  const view = buildReplicaView(context.world);
  return (
    view &&
    deriveReplica(view, context, {
      machine: (id, names, note) => deriveMachine(context, id, names, note),
      disk: (id, names, row, durableLsn) => deriveDisk({ ...context, row, durableLsn }, id, names),
    })
  );
}

export function deriveMysqlModel(source: MysqlSource): MysqlModel {
  const { world, followed } = source;
  const primaryAz = primaryZone(world);
  const primary = instanceIn(world, primaryAz);
  const written = [
    primaryAz,
    ...ZONES.filter((az) => az !== primaryAz && primary?.standby !== 'lost'),
  ];
  const row = followed && locateOnMysql(world, followed);
  const isOpen = stateOf(world, primaryAz) === 'open';
  const context = {
    ...source,
    row,
    primaryAz,
    written,
    recovery: deriveRecovery(world, source.committedLsn),
    durableLsn: isOpen && primary ? primary.committedLsn : source.committedLsn,
  };
  return {
    zones: ZONES.map((az) => ({
      az,
      action: clickActionFor(source.aurora, az),
      isDown: actorsInZone(az).every((id) => isDown(world, id)),
      isStale: !written.includes(az),
      isResyncing: stateOf(world, az) === 'resyncing',
      server: deriveServer(context, az),
      disks: [
        deriveDisk(context, VOLUME_IDS[az], [`Disk ${az}1`, `${az}1`]),
        deriveDisk(context, MIRROR_IDS[az], [`Mirror ${az}2`, `${az}2`]),
      ],
    })),
    replica: deriveReplicaIn(context),
    primaryAz,
    recovery: context.recovery,
    chain: written.flatMap((az) => [
      ...(az === primaryAz ? [] : [[INSTANCE_IDS[primaryAz], INSTANCE_IDS[az]] as const]),
      [INSTANCE_IDS[az], VOLUME_IDS[az]] as const,
      disksIn(az),
    ]),
    flights: deriveFlights(context),
    isOpen,
    isStopped: buildBaselineView(world).isStopped,
    client: deriveClient(context),
    hasRow: row !== null,
    replayed: isOpen ? source.replayed : null,
    recordBytes: recordBytesOf(world),
    backlog:
      !isOpen || source.nowUs < (source.failover.burst?.endUs ?? -1) ? deriveBacklog(world) : null,
  };
}

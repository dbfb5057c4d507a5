/** The buttons of MySQL's half, and its text for screen readers. */

import type { MachineModel } from '../../../../analysis/cluster/model.ts';
import type {
  MysqlDisk,
  MysqlMachine,
  MysqlReplica,
  MysqlServer,
  MysqlZone,
  TwoClustersModel,
} from '../../../../analysis/compare/clusters/model.ts';
import type { REPLICA_IDS } from '../../../../sim/mysql/topology.ts';
import { formatCount } from '../../../../text/format.ts';
import { quoteRowValue } from '../../../../text/word.ts';
import type { ClusterTarget } from '../../cluster/display.ts';
import type { ZonePlace } from '../../cluster/layout/types.ts';
import { TOUCH_PX } from '../../cluster/menus/boxes.ts';
import { actionVerb, spokenName as auroraName, zoneTarget } from '../../cluster/targets.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom } from '../../drawing/geometry.ts';
import {
  type MysqlLayout,
  type NarrowView,
  SIDE_NAMES,
  SIDES,
  type SidesLayout,
} from './layout.ts';
import { answerNote } from './replicas/answer.ts';
import { type BothReplicasLayout, bothReplicasMachines } from './replicas/both-replicas.ts';
import type { ReplicaLayout } from './replicas/layout.ts';
import { offerBox } from './zone-c.ts';

export interface TwoClustersTarget extends ClusterTarget {
  /** What a click shows in a narrow picture. */
  readonly shows?: NarrowView;
}

const spokenName = ({ names: [name = ''] }: MysqlMachine): string =>
  `MySQL’s ${name.charAt(0).toLowerCase()}${name.slice(1)}`;

function machineTarget(machine: MachineModel, name: string, box: Rect | undefined) {
  const { id, action } = machine;
  if (!box || !action) return [];
  return { ...box, id, action, entity: null, name: `${actionVerb(action)} ${name}` };
}

function mysqlZoneTarget({ action }: Pick<MysqlZone, 'action'>, place: ZonePlace | undefined) {
  const target = place && zoneTarget({ az: place.az, action }, place);
  if (!target) return [];
  const name = target.name.replace('Availability Zone', 'MySQL’s zone');
  return { ...target, id: `mysql:${place.az}`, entity: null, name };
}

const replicaTargets = ({ server, disks }: MysqlReplica, layout: ReplicaLayout) =>
  [server, ...disks].flatMap((machine, k) =>
    machineTarget(machine, spokenName(machine), [layout.server, ...layout.disks][k]?.box),
  );

/** A low button grows upward, so that a finger can hit it. */
export const forTouch = <Box extends Rect>(box: Box): Box =>
  box.h >= TOUCH_PX ? box : { ...box, y: bottom(box) - TOUCH_PX, h: TOUCH_PX };

/** The offer has the ID of the replica that takes its place, so that the focus stays there. */
const REPLICA_ID: (typeof REPLICA_IDS)['instance'] = 'mysqlC';

function zoneCTargets({ mysql: { replica }, aurora }: TwoClustersModel, layout: MysqlLayout) {
  if (replica && layout.replica)
    return [mysqlZoneTarget(replica, layout.zoneC), replicaTargets(replica, layout.replica)].flat();
  if (!aurora.replicaOffer) return [];
  const { action } = aurora.replicaOffer;
  const name = 'Add a replica to MySQL and to Aurora';
  return {
    ...forTouch(offerBox(layout.zoneC)),
    id: REPLICA_ID,
    name,
    entity: null,
    action,
  };
}

export const mysqlTargets = (
  model: TwoClustersModel,
  layout: MysqlLayout,
): readonly TwoClustersTarget[] =>
  [
    ...model.mysql.zones.flatMap((zone, k) => [
      mysqlZoneTarget(zone, layout.zones[k]),
      ...[zone.server, ...zone.disks].map((machine) =>
        machineTarget(machine, spokenName(machine), layout.cards.get(machine.id)?.box),
      ),
    ]),
    zoneCTargets(model, layout),
  ].flat();

export function bothReplicasTargets(
  { aurora, mysql }: TwoClustersModel,
  layout: BothReplicasLayout,
): readonly TwoClustersTarget[] {
  const { writer, reader, primary, primaryDisk } = bothReplicasMachines(aurora, mysql);
  return [
    writer ? machineTarget(writer, auroraName(writer), layout.writer.box) : [],
    reader ? machineTarget(reader, reader.id, layout.reader.box) : [],
    primary ? machineTarget(primary, spokenName(primary), forTouch(layout.primary.box)) : [],
    primaryDisk
      ? machineTarget(primaryDisk, spokenName(primaryDisk), forTouch(layout.primaryDisk.box))
      : [],
    mysql.replica ? replicaTargets(mysql.replica, layout.replica) : [],
  ].flat();
}

const VIEW_NAMES = { ...SIDE_NAMES, replicas: 'both replicas' };

export const switchTargets = (
  { heads, replicasHead }: SidesLayout,
  shown: NarrowView,
): readonly TwoClustersTarget[] =>
  (['aurora', 'replicas', 'mysql'] as const).flatMap((view) => {
    const box = view === 'replicas' ? replicasHead : heads[view];
    const name = `${view === shown ? 'Showing' : 'Show'} ${VIEW_NAMES[view]}`;
    return box ? { ...box, id: `side:${view}`, name, entity: null, shows: view } : [];
  });

function describeMachine(machine: MysqlServer | MysqlDisk): string {
  const facts = [
    machine.note?.wordings[0] ?? machine.status,
    'record' in machine && machine.record && `${quoteRowValue(machine.record.value)} in its log`,
    machine.page && `${quoteRowValue(machine.page.value)} in its page`,
  ];
  return `${spokenName(machine)}: ${facts.filter(Boolean).join(', ')}.`;
}

function describeQueue({ appliers, applying, marked }: MysqlReplica['queue']): string {
  const busy = `It repeats the binlog’s writes on its own disks, with ${formatCount(appliers, 'applier')}, ${applying} busy.`;
  if (!marked) return busy;
  const place =
    marked.ahead === null
      ? 'is being applied'
      : `waits behind ${formatCount(marked.ahead + applying, 'write')}`;
  return `${busy} ${quoteRowValue(marked.value)} ${place}.`;
}

function describeReplica({ server, disks, copy, activity, lag, queue, size }: MysqlReplica) {
  const progress = copy && `It needs a full copy of the data, and has ${copy.wordings[0]}.`;
  return [
    describeMachine(server),
    activity && `It ${activity[0]}.`,
    lag && `Lag: ${lag.wordings[0]}.`,
    server.health === 'up' && !activity && describeQueue(queue),
    progress ?? `It has its own copy of all ${size}.`,
    ...(copy ? [] : disks.map(describeMachine)),
  ];
}

export function describeBoth(model: TwoClustersModel): string {
  const { results, aurora, mysql, auroraOnly, caveat, answers } = model;
  const { reader } = bothReplicasMachines(aurora, mysql);
  const lag = reader?.load?.lag?.wordings[0];
  return [
    ...SIDES.map((side) => `${SIDE_NAMES[side]}: ${results[side].wordings[0]}.`),
    ...mysql.zones.flatMap(({ server, disks }) => [server, ...disks].map(describeMachine)),
    mysql.backlog && `MySQL has ${mysql.backlog.wordings[0]}.`,
    ...(mysql.replica ? describeReplica(mysql.replica) : []),
    reader?.role === 'Read replica' &&
      `Aurora’s replica ${reader.id} is ${lag ?? reader.status}. It shares the writer’s storage, so it copies nothing and writes no disk.`,
    ...SIDES.map((side) => {
      const answer = answers?.[side];
      return answer && `On ${SIDE_NAMES[side]}’s replica, ${answerNote(answer).wordings[0]}.`;
    }),
    ...[auroraOnly, ...(caveat ?? [])].map((wordings) => wordings?.[0]),
  ]
    .filter(Boolean)
    .join(' ');
}

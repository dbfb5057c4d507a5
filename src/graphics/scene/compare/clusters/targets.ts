/** The buttons of MySQL's half, and its text for screen readers. */
import type {
  MysqlDisk,
  MysqlMachine,
  MysqlModel,
  MysqlServer,
  Side,
  TwoClustersModel,
} from '../../../../analysis/two-clusters/model.ts';
import { quoteRowValue } from '../../../../text/word.ts';
import type { ClusterTarget } from '../../cluster/display.ts';
import { zoneTarget } from '../../cluster/targets.ts';
import { type MysqlLayout, SIDE_NAMES, SIDES, type SidesLayout } from './layout.ts';

export interface TwoClustersTarget extends ClusterTarget {
  /** The side that a click shows in a narrow picture. */
  readonly shows?: Side;
}

const spokenName = ({ names: [name = ''] }: MysqlMachine): string =>
  `MySQL’s ${name.charAt(0).toLowerCase()}${name.slice(1)}`;

export const mysqlTargets = (
  { zones }: MysqlModel,
  layout: MysqlLayout,
): readonly TwoClustersTarget[] =>
  zones.flatMap((zone, k) => {
    const place = layout.zones[k];
    const whole = place && zoneTarget(zone, place);
    const machines = [zone.server, ...zone.disks].flatMap((machine) => {
      const { id, action } = machine;
      const box = layout.cards.get(id)?.box;
      return box && action
        ? {
            ...box,
            id,
            action,
            entity: null,
            name: `${action.on ? 'Restart' : 'Kill'} ${spokenName(machine)}`,
          }
        : [];
    });
    if (!whole) return machines;
    return [
      {
        ...whole,
        id: `mysql:${zone.az}`,
        entity: null,
        name: whole.name.replace('Availability Zone', 'MySQL’s zone'),
      },
      ...machines,
    ];
  });

export const switchTargets = ({ heads }: SidesLayout, shown: Side): readonly TwoClustersTarget[] =>
  SIDES.map((side) => ({
    ...heads[side],
    id: `side:${side}`,
    name: `${side === shown ? 'Showing' : 'Show'} ${SIDE_NAMES[side]}`,
    entity: null,
    shows: side,
  }));

function describeMachine(machine: MysqlServer | MysqlDisk): string {
  const facts = [
    machine.note?.wordings[0] ?? machine.status,
    'record' in machine && machine.record && `${quoteRowValue(machine.record.value)} in its log`,
    machine.page && `${quoteRowValue(machine.page.value)} in its page`,
  ];
  return `${spokenName(machine)}: ${facts.filter(Boolean).join(', ')}.`;
}

export const describeBoth = ({ results, mysql, auroraOnly, caveat }: TwoClustersModel): string =>
  [
    ...SIDES.map((side) => `${SIDE_NAMES[side]}: ${results[side].wordings[0]}.`),
    ...mysql.zones.flatMap(({ server, disks }) => [server, ...disks].map(describeMachine)),
    ...[auroraOnly, ...(caveat ?? [])].flatMap((wordings) => wordings?.[0] ?? []),
  ].join(' ');

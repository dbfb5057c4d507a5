import type { ActorId } from '../engine/effect.ts';
import type { Kernel } from '../engine/kernel/kernel.ts';
import type { BaselineEvent, BaselineSystem } from './baseline-event.ts';
import type { MysqlInstance } from './server/mysql.ts';
import { actorsInZone, INSTANCE_IDS, VOLUME_IDS, ZONES, type Zone } from './topology.ts';

export type BaselineKernel = Kernel<BaselineSystem>;

/** The availability of mirrored MySQL at one moment. */
export interface BaselineView {
  /** True if writes cannot complete. */
  readonly isStopped: boolean;
  readonly isReadable: boolean;
}

/** An actor exists only once it has received a message. */
export const instanceOf = (world: BaselineKernel, id: string) =>
  world.actor(id)?.context as MysqlInstance | undefined;

/** Returns the instances that are serving clients, with their zones. */
export const openInstances = (world: BaselineKernel): readonly (readonly [Zone, MysqlInstance])[] =>
  ZONES.flatMap((zone) => {
    const actor = world.actor(INSTANCE_IDS[zone]);
    return actor?.snapshot.value === 'open'
      ? [[zone, actor.context as MysqlInstance] as const]
      : [];
  });

const isOff = (state: unknown): boolean => state === 'down' || state === 'booting';

/**
 * A write needs an open instance, its volume and that volume's mirror. While the standby is in sync,
 * it also needs the standby instance and both of its volumes.
 */
export function buildBaselineView(world: BaselineKernel): BaselineView {
  const [active] = openInstances(world);
  // No actor exists before the first event, and the system counts as available then.
  if (active === undefined) {
    const hasStarted = world.actor(INSTANCE_IDS.A) !== undefined;
    return { isStopped: hasStarted, isReadable: !hasStarted };
  }
  const [zone, { standby }] = active;
  const isDown = (id: ActorId): boolean => isOff(world.actor(id)?.snapshot.value);
  const neededZones = standby === 'in sync' ? ZONES : [zone];
  return {
    isStopped: neededZones.some((each) => actorsInZone(each).some(isDown)),
    isReadable: !isDown(VOLUME_IDS[zone]),
  };
}

/** These take a machine down or up, or change whether writes wait for the standby. */
const VIEW_CHANGES: readonly BaselineEvent['envelope']['type'][] = [
  'CRASH',
  'RESTORE',
  'BOOTED',
  'OPEN',
  'STEP_DOWN',
  'GIVE_UP',
  'HELLO',
  'READY',
  'SYNCED',
];

export const affectsBaselineView = ({ envelope }: BaselineEvent): boolean =>
  VIEW_CHANGES.includes(envelope.type);

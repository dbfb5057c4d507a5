import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { capitalize, formatCount } from '../../text/format.ts';
import { instanceIn, isOff, isStarting, nodeStatus } from '../components/machines.ts';
import { isControlUp } from '../components/services.ts';
import { nth } from '../components/words.ts';
import { outageOf, zoneIn } from '../components/zones.ts';
import { classifyWriter, startingIn } from './classify.ts';
import type { ClusterStatus, StatusContext } from './contract.ts';
import { findFailoverTarget } from './heir.ts';
import {
  bringBack,
  CONTROL_BACK,
  called,
  type Help,
  reconnect,
  restoreZone,
  suggestReconnectLinks,
} from './help.ts';
import { rescue } from './mending.ts';
import { canRead, reached } from './reach.ts';
import { filledPercent } from './repair.ts';
import { describeRestartingNodes, inGroup, more, repairProgress } from './tell-copies.ts';
import { describePatchStatus } from './tell-patch.ts';

const halted = (
  headline: string,
  why: string,
  awaits: boolean,
  action: Help | null = null,
): ClusterStatus => ({ headline, why, awaits, action, isHalted: true });

const FAIL_OVER: Help = {
  label: 'Fail over',
  act: { op: 'promote', target: null },
  target: 'control',
};

const nameOf = (id: string): string => capitalize(called(id));

/** Whether somebody has yet to answer who can, or the next step needs no more than have. */
function goesOn({ view }: StatusContext, opens: InstanceView): boolean {
  const { recovery } = opens;
  if (!recovery || recovery.phase === 'claiming') return true;
  if (recovery.phase === 'polling' && view.groups.every((group) => canRead(view, group, opens)))
    return true;
  return recovery.groups.some(({ id, answered }) => {
    const group = view.groups[id];
    return group && reached(view, group, opens).some((segment) => !answered.includes(segment.id));
  });
}

/** Somebody opens the volume. */
function describeRecovery(context: StatusContext, opens: InstanceView): ClusterStatus {
  const { view, group, lack, detection } = context;
  const who = nameOf(opens.id);
  if (opens.isolated)
    return halted(
      `${who} cannot recover the volume: it is partitioned.`,
      'After a timeout, the control plane tries another instance.',
      detection.on,
      reconnect(opens.id),
    );
  if (lack === 0) {
    // Copies that lack something have it from each other.
    const reconnectAction = view.hosts.some(({ cutFrom }) => cutFrom.length > 0)
      ? suggestReconnectLinks(view)
      : null;
    const why = 'It asks a read quorum of segments where the redo log ends.';
    return halted(
      `${who} is recovering the volume.`,
      why,
      reconnectAction === null,
      reconnectAction,
    );
  }
  const starting = startingIn(view);
  if (starting.length > 0)
    return halted(
      `${who} cannot recover yet: ${describeRestartingNodes(starting)}.`,
      'Until then, too few segments are available for a quorum.',
      true,
    );
  const which = inGroup(view, group);
  const { action, awaits } = rescue(context);
  const comes = awaits || goesOn(context, opens);
  if (!canRead(view, group, opens)) {
    const says = `${who} cannot recover yet: it needs ${more(lack)}${which}.`;
    return halted(
      says,
      'Without a read quorum, it cannot find where the redo log ends.',
      comes,
      action,
    );
  }
  const percent = filledPercent(view, group);
  const cause = percent === null ? 'no write quorum' : 'repair is in progress';
  // Short enough for two lines on a phone, also while a membership change combines several quorums.
  const missing =
    lack === 1 && 'k' in group.write ? `it needs a ${nth(group.write.k)} segment` : cause;
  const says = `${who} cannot recover yet: ${missing}${which}.`;
  const why =
    percent === null
      ? 'A read quorum shows where the log ends, but truncating the log needs a write quorum.'
      : repairProgress(percent);
  return halted(says, why, comes, action);
}

/** What makes an instance serve that is to write, or whoever else is dead; null where another has to be asked. */
function revival(view: ClusterView, next: InstanceView | undefined): Help | null {
  if (next?.isolated) return reconnect(next.id);
  const dead = next && isOff(next) ? next : view.instances.find(isOff);
  if (!dead) return null;
  const az = outageOf(view, dead.id);
  return az ? restoreZone(az) : bringBack(dead.id);
}

/** No instance is alive, and the control plane cannot create one, because the zone for that is unavailable. */
function blockedFailover(view: ClusterView, next: InstanceView | undefined): ClusterStatus | null {
  const home = zoneIn(view, instanceIn(view, 'W')?.az ?? null);
  if (!home?.unavailable || findFailoverTarget(view)) return null;
  const az = view.zones.find((zone) => !zone.unavailable && !zone.isFull)?.az;
  const create: Help | undefined = az && {
    label: `Create an instance in AZ ${az}`,
    act: { op: 'add-instance', az },
    target: 'control',
  };
  return halted(
    `No writer: Availability Zone ${home.az} is ${home.unavailable === 'outage' ? 'down' : 'partitioned'}.`,
    'There is no replica to promote.',
    false,
    create ?? revival(view, next),
  );
}

/** Nobody writes, and nobody opens the volume yet. */
function describeMissingWriter(context: StatusContext): ClusterStatus {
  const { view, detection, lack } = context;
  const { control, endpoint } = view;
  const next = instanceIn(view, control.failover?.target ?? endpoint.writer);
  const missing = lack > 0 ? rescue(context).action : null;
  if (next && isStarting(next)) {
    const why = next.isNew
      ? 'Creating an instance takes much longer than promoting a replica.'
      : 'Next it asks a read quorum of segments where the redo log ends.';
    return halted(`${nameOf(next.id)} is ${nodeStatus(next).label}.`, why, true, missing);
  }
  const blocked = blockedFailover(view, next);
  if (blocked) return blocked;
  const failoverTarget = findFailoverTarget(view);
  const seconds = detection.instanceUs / 1_000_000;
  if (detection.on && failoverTarget)
    return halted(
      `No writer: ${failoverTarget.id} will be promoted.`,
      `Failover starts after ${formatCount(seconds, 'second')} without a heartbeat, in case the network is just slow.`,
      true,
      // It could not open with too few copies.
      missing,
    );
  const why = 'Storage still has every committed write.';
  return halted('No writer is available.', why, detection.on, revival(view, next) ?? FAIL_OVER);
}

/** Whether an instance that restarts has all it needs to open the volume again. */
const isUnhindered = ({ view, lack }: StatusContext, { isolated }: InstanceView): boolean =>
  lack === 0 && !isolated && !view.control.failover;

/** Somebody opens the volume, or will; null while there is a writer. */
export function describeWriterStatus(context: StatusContext): ClusterStatus | null {
  const { view } = context;
  const { control, endpoint } = view;
  const { state, instance: asker } = classifyWriter(view);
  const hasWriter = state === 'writing';
  const isEndpointCurrent =
    asker?.id === endpoint.writer && control.failover?.phase !== 'reconnecting';
  if (hasWriter && (isEndpointCurrent || isControlUp(view))) return null;
  if (!isControlUp(view)) {
    const who = hasWriter ? `Clients cannot find ${called(asker.id)}` : 'No failover';
    const why = 'The control plane chooses the writer and points the cluster endpoint at it.';
    return halted(`${who}: the control plane is down.`, why, false, CONTROL_BACK);
  }
  if (asker?.patching && isUnhindered(context, asker)) return describePatchStatus(asker);
  return state === 'recovering' ? describeRecovery(context, asker) : describeMissingWriter(context);
}

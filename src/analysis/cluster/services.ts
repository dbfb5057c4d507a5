import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { FailoverPhase } from '../../sim/aurora/volume/control-views.ts';
import { countIssuedLsns } from '../../status/components/issued-lsns.ts';
import { findRestartingTarget } from '../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../status/components/services.ts';
import { formatDuration, formatShortDuration } from '../../text/time.ts';
import type { Context } from './context.ts';
import type { ServiceModel, Wordings } from './model.ts';

const FAILOVER_LABELS: Readonly<Record<FailoverPhase, string>> = {
  detecting: 'detecting the failure',
  electing: 'choosing a new writer',
  recovering: 'waiting for recovery',
  reconnecting: 'updating the endpoint',
};

/** A backup lag of up to this length is normal and is not reported. */
const NORMAL_BACKUP_LAG_US = 3_000_000;

/** Returns the control plane's most urgent activity, or null if it is idle. */
function controlActivity(view: ClusterView): Wordings | null {
  const { control, groups, instances } = view;
  const { failover, growing, patching, withoutZone } = control;
  if (failover?.isBlocked) return ['failover blocked, no instance', 'failover blocked'];
  // The new writer opens before its report reaches the control plane.
  const isOpen = instances.some(
    ({ id, role, state }) => id === failover?.target && role === 'writer' && state === 'open',
  );
  if (failover?.phase === 'recovering' && isOpen) return ['redirecting clients', 'redirecting'];
  const target = findRestartingTarget(view);
  if (target) return [`waiting for ${target.id} to restart`, 'failover'];
  if (failover) return [FAILOVER_LABELS[failover.phase], 'failover'];
  if (growing) return [`adding group ${growing.group}`, 'growing'];
  const [repaired, ...others] = groups.filter(({ places }) =>
    places.some(({ replacement }) => replacement),
  );
  if (others.length > 0) return [`repairing ${others.length + 1} groups`, 'repairing'];
  if (repaired) return [`repairing group ${repaired.id}`, 'repairing'];
  const [next] = patching;
  if (next) return [`patching ${next}, ${patching.length - 1} left`, `patching ${next}`];
  return withoutZone && [`3 of 4 quorum without AZ ${withoutZone}`, '3 of 4 quorum'];
}

function controlPlane(view: ClusterView): ServiceModel {
  const id = 'control';
  if (!isControlPlaneUp(view))
    return { id, state: 'down', wordings: ['Control plane: down', 'down'] };
  const activity = controlActivity(view);
  if (!activity) return { id, state: 'idle', wordings: ['Control plane'] };
  const named = activity.map((each) => `Control plane: ${each}`);
  return { id, state: 'busy', wordings: [...named, 'Control plane', ...activity] };
}

function objectStore(view: ClusterView): ServiceModel | null {
  const { store, timeUs, flights, control, volume } = view;
  if (!store) return null;
  const lagUs = timeUs - store.restorableToUs;
  // A backup waits for the writer's VDL, so the lag during a failover is normal too.
  const isBehind =
    !control.failover && countIssuedLsns(volume.ranges, store.backedUpTo, volume.vdl) > 0;
  if (isBehind && lagUs > NORMAL_BACKUP_LAG_US)
    return {
      id: 'S3',
      state: 'busy',
      wordings: [`S3: ${formatShortDuration(lagUs)} behind`, 'S3'],
    };
  // A failover is not about backups, which would only flicker beside it.
  const isReceiving = !control.failover && flights.some(({ kind }) => kind === 'backup');
  return { id: 'S3', state: isReceiving ? 'busy' : 'idle', wordings: ['S3 backup', 'S3'] };
}

function restoredVolume({ restored }: ClusterView): ServiceModel | null {
  if (!restored) return null;
  const { state, asOfUs, percent } = restored;
  const wordings =
    state === 'open'
      ? [`Volume restored as of ${formatDuration(asOfUs)}`, 'restored']
      : [`Restoring a volume: ${percent}%`, `${percent}%`];
  return { id: 'restored', state: 'busy', wordings };
}

/** Returns the services that are acting, or all of them on request. */
export function deriveServices({ view, shows, hides, options }: Context): readonly ServiceModel[] {
  if (hides('services')) return [];
  const hasOpenNode = view.hosts.some(({ id }) => id === options.opened?.id);
  return [controlPlane(view), restoredVolume(view), objectStore(view)].flatMap((service) =>
    service &&
    (service.state !== 'idle' || shows('services') || (hasOpenNode && service.id === 'S3'))
      ? service
      : [],
  );
}

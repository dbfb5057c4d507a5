import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { FailoverPhase } from '../../../sim/aurora/volume/control-views.ts';
import { isControlPlaneUp, serviceStatus } from '../../../status/components/services.ts';
import { formatShortDuration } from '../drawing/quantity-text.ts';

/**
 * A service's status text. `variants` are ordered longest first, and the first that fits is drawn.
 */
export interface ServiceStatusLabel {
  readonly variants: readonly string[];
  readonly tone: 'busy' | 'fail';
}

const FAILOVER_LABELS: Readonly<Record<FailoverPhase, string>> = {
  detecting: 'detecting the failure',
  electing: 'choosing a new writer',
  recovering: 'waiting for recovery',
  reconnecting: 'updating the endpoint',
};

/**
 * Returns the label variants for the control plane's most urgent activity, or null if it is idle.
 */
function controlActivityLabels({ control, groups }: ClusterView): readonly string[] | null {
  const { failover, growing, patching, withoutZone } = control;
  if (failover?.isBlocked) return ['failover blocked: no instance', 'failover blocked', 'blocked'];
  if (failover) return [FAILOVER_LABELS[failover.phase], 'failover'];
  if (growing) return [`adding PG ${growing.group}`, 'growing'];
  const group = groups.find(({ places }) => places.some(({ replacement }) => replacement));
  const place = group?.places.find(({ replacement }) => replacement);
  if (group && place?.replacement) {
    const { member, percent } = place.replacement;
    const progress = `${place.member} → ${member}, ${percent}%`;
    return [`repairing PG ${group.id}: ${progress}`, `repairing: ${percent}%`, 'repairing'];
  }
  const [next] = patching;
  if (next) return [`patching ${next}, ${patching.length - 1} left`, `patching ${next}`];
  return withoutZone
    ? [`3 of 4 quorum without AZ ${withoutZone}`, '3 of 4 quorum', '3 of 4']
    : null;
}

function controlPlaneLabel(view: ClusterView): ServiceStatusLabel | null {
  if (!isControlPlaneUp(view))
    return { variants: ['control plane down', 'control down', 'down'], tone: 'fail' };
  const variants = controlActivityLabels(view);
  return variants && { variants, tone: 'busy' };
}

/** A backup lag of up to this length is normal and is not reported. */
const NORMAL_BACKUP_LAG_US = 3_000_000;

function backupLagLabel({ store, timeUs }: ClusterView): ServiceStatusLabel | null {
  const lagUs = store ? timeUs - store.restorableToUs : 0;
  if (store === null || store.behind === 0 || lagUs <= NORMAL_BACKUP_LAG_US) return null;
  const lagText = formatShortDuration(lagUs);
  return { variants: [`S3 backup is ${lagText} behind`, `S3 lag ${lagText}`], tone: 'busy' };
}

function restoredVolumeLabel(view: ClusterView): ServiceStatusLabel | null {
  const { restored } = view;
  if (restored === null) return null;
  if (serviceStatus(view, 'restored')?.name === 'healthy')
    return {
      variants: [`restored as of ${formatShortDuration(restored.asOfUs)}`, 'restored'],
      tone: 'busy',
    };
  return { variants: [`restoring: ${restored.percent}%`, `${restored.percent}%`], tone: 'busy' };
}

const LABEL_BY_SERVICE = {
  control: controlPlaneLabel,
  S3: backupLagLabel,
  restored: restoredVolumeLabel,
} as const;

/** Returns a service's status label, or null if it has nothing to report. */
export const serviceStatusLabel = (view: ClusterView, id: string): ServiceStatusLabel | null =>
  id in LABEL_BY_SERVICE ? LABEL_BY_SERVICE[id as keyof typeof LABEL_BY_SERVICE](view) : null;

export const servicesWithStatusLabel = (view: ClusterView): readonly string[] =>
  Object.keys(LABEL_BY_SERVICE).filter((id) => serviceStatusLabel(view, id) !== null);

import type { ControlPlaneView } from '../volume/control-views.ts';
import type { ClusterView, InstanceView } from './view.ts';
import { getControlPlane, getCurrentWriter, type World } from './view-actors.ts';
import { objectStoreView, restoredVolumeView } from './view-backup.ts';
import { maintenanceView, suspectedHosts } from './view-members.ts';
import { endpointView, failureDetectionView } from './view-recovery.ts';

type ServiceViews = Pick<ClusterView, 'control' | 'endpoint' | 'store' | 'restored'>;

/**
 * Builds the views of the control plane, the cluster endpoint, the backup and the restored volume.
 */
export function serviceViews(world: World, instances: readonly InstanceView[]): ServiceViews {
  const { vdl } = getCurrentWriter(world).context.volume;
  const { chart, state, context } = getControlPlane(world);
  const detection = failureDetectionView(world);
  return {
    control: {
      state: state === 'unavailable' ? 'unavailable' : 'available',
      chart,
      ...detection,
      suspects: [...detection.suspects, ...suspectedHosts(world)],
      ...maintenanceView(world),
      growing: volumeGrowthView(world),
      growthQueue: context.growthQueue,
      groupCount: context.repair.groups,
    },
    endpoint: endpointView(world, instances),
    store: objectStoreView(world, vdl),
    restored: restoredVolumeView(world),
  };
}

/**
 * Returns the protection group being added and the geometry epoch that will include it, or null if
 * the volume is not growing.
 */
function volumeGrowthView(world: World): ControlPlaneView['growing'] {
  const { growth, geometryEpoch } = getControlPlane(world).context;
  return growth === null ? null : { group: growth.group, epoch: geometryEpoch + 1 };
}

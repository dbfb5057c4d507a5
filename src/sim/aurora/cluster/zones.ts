import { engineHasRule } from '../settings/engine-version.ts';
import { AZS, type Az } from '../volume/topology.ts';
import type { NetworkState } from './network.ts';

/**
 * Returns the Availability Zones that are down or partitioned. No instance can be created in them.
 */
export const unavailableZones = ({ cluster, outages, isolated }: NetworkState): readonly Az[] =>
  engineHasRule(cluster.config.engine, 'no instance in a failed zone')
    ? AZS.filter((az) => outages.includes(az) || isolated.includes(az))
    : [];

import { engineHasRule } from '../settings/engine-version.ts';
import { AZS, type Az } from '../volume/topology.ts';
import type { NetworkState } from './network.ts';

/** Availability Zones in which no instance can be created: those without power, and those that are partitioned. */
export const unavailableZones = ({ cluster, outages, isolated }: NetworkState): readonly Az[] =>
  engineHasRule(cluster.config.engine, 'no instance in a failed zone')
    ? AZS.filter((az) => outages.includes(az) || isolated.includes(az))
    : [];

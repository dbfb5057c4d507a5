import { useState } from 'react';
import { extrapolateFleet } from '../../../../analysis/fleet/extrapolate-fleet.ts';
import { fleetFromView, type StorageFleet } from '../../../../analysis/fleet/fleet.ts';
import {
  computeRepairProgress,
  type RepairProgress,
} from '../../../../analysis/fleet/repair-progress.ts';
import type { RunPlayer } from '../../../../app/run/run-player.ts';
import type { FleetScale } from '../../../../app/store/app-store.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { type GroupPagesLookup, usePageOwners } from '../../hooks/use-page-owners.ts';

/**
 * Returns a key made of everything that an extrapolated fleet depends on: its size, the quorum
 * model, host states, slots removed from the quorum, and repair progress.
 */
const fleetCacheKey = (
  { hosts, volume, groups }: ClusterView,
  size: number,
  repairs: RepairProgress,
): string =>
  [
    size,
    volume.model,
    ...hosts.map(({ id, state, isolated }) => `${id}${state}${isolated}`),
    ...(groups[0]?.places ?? []).map(({ struck }) => struck),
    JSON.stringify(repairs),
  ].join(' ');

/** Caches the most recent fleet until its inputs change. */
class FleetCache {
  #view: ClusterView | null = null;
  #scale: FleetScale = 'live';
  #key = '';
  #fleet: StorageFleet | null = null;

  get(player: RunPlayer, scale: FleetScale, pages: GroupPagesLookup): StorageFleet {
    const view = player.view();
    if (this.#fleet && view === this.#view && scale === this.#scale) return this.#fleet;
    this.#view = view;
    this.#scale = scale;
    this.#fleet = scale === 'live' ? fleetFromView(view, pages) : this.#extrapolate(player, scale);
    return this.#fleet;
  }

  #extrapolate(player: RunPlayer, size: number): StorageFleet {
    const view = player.view();
    const applied = player.run().interventions.filter(({ at }) => at.timeUs <= view.timeUs);
    const { config } = player.run().scenario;
    const repairs = computeRepairProgress(view, applied, config);
    const key = `${config.placement} ${fleetCacheKey(view, size, repairs)}`;
    if (this.#fleet?.extrapolated && key === this.#key) return this.#fleet;
    this.#key = key;
    return extrapolateFleet(view, config, size, repairs);
  }
}

/**
 * Returns a function that gives the current fleet. It returns the same object until the fleet's
 * inputs change.
 */
export function useFleet(scale: FleetScale): () => StorageFleet {
  const { player } = usePage();
  const [cache] = useState(() => new FleetCache());
  const owners = usePageOwners();
  return () => cache.get(player, scale, (group) => owners().groupPages(group));
}

import { changesPageOwnership } from '../../analysis/cluster/pages/page-allocation.ts';
import { PageOwnerIndex } from '../../analysis/cluster/pages/page-owners.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import {
  comparisonOptionsFor,
  initialVolumeSpec,
} from '../../sim/aurora/settings/instance-settings.ts';
import { bootstrapVolume } from '../../sim/database/volume.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

/**
 * Provides the index of page owners at the playhead. The index is cached until page ownership
 * changes.
 */
export class PageOwnersReader {
  #config: ClusterConfig | null = null;
  #last: AuroraEvent | null = null;
  #owners: PageOwnerIndex | null = null;

  current(player: ReadonlyPlayer): PageOwnerIndex {
    const { config } = player.run().scenario;
    const events = player.landmarks().filter(changesPageOwnership);
    const last = events.at(-1) ?? null;
    // Editing the run at an earlier position recreates all later event objects, so comparing the
    // last event is enough to detect a change in any event.
    if (this.#owners === null || config !== this.#config || last !== this.#last) {
      this.#config = config;
      this.#last = last;
      this.#owners = new PageOwnerIndex(
        bootstrapVolume(initialVolumeSpec(config), config, comparisonOptionsFor(config.engine)),
        config,
        events,
      );
    }
    return this.#owners;
  }
}

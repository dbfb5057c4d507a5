import { changesPageOwnership } from '../../analysis/cluster/pages/page-allocation.ts';
import { PageOwnerIndex } from '../../analysis/cluster/pages/page-owners.ts';
import { createMemo } from '../../base/memoize.ts';
import {
  comparisonOptionsFor,
  initialVolumeSpec,
} from '../../sim/aurora/settings/instance-settings.ts';
import { bootstrapVolume } from '../../sim/database/volume.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

export class PageOwnersReader {
  readonly #memo = createMemo<PageOwnerIndex>();

  current(player: ReadonlyPlayer): PageOwnerIndex {
    const { config } = player.run().scenario;
    const events = player.landmarks().filter(changesPageOwnership);
    // Editing the run at an earlier position recreates all later event objects, so comparing the
    // last event is enough to detect a change in any event.
    return this.#memo([config, events.at(-1)], () => {
      const volume = bootstrapVolume(
        initialVolumeSpec(config),
        config,
        comparisonOptionsFor(config.engine),
      );
      return new PageOwnerIndex(volume, config, events);
    });
  }
}

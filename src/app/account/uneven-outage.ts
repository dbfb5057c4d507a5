import {
  type BothSystems,
  describeUnevenOutage,
  describeUnevenRace,
} from '../../analysis/account/mysql/uneven-outage.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import type { MirroredMysqlRun } from '../compare/mysql-run.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';

/**
 * Returns why the outage at the playhead does not compare the two systems, or null if it does.
 * Without one, it asks the same of any outage that the race from `raceFromUs` has met.
 */
export function findUnevenOutage(
  player: RunPlayer,
  mirrored: MirroredMysqlRun,
  raceFromUs?: Micros,
): string | null {
  const { clients } = mirrored;
  if (!clients) return null;
  const both: BothSystems = {
    run: player.run(),
    at: player.position(),
    aurora: diagnosePlayer(player),
    mysql: clients.series,
    writerAt(at) {
      const id = player.writerAt(at);
      return { id, az: player.view().instances.find((each) => each.id === id)?.az };
    },
  };
  if (both.aurora.writes === 'wait' || mirrored.view()?.isStopped)
    return describeUnevenOutage(both);
  return raceFromUs === undefined ? null : describeUnevenRace(both, endOfInstant(raceFromUs));
}

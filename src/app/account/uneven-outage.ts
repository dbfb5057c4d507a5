import { describeUnevenOutage } from '../../analysis/account/mysql/uneven-outage.ts';
import type { MirroredMysqlRun } from '../run/mysql-run.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';

/** Returns why the outage at the playhead does not compare the two systems, or null if it does. */
export function findUnevenOutage(player: RunPlayer, mirrored: MirroredMysqlRun): string | null {
  const [aurora, { clients }] = [diagnosePlayer(player), mirrored];
  if (!clients || (aurora.writes !== 'wait' && !mirrored.view()?.isStopped)) return null;
  const { instances } = player.view();
  return describeUnevenOutage({
    run: player.run(),
    at: player.position(),
    aurora,
    mysql: clients.series,
    writerAt(at) {
      const id = player.writerAt(at);
      return { id, az: instances.find((each) => each.id === id)?.az };
    },
  });
}

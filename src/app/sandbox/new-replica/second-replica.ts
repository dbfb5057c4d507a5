/** Repeats the fault that led to a failover, in a cluster that has a second replica by then. */

import { nextReplicaZone } from '../../../analysis/cluster/replicas/offer.ts';
import { addInstanceAct, QUICK_LAUNCH_US } from '../../../scenario/acts/click-action.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import { readAftermath } from '../healing/aftermath.ts';

/** After its launch, the replica attaches to the writer, and gets its first reads. */
const WARM_UP_US = seconds(2);

/** A replica needs a writer to attach to, so the fault has to move. One Undo restores the earlier run. */
export async function repeatWithSecondReplica(player: RunPlayer): Promise<void> {
  const act = readAftermath(player)?.act;
  const fault = player.run().interventions.find((each) => each.act === act);
  if (!fault) return;
  player.seek(fault.at);
  if (!(await player.settled())) return;
  const view = player.view();
  const spared = view.zones.filter(({ az }) => !('az' in fault.act) || fault.act.az !== az);
  const zone = nextReplicaZone(view, spared);
  if (zone) {
    const timeUs = fault.at.timeUs + QUICK_LAUNCH_US + WARM_UP_US;
    player.interveneAll(
      [
        { at: fault.at, act: addInstanceAct(zone.az, view) },
        { at: { timeUs, n: 0 }, act: fault.act },
      ],
      endOfInstant(timeUs),
    );
  }
  if (await player.settled()) player.play();
}

import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Diagnosis } from '../../status/cluster/condition.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

const diagnoses = new WeakMap<ClusterView, Diagnosis>();

/** Returns the diagnosis at the playhead. The caption and the controls share it. */
export function diagnosePlayer(player: ReadonlyPlayer): Diagnosis {
  const view = player.view();
  const network = player.inspect((world) => world.network);
  const diagnosis = diagnoses.get(view) ?? diagnose(view, network, player.lostCommitCount());
  diagnoses.set(view, diagnosis);
  return diagnosis;
}

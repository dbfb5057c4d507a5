import type { LogMarker } from '../../../analysis/cluster-model/model.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import type { ClusterChoice } from '../cluster-renderer.ts';
import { findWordWrite } from '../main-path/word-requests.ts';
import { isWordRun } from '../main-path/word-run.ts';
import type { QuestionMoment } from '../question.ts';
import { formatUsAsMs, HIGH_LAG_US, replicaLagHistory, replicaLagUs } from './lag-history.ts';
import { latestRead } from './word-steps.ts';

/** At this scale, the read point of a slow replica is still within the logs. */
const lsnsPerColumn = ({ run }: QuestionMoment): number => (isWordRun(run) ? 3 : 10);

/** Labels the replica with its lag, and marks its read point in the logs that it shares. */
export function chooseReplicaLagPicture(moment: QuestionMoment): ClusterChoice {
  const history = replicaLagHistory(moment);
  const base: ClusterChoice = {
    show: ['axis', 'replica wires'],
    hide: ['acks', 'count'],
    // An opened machine shows single records.
    ...(!moment.opened && { lsnsPerColumn: lsnsPerColumn(moment) }),
  };
  if (!history || !isNodeReachable(history.replica)) return base;
  const { id, readPoint } = history.replica;
  const lagUs = replicaLagUs(history, moment.view.timeUs);
  const [lag, tone] = [formatUsAsMs(lagUs), lagUs > HIGH_LAG_US ? 'warn' : 'page'] as const;
  const marker: LogMarker = {
    id: 'read-point',
    lsn: readPoint,
    wordings: [`${id}’s read point: ${readPoint}`, `${id}: ${readPoint}`],
    tone: 'page',
    isDashed: true,
  };
  const [write, select] = [findWordWrite(moment), latestRead(moment)];
  return {
    ...base,
    ...(write && { write, select, follows: select ? 'read' : 'write', hide: ['acks', 'services'] }),
    markers: [marker],
    notes: { [id]: { wordings: [`replica lag: ${lag}`, `lag: ${lag}`], tone } },
  };
}

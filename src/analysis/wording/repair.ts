/** Words what holds up a repair. Except where noted, these are clauses. */
import type { RepairObstacle } from '../../status/components/repair-outlook.ts';
import { capitalize } from '../../text/format.ts';

export function describeObstacle(obstacle: RepairObstacle): string {
  const inZone = `a copy stays in its zone, and AZ ${'az' in obstacle ? obstacle.az : ''}`;
  return {
    'no-control-plane': 'the control plane, which replaces nodes, is down',
    'no-read-quorum': 'repair needs a read quorum',
    'unseen-commits': 'the failed nodes are a write quorum, so they alone could hold a commit',
    'cut-links': 'a partition separates the spare node from every copy',
    'zone-unavailable': `${inZone} is unavailable`,
    'no-spare': `${inZone} has no spare node`,
    'detection-off': 'this scenario has failure detection turned off',
    unnoticed: 'the writer notices a failed node by its missing acks',
  }[obstacle.kind];
}

const SEQUELS: Partial<Record<RepairObstacle['kind'], string>> = {
  'no-read-quorum': ' The copies that are left could all have missed a commit.',
  unnoticed: ' Send a write first.',
};

/** Returns whole sentences, for a caption that is about the obstacle. */
export const explainObstacle = (obstacle: RepairObstacle): string =>
  `${capitalize(describeObstacle(obstacle))}.${SEQUELS[obstacle.kind] ?? ''}`;

export const describeStuckCopy = (obstacle: RepairObstacle): string =>
  `a new copy cannot join: ${describeObstacle(obstacle)}`;

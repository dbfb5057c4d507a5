/** Words what holds up a repair. Except where noted, these are clauses. */
import type { RepairObstacle } from '../../status/components/repair-outlook.ts';
import { capitalize } from '../../text/format.ts';

export function describeObstacle(obstacle: RepairObstacle): string {
  switch (obstacle.kind) {
    case 'no-control-plane':
      return 'the control plane, which replaces nodes, is down';
    case 'no-read-quorum':
      return 'repair needs a read quorum';
    case 'unseen-commits':
      return 'the failed nodes are a write quorum, so they alone could hold a commit';
    case 'cut-links':
      return 'a partition separates the spare node from every copy';
    case 'zone-unavailable':
      return `a copy stays in its zone, and AZ ${obstacle.az} is unavailable`;
    case 'no-spare':
      return `a copy stays in its zone, and AZ ${obstacle.az} has no spare node`;
    case 'detection-off':
      return 'this scenario has failure detection turned off';
    case 'unnoticed':
      return 'the writer notices a failed node by its missing acks';
  }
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

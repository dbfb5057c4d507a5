/** Words the reads that a replica answered while it lacked redo that was overdue. */

import { greatest } from 'd3-array';
import { memoize } from '../../../base/memoize.ts';
import { OVERDUE_LAG_US } from '../../../sim/database/reads/replica-lag.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { formatSpan } from '../../../text/time.ts';
import type { Period } from '../../events/period.ts';
import { lengthOf } from '../../events/period.ts';
import type { ReadRoutes } from '../clients/experience.ts';
import { countUntil } from '../clients/series.ts';
import type { ReplicaLag } from './machine.ts';

interface Facts {
  readonly replicas: readonly ReplicaLag[];
  readonly readRoutes: ReadRoutes | null;
  readonly untilUs: Micros;
}

/** It begins when the oldest redo that the replica lacked became durable, so its length is the lag. */
interface StalePeriod extends Period {
  readonly id: string;
}

function hasAnswered({ answered }: ReadRoutes, { id, fromUs, toUs }: StalePeriod): boolean {
  for (let index = countUntil(answered, endOfInstant(fromUs + OVERDUE_LAG_US)); ; index++) {
    const read = answered.at(index);
    if (!read || read.timeUs > toUs) return false;
    if (read.instance === id) return true;
  }
}

const listStalePeriods = memoize(({ replicas, readRoutes, untilUs }: Facts) =>
  replicas
    .flatMap(({ id, lags, behindSinceUs }): readonly StalePeriod[] => [
      ...lags.flatMap(({ max: { timeUs, value } }) =>
        value >= OVERDUE_LAG_US ? { id, fromUs: timeUs - value, toUs: timeUs, isOpen: false } : [],
      ),
      ...(behindSinceUs === null
        ? []
        : [{ id, fromUs: behindSinceUs, toUs: untilUs, isOpen: true }]),
    ])
    .filter((period) => readRoutes && hasAnswered(readRoutes, period)),
);

/**
 * Of the replicas that began to fall behind between two times, names one that is still behind or,
 * if none is, the one that fell furthest.
 */
export function describeStaleReads(facts: Facts, fromUs = 0, toUs = Infinity): string | null {
  const periods = listStalePeriods(facts).filter(
    (each) => fromUs <= each.fromUs && each.fromUs < toUs,
  );
  const open = periods.filter(({ isOpen }) => isOpen);
  const worst = greatest(open.length > 0 ? open : periods, lengthOf);
  if (!worst) return null;
  const lag = formatSpan(lengthOf(worst));
  return `${worst.id} ${worst.isOpen ? 'is' : 'fell'} ${lag} behind, and its reads were stale`;
}

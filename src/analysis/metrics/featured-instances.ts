/** Among many instances, the views name those that the reader touched last, and sum up the rest. */

import { memoize } from '../../base/memoize.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { MAX_FEW_INSTANCES } from '../../status/components/nodes.ts';
import type { Account, AccountEntry } from '../account/account.ts';
import { targetsOf } from '../account/actions/action.ts';

const MAX_FEATURED = 3;

const actsOf = ({ action }: AccountEntry): readonly Act[] =>
  action?.status === 'applied' ? action.interventions.map(({ act }) => act) : [];

/** Returns the replicas that the reader touched last before a time, the latest first. */
export function touchedReplicas(account: Account, untilUs: Micros): readonly string[] {
  const entries = account.entries.filter(({ at, isAhead }) => !isAhead && at.timeUs <= untilUs);
  // The reader may have added every replica, so only the newest counts.
  const addition = entries.findLast((entry) => actsOf(entry)[0]?.op === 'add-instance');
  const ids = entries.flatMap((entry) =>
    entry === addition ? (entry.starts?.at(-1)?.machine ?? []) : actsOf(entry).flatMap(targetsOf),
  );
  const isReplica = (id: string): boolean =>
    account.machines.some(
      (each) => each.id === id && each.spans.some(({ role }) => role === 'replica'),
    );
  return [...new Set(ids.toReversed())].filter(isReplica).slice(0, MAX_FEATURED);
}

/** Returns the replicas that Metrics shows on their own, or null if there are so few that all are. */
const featuredReplicas = memoize((account: Account): readonly string[] | null => {
  const instances = account.machines.filter(({ spans }) => spans[0]?.role !== 'storage');
  return instances.length > MAX_FEW_INSTANCES ? touchedReplicas(account, account.untilUs) : null;
});

export const isFeatured = (account: Account, id: string): boolean =>
  featuredReplicas(account)?.includes(id) ?? true;

/** Names the replicas that are not featured, such as “13 others”. */
export const nameRest = (count: number, hasNamed: boolean): string =>
  `${count} ${hasNamed ? 'other' : 'replica'}${count === 1 ? '' : 's'}`;

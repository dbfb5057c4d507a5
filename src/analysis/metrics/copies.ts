/** The copies that the writer can reach in the group that is worst off, from the cluster's diagnoses. */

import { memoize } from '../../base/memoize.ts';
import { type CopyCount, worstCount } from '../../status/cluster/group-copies.ts';
import type { Account } from '../account/account.ts';
import type { ClusterState } from '../account/cluster/cluster-state.ts';
import type { Period } from '../events/period.ts';

export interface CopiesStep extends Period {
  readonly count: CopyCount;
}

const worstOf = memoize(({ groups }: ClusterState) => worstCount(groups, groups.length));

const keyOf = (count: CopyCount): string => {
  const { left, copies, writeQuorum, shortfall, isRecoverable, groupCount, groups } = count;
  return [left, copies, writeQuorum, shortfall, isRecoverable, groupCount, ...groups].join();
};

export const copiesStepsOf = memoize(({ states, untilUs }: Account): readonly CopiesStep[] => {
  const changes: { readonly fromUs: number; readonly count: CopyCount }[] = [];
  for (const state of states) {
    const count = worstOf(state);
    if (changes.at(-1)?.fromUs === state.at.timeUs) changes.pop();
    const last = changes.at(-1);
    if (count && (!last || keyOf(last.count) !== keyOf(count)))
      changes.push({ fromUs: state.at.timeUs, count });
  }
  return changes.map((change, k) => {
    const next = changes[k + 1];
    return { ...change, toUs: next?.fromUs ?? untilUs, isOpen: !next };
  });
});

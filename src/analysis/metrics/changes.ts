import { sort } from 'd3-array';
import { memoize } from '../../base/memoize.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { Account } from '../account/account.ts';
import { copiesStepsOf } from './copies.ts';
import { lanesOf } from './lanes.ts';
import { edgesOf, outagesOf } from './periods.ts';

/** Returns the run's ends, and each time at which an entry or a change of state lies between them. */
export const changeTimesOf = memoize((account: Account): readonly Micros[] => {
  const { entries, untilUs } = account;
  const periods = [
    ...outagesOf(account),
    ...copiesStepsOf(account),
    ...lanesOf(account).flatMap(({ spans }) => spans),
  ];
  const times = [0, untilUs, ...edgesOf(periods), ...entries.map(({ at }) => at.timeUs)];
  return sort(new Set(times.filter((us) => us <= untilUs)));
});

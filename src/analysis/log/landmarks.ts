/** Places the account's actions and outages in the log. */

import { bisector } from 'd3-array';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { knownVdl } from '../../status/components/durable-lsn.ts';
import { runningReplicas } from '../../status/components/nodes.ts';
import type { AccountEntry } from '../account/account.ts';
import { stopCauseAt } from '../account/stop-cause.ts';
import type { RedoRecordHistory } from './log-history.ts';
import type { LogAction, LogSource, LogStop } from './model.ts';

const byIssueTime = bisector(({ issuedUs }: RedoRecordHistory) => issuedUs);

function committedLsnAt({ account, firstLsn }: LogSource, us: Micros): Lsn {
  const count = account?.commits.firstIndex(({ timeUs }) => timeUs > us);
  return (count && account?.commits.at(count - 1)?.lsn) || firstLsn;
}

/** Returns where the log ended at a time. Before the history begins, the latest commit stands for that. */
export function lsnAt(source: LogSource, us: Micros): Lsn {
  const { entries, recoveries } = source.history;
  return Math.max(
    entries[byIssueTime.right(entries, us) - 1]?.lsn ?? 0,
    recoveries.findLast(({ atUs }) => atUs < us)?.upTo ?? 0,
    committedLsnAt(source, us),
  );
}

export function findDurableLsn(source: LogSource): Lsn {
  const { view, history } = source;
  return (
    knownVdl(view) ??
    Math.max(
      history.entries.findLast(({ volumeDurableUs }) => volumeDurableUs !== null)?.lsn ?? 0,
      view.volume.ranges.at(-1)?.upTo ?? 0,
      committedLsnAt(source, view.timeUs),
      ...runningReplicas(view).map(({ readPoint }) => readPoint),
    )
  );
}

const hasHappened = ({ action, at, isAhead }: AccountEntry, { timeUs }: ClusterView): boolean =>
  action?.status === 'applied' && !isAhead && at.timeUs <= timeUs;

export const placeActions = (source: LogSource): readonly LogAction[] =>
  (source.account?.entries ?? [])
    .filter((entry) => hasHappened(entry, source.view))
    .flatMap(({ action, at, label }) =>
      action ? { number: action.number, label, afterLsn: lsnAt(source, at.timeUs) } : [],
    );

export function placeStops(source: LogSource): readonly LogStop[] {
  const { account, view } = source;
  const { timeUs, volume } = view;
  if (!account) return [];
  return account.writes.flatMap((stop) => {
    const { kind, fromUs, toUs, caveat } = stop;
    if (kind !== 'stopped' || fromUs >= timeUs) return [];
    const [afterLsn, endLsn] = [lsnAt(source, fromUs), lsnAt(source, toUs)];
    // The first write after a recovery ends the outage, but its records did not wait.
    const recovery = volume.ranges.findLast(({ upTo }) => afterLsn < upTo && upTo <= endLsn);
    const lastLsn = stop.isOpen || toUs > timeUs ? Infinity : (recovery?.upTo ?? endLsn);
    const cause = stopCauseAt(stop, timeUs);
    return { afterLsn, lastLsn, lengthUs: Math.min(toUs, timeUs) - fromUs, cause, caveat };
  });
}

/** Places the account's actions and outages, and the reader's writes, in the log. */

import { bisector } from 'd3-array';
import { isRecordAnnulled, segmentsStoring } from '../../sim/aurora/view/record-state.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { knownVdl } from '../../status/components/durable-lsn.ts';
import { runningReplicas } from '../../status/components/nodes.ts';
import { quoteWord } from '../../text/word.ts';
import type { AccountEntry } from '../account/account.ts';
import { rowChangeOf } from '../requests/row/row-change.ts';
import type { WriteLifecycle } from '../requests/write/write-lifecycle.ts';
import { hasLostDisk } from './copy-state.ts';
import type { RedoRecordHistory } from './log-history.ts';
import type { LogAction, LogCopies, LogSource, LogStop, OwnWrite } from './model.ts';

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
  const { timeUs, volume } = source.view;
  return (source.account?.writes ?? []).flatMap((stop) => {
    const { kind, fromUs, toUs, cause, caveat } = stop;
    if (kind !== 'stopped' || fromUs >= timeUs) return [];
    const [afterLsn, endLsn] = [lsnAt(source, fromUs), lsnAt(source, toUs)];
    // The first write after a recovery ends the outage, but its records did not wait.
    const recovery = volume.ranges.findLast(({ upTo }) => afterLsn < upTo && upTo <= endLsn);
    const lastLsn = stop.isOpen || toUs > timeUs ? Infinity : (recovery?.upTo ?? endLsn);
    return { afterLsn, lastLsn, lengthUs: Math.min(toUs, timeUs) - fromUs, cause, caveat };
  });
}

/** A lifecycle ends with its reply, so the view decides what a later fault has done to the write. */
function fateOf(view: ClusterView, write: WriteLifecycle, durableLsn: Lsn): OwnWrite['fate'] {
  const { groups, commitLsn, isRolledBack, isDiscarded } = write;
  if (groups.some(({ id, lastLsn }) => isRecordAnnulled(view, lastLsn, id))) return 'annulled';
  if (isRolledBack || isDiscarded) return 'rolled back';
  if (commitLsn === null) return 'uncommitted';
  return commitLsn <= durableLsn ? 'committed' : 'waits';
}

function longWaitUs({ steps, sinceUs }: WriteLifecycle, limitUs = Infinity): Micros {
  // The user's own pause within a transaction is not a wait.
  if (steps.some(({ kind }) => kind === 'open')) return 0;
  const us = (steps.find(({ kind }) => kind === 'answered')?.at.timeUs ?? sinceUs) - sinceUs;
  return us >= limitUs ? us : 0;
}

export function findUnloggedWord({ account, writes, view }: LogSource): LogCopies['unloggedWord'] {
  const { action, answer } =
    account?.entries.findLast((each) => each.action?.word && hasHappened(each, view)) ?? {};
  const statements = action?.interventions.flatMap(({ act }) =>
    act.op === 'sql' ? act.statements : [],
  );
  const write = writes.find(({ statement }) => statements?.includes(statement));
  const isWaiting = !answer || answer.at.timeUs > view.timeUs;
  const isUnlogged = write ? write.records.length === 0 : isWaiting;
  return action?.word && isUnlogged ? { name: quoteWord(action.word), isWaiting } : null;
}

export const placeOwnWrites = (
  { view, writes, account }: LogSource,
  durableLsn: Lsn,
): readonly OwnWrite[] =>
  writes.flatMap((lifecycle) => {
    const change = rowChangeOf(lifecycle);
    const rowLsn = change?.lsn ?? lifecycle.records[0] ?? 0;
    const progress = lifecycle.groups.find(({ records }) => records.includes(rowLsn));
    const group = progress && view.groups[progress.id];
    if (!group) return [];
    const at = progress.records.indexOf(rowLsn);
    const neighbors = progress.records.filter((lsn, k) => lsn - rowLsn === k - at);
    const copyCount = segmentsStoring(view, group, rowLsn).filter((s) => !hasLostDisk(s)).length;
    const [fate, value] = [fateOf(view, lifecycle, durableLsn), change?.after ?? null];
    return {
      ...{ group: group.id, rowLsn, copyCount, lifecycle },
      waitUs: longWaitUs(lifecycle, account?.waits.limitUs),
      first: neighbors[0] ?? rowLsn,
      last: neighbors.at(-1) ?? rowLsn,
      name: value === null ? 'write' : quoteWord(value),
      fate: fate === 'committed' && copyCount === 0 ? 'lost' : fate,
    };
  });

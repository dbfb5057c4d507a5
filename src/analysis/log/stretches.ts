/** Collapses neighboring records that have fared alike on every copy. */
import { bisectLeft, range, sort } from 'd3-array';
import { isRecordAnnulled } from '../../sim/aurora/view/record-state.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Mutable } from '../../sim/engine/mutable.ts';
import { createStateReader, statusOf } from './copy-state.ts';
import type { RedoRecordHistory } from './log-history.ts';
import type { CopyCounts, CopyState, LogSource, LogStretch, StretchScope } from './model.ts';
import { olderStretches } from './older.ts';
import { labelRecords } from './own-writes.ts';

const hasCut = (cuts: readonly Lsn[], last: Lsn, next: Lsn): boolean =>
  (cuts[bisectLeft(cuts, last)] ?? Infinity) < next;

function longWaitUs({ view, account }: LogSource, entry: RedoRecordHistory, isPending: boolean) {
  const { issuedUs, volumeDurableUs } = entry;
  const us = (volumeDurableUs ?? (isPending ? view.timeUs : issuedUs)) - issuedUs;
  return account && us >= account.waits.limitUs ? us : 0;
}

type States = (CopyState | null)[];

const NO_RECORDS = { kind: 'records', count: 0, cells: [], waitUs: 0, own: undefined } as const;

/** This runs in every frame for thousands of records, so it adds to the open stretch in place. */
function recordStretches(source: LogSource, scope: StretchScope): readonly LogStretch[] {
  const { group, tracks, ownBlocks, durableLsn, cuts } = scope;
  const stateOf = createStateReader(source);
  const drafts: { stretch: Mutable<LogStretch>; states: States; counts: number[] }[] = [];
  // A replaced writer can issue records after its successor's.
  const entries = source.history.entries
    .filter((entry) => group === 'all' || entry.group === group)
    .sort((a, b) => a.lsn - b.lsn);
  for (const entry of entries) {
    const { lsn } = entry;
    const isAnnulled = isRecordAnnulled(source.view, lsn, entry.group);
    const status = statusOf(lsn, isAnnulled, durableLsn);
    const own = ownBlocks.find(({ first, last }) => first <= lsn && lsn <= last);
    const waitUs = longWaitUs(source, entry, status === 'pending');
    const states = tracks.map(({ segmentOf }) => {
      const segment = segmentOf(entry.group);
      return segment ? stateOf(segment, entry, isAnnulled) : null;
    });
    const last = drafts.at(-1);
    const isAlike =
      last?.stretch.status === status &&
      last.stretch.own === own &&
      last.stretch.waitUs > 0 === waitUs > 0 &&
      !hasCut(cuts, last.stretch.last, lsn) &&
      states.every((state, row) => !state || (last.states[row] ?? state) === state);
    const draft: (typeof drafts)[number] = isAlike
      ? last
      : { stretch: { ...NO_RECORDS, first: lsn, last: lsn, status, own }, states, counts: [] };
    if (!isAlike) drafts.push(draft);
    const { stretch, counts } = draft;
    stretch.last = lsn;
    stretch.count = (stretch.count ?? 0) + 1;
    stretch.waitUs = Math.max(stretch.waitUs, waitUs);
    states.forEach((state, row) => {
      draft.states[row] ??= state;
      if (state) counts[row] = (counts[row] ?? 0) + 1;
    });
  }
  return drafts.map(({ stretch, states, counts }) => ({
    ...stretch,
    cells: states.map((state, row) => (state ? { [state]: counts[row] } : {})),
  }));
}

function withSkippedLsns({ volume }: ClusterView, stretches: readonly LogStretch[]) {
  const all = [...stretches];
  for (const { above, upTo: last } of volume.ranges) {
    const k = all.findLastIndex((each) => each.first <= last);
    const first = Math.max(above, all[k]?.last ?? 0) + 1;
    if (first <= last)
      all.splice(k + 1, 0, { ...NO_RECORDS, kind: 'skipped', status: 'annulled', first, last });
  }
  return all;
}

const statesOf = (cell: CopyCounts) => Object.keys(cell) as CopyState[];

function merge(a: LogStretch, b: LogStretch): LogStretch {
  const cells = a.cells.map((cell, row) => {
    const sum = { ...b.cells[row] };
    for (const state of statesOf(cell)) sum[state] = (sum[state] ?? 0) + (cell[state] ?? 0);
    return sum;
  });
  const count = a.count === null || b.count === null ? null : a.count + b.count;
  return { ...a, last: b.last, count, cells, waitUs: Math.max(a.waitUs, b.waitUs) };
}

/** Says how much the boundary between two stretches matters. */
function rankBoundary(a: LogStretch, b: LogStretch, cuts: readonly Lsn[]): number {
  if (a.kind !== b.kind || a.status !== b.status || a.own !== b.own) return Infinity;
  if (hasCut(cuts, a.last, b.first)) return 3;
  const differs = (state: CopyState): boolean =>
    a.cells.some((cell, row) => !cell[state] !== !b.cells[row]?.[state]);
  if (differs('missed')) return 2;
  return a.kind === 'records' || differs('fetched') ? 1 : 0;
}

/** Where copies differ too often, keeps the boundaries that matter most, and the latest among equals. */
function limitStretches(all: readonly LogStretch[], cuts: readonly Lsn[], maxCount: number) {
  const ranks = all.map((b, k) => {
    const a = all[k - 1];
    return a ? rankBoundary(a, b, cuts) : Infinity;
  });
  const kept = new Set(sort(range(all.length), (k) => ranks[k]).slice(-maxCount));
  const limited: LogStretch[] = [];
  all.forEach((stretch, k) => {
    const isApart = ranks[k] === Infinity || (ranks[k] !== 0 && kept.has(k));
    const before = isApart ? undefined : limited.pop();
    limited.push(before ? merge(before, stretch) : stretch);
  });
  return limited;
}

export function buildStretches(source: LogSource, scope: StretchScope, maxCount: number) {
  const all = [...olderStretches(source, scope), ...recordStretches(source, scope)];
  return limitStretches(withSkippedLsns(source.view, all), scope.cuts, maxCount).map((each) =>
    each.own ? { ...each, label: labelRecords(each.own, each) } : each,
  );
}

import { greatest, sort } from 'd3-array';
import type { GroupView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { findDurableLsn, placeActions, placeStops } from './landmarks.ts';
import { describeDifferences, describeDurableLsn } from './log-caption.ts';
import type { CopyRun, CopyState, LogCopies, LogSource, LogStretch } from './model.ts';
import { createRecordCells } from './record-cells.ts';
import { buildStretches } from './stretches.ts';
import { buildLogTracks } from './tracks.ts';

/** A cell with several states shows the first of these. */
const STATES = ['lost', 'missed', 'annulled', 'fetched', 'stored', 'arriving'] as const;

function runOf({ cells, count, kind, own }: LogStretch, row: number, k: number): CopyRun | null {
  const cell = cells[row] ?? {};
  const [state, other] = STATES.filter((each) => cell[each]);
  if (!state) return null;
  // An old absence is known only to the nearest commit.
  const hasMore = count === null || (kind === 'older' && state === 'fetched' && !own);
  const known = hasMore ? 0 : (cell[state] ?? 0);
  return { from: k, to: k, state, count: known, hasMore, isMixed: !!other };
}

/** What a copy lacks is one run, also across a recovery. The reader's word stands apart wherever it is stored. */
const joins = (state: CopyState, covered: readonly LogStretch[]): boolean =>
  state === 'fetched'
    ? covered.length === 2 && covered.every(({ own }) => !own)
    : state === 'missed' || state === 'lost';

function buildRuns(stretches: readonly LogStretch[], row: number): readonly CopyRun[] {
  const runs: CopyRun[] = [];
  stretches.forEach((stretch, k) => {
    const [last, run] = [runs.at(-1), runOf(stretch, row, k)];
    if (!run) return;
    const isAlike = last?.state === run.state && last.isMixed === run.isMixed;
    if (isAlike && joins(run.state, stretches.slice(last.to, k + 1))) {
      const [count, hasMore] = [last.count + run.count, last.hasMore || run.hasMore];
      runs[runs.length - 1] = { ...last, to: k, count, hasMore };
    } else runs.push(run);
  });
  return runs;
}

/** Prefers a group that holds back commits, then one whose copies differ or differed, and then the busiest. */
export function findAffectedGroup({ view, history, firstLsn }: LogSource): GroupView | undefined {
  const counts = view.groups.map(() => 0);
  for (const { group } of history.entries) counts[group] = (counts[group] ?? 0) + 1;
  const rank = ({ id, healthy, copies, segments }: GroupView): number => {
    if (id === view.volume.blockingRecord?.group) return 4;
    const ends = healthy < copies ? segments.map(({ scl }) => Math.max(scl, firstLsn)) : [];
    if (new Set(ends).size > 1) return 3;
    return healthy < copies ? 2 : Number((history.fetchedCounts.get(id) ?? 0) > 0);
  };
  return greatest(view.groups, (each) => rank(each) - 1 / (1 + (counts[each.id] ?? 0)));
}

const MAX_EXAMPLE_RECORDS = 120;

const isWorkedExample = ({ history: { isRaw, isComplete, entries } }: LogSource): boolean =>
  isRaw && !!isComplete && entries.length > 0 && entries.length <= MAX_EXAMPLE_RECORDS;

export interface LogChoices {
  /** Null chooses the group of the selected record, of the reader's word, or of a fault. */
  readonly group: GroupId | 'all' | null;
  /** This record gets a stretch of its own. */
  readonly selected: Lsn | null;
  readonly maxStretches: number;
}

export function deriveLogCopies(source: LogSource, choices: LogChoices): LogCopies {
  const [{ view }, { entries }, { selected }] = [source, source.history, choices];
  const durableLsn = findDurableLsn(source);
  const { ownWrites: allOwn, unloggedWord, account } = source;
  const record = selected === null ? undefined : entries.find(({ lsn }) => lsn === selected);
  const group = choices.group ?? (record ?? allOwn[0])?.group ?? findAffectedGroup(source)?.id ?? 0;
  const groups = view.groups.filter(({ id }) => group === 'all' || id === group);
  const isShown = (own: { readonly group: GroupId }) => group === 'all' || own.group === group;
  const limitUs = account?.waits.limitUs ?? Infinity;
  const ownWrites = allOwn
    .filter(isShown)
    .map((own) => (own.waitUs < limitUs ? { ...own, waitUs: 0 } : own));
  const ownBlocks = allOwn
    .flatMap(({ block, rollback }) => (rollback ? [block, rollback] : block))
    .filter(isShown);
  const [actions, stops] = [placeActions(source), placeStops(source)];
  const cuts = sort([
    ...actions.map(({ afterLsn }) => afterLsn),
    ...stops.flatMap(({ afterLsn, lastLsn }) => [afterLsn, lastLsn]),
    ...view.volume.ranges.map(({ upTo }) => upTo),
    ...(view.volume.blockingRecord ? [view.volume.vcl] : []),
    ...(record ? [record.lsn - 1, record.lsn] : []),
  ]);
  const shown = { group, groups, tracks: buildLogTracks(view, groups), durableLsn };
  const stretches = buildStretches(source, { ...shown, ownBlocks, cuts }, choices.maxStretches);
  const runs = shown.tracks.map((_, row) => buildRuns(stretches, row));
  const log = { ...shown, view, entries, stretches, runs, actions, stops, ownWrites, unloggedWord };
  const [differences, durability] = [describeDifferences(log), describeDurableLsn(log)];
  const isExample = isWorkedExample(source);
  return {
    ...{ ...log, differences, durability, isWorkedExample: isExample },
    caption: isExample && groups.length > 0 ? durability : differences,
    keepsCommits: account?.outcomes.keepsCommits ?? false,
    cells: createRecordCells(source, durableLsn),
  };
}

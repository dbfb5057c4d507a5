/** Judges what covers the whole run: the panel's figures, the tracks' marks and the entries' spans. */

import { greatest, max, min, pairs, range, sum } from 'd3-array';
import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { Column, PixelOf } from '../../../analysis/metrics/columns.ts';
import { runFiguresOf } from '../../../analysis/metrics/run-figures.ts';
import type { Tracks } from '../../../analysis/metrics/tracks.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { formatNumber } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { type Lag, OVERDUE_US } from './lag-log.testkit.ts';
import { check, checkText, type Evidence, type Verdict } from './verdict.testkit.ts';
import type { Write } from './write-log.testkit.ts';

/** Thinning may move a duration's mark by this much, to that of a longer one. */
const MAX_SHIFT_PX = 4;
/** The median of a longer run is an estimate, which must lie within 5 percentiles. */
const MAX_EXACT_COMMITS = 2_000;
const ENDINGS = {
  committed: '',
  answered: '',
  failed: ', then failed',
  unknown: ', no answer',
};

const waitOf = ({ beganUs, endUs }: Write): number => endUs - beganUs;

function* judgeWaitFigures({ writes, snapshots }: Evidence, figures: Map<string, string>) {
  const { us, openWrites } = snapshots.at(-1)!;
  const openUs = us - (min(openWrites) ?? us);
  const isHeld = openUs >= writes.limitUs;
  const ended = writes.ended.filter((w) => w.outcome !== 'answered' || waitOf(w) >= writes.limitUs);
  const longestUs = max(ended, waitOf) ?? -1;
  const texts = ended.flatMap((each) =>
    waitOf(each) === longestUs ? formatSpan(longestUs) + ENDINGS[each.outcome] : [],
  );
  // A short wait counts only while writes have stopped.
  const allowed = [
    ...(isHeld && openUs > longestUs ? [] : texts.length > 0 ? texts : ['–']),
    ...(openUs > longestUs ? [`${formatSpan(openUs)} so far`] : []),
  ];
  yield checkText('longest wait', figures.get('Longest wait'), ...allowed);
  if (isHeld)
    yield checkText(
      'writes waiting',
      figures.get('Writes waiting'),
      formatNumber(openWrites.length),
    );
  // The sweep of fates judges how the unanswered writes are divided.
  const labels = {
    committed: /^Commits$/,
    failed: /^Writes failed/,
    unknown: /^(Outcome|Writes (?!waiting|failed))/,
  };
  for (const [outcome, pattern] of Object.entries(labels)) {
    const shown = sum(figures, ([label, value]) =>
      pattern.test(label) ? Number(value.replaceAll(',', '')) : 0,
    );
    const count = ended.filter((each) => each.outcome === outcome).length;
    yield checkText('count', `${outcome} ${shown}`, `${outcome} ${count}`);
  }
  const commits = ended.filter(({ outcome }) => outcome === 'committed');
  const sorted = commits.map(waitOf).sort((a, b) => a - b);
  const [middle, slack] = [sorted.length >> 1, sorted.length > MAX_EXACT_COMMITS ? 0.05 : 0];
  const near = sorted.filter((_, k) => Math.abs(k - middle) <= slack * sorted.length);
  const medians = near.length > 0 ? new Set(near.map(formatSpan)) : ['–'];
  yield checkText('median', figures.get('Median commit time'), ...medians);
}

export function* judgeFigures(evidence: Evidence): Iterable<Verdict> {
  const { account, snapshots } = evidence;
  const figures = new Map(runFiguresOf(account).map(({ label, value }) => [label, value]));
  yield* judgeWaitFigures(evidence, figures);
  const groups = snapshots.flatMap((each) => each.groups);
  const allowed = range(min(groups, (g) => g.min)!, min(groups, (g) => g.max)! + 1);
  yield checkText('fewest copies', parseInt(figures.get('Fewest copies up')!, 10), ...allowed);
  yield* judgeLagFigures(evidence, figures);
}

function* judgeLagFigures({ snapshots, lags }: Evidence, figures: ReadonlyMap<string, string>) {
  const { us, replicas } = snapshots.at(-1)!;
  const truthOf = (ids: readonly string[]): string => {
    const pastUs = max(
      ids.flatMap((id) => lags.lags.get(id) ?? []),
      ({ lagUs }) => lagUs,
    );
    const ageUs = max(ids, (id) => us - (replicas.get(id)?.lacksSinceUs ?? us)) ?? 0;
    if (ageUs >= OVERDUE_US && ageUs > (pastUs ?? 0)) return `${formatSpan(ageUs)} so far`;
    return pastUs === undefined ? '–' : formatSpan(pastUs);
  };
  const ids = [...new Set([...lags.lags.keys(), ...replicas.keys()])];
  const rest = ids.filter((id) => !figures.has(`Max lag of ${id}`));
  for (const id of ids.filter((each) => !rest.includes(each)))
    yield checkText('max lag', figures.get(`Max lag of ${id}`), truthOf([id]));
  if (rest.length === 0) return;
  const label = [...figures.keys()].find((each) => each.startsWith(`Max lag of ${rest.length} `));
  yield checkText('max lag of the rest', figures.get(label ?? ''), truthOf(rest));
}

/** The replica that the latest act names has a figure and a line of its own. */
export function* judgeNamed({ account, lags }: Evidence, { lag }: Tracks, act: Act | undefined) {
  const id = act && ('endpoint' in act ? act.endpoint : 'target' in act && act.target);
  if (!id || !lags.lags.has(id)) return;
  const hasFigure = runFiguresOf(account).some(({ label }) => label === `Max lag of ${id}`);
  const hasLine = lag.lines.some((line) => line.id === id && line.isFeatured);
  yield check('named replica', hasFigure && hasLine, `${id} is not named`);
}

/** Each column must show a real duration, and each duration must lie under a column near it. */
function* judgeColumns(
  kind: string,
  columns: readonly Column[],
  truth: readonly Lag[],
  pixelOf: PixelOf,
) {
  if (columns.length + truth.length === 0) return;
  const real = new Set(truth.map(({ timeUs, lagUs }) => `${timeUs} ${lagUs}`));
  const invented = columns.find(({ timeUs, maxUs }) => !real.has(`${timeUs} ${maxUs}`));
  yield check(`${kind} are real`, !invented, JSON.stringify(invented));
  yield checkText(
    `${kind} are counted`,
    sum(columns, ({ count }) => count),
    truth.length,
  );
  const highest = new Map(columns.map(({ timeUs, maxUs }) => [pixelOf(timeUs), maxUs]));
  const shifts = range(-MAX_SHIFT_PX, MAX_SHIFT_PX + 1);
  const hidden = truth.find(({ timeUs, lagUs }) => {
    const px = pixelOf(timeUs);
    return !shifts.some((shift) => (highest.get(px + shift) ?? -1) >= lagUs);
  });
  yield check(`${kind} hide nothing`, !hidden, `none shows ${JSON.stringify(hidden)}`);
}

function* judgeWaitMarks({ writes, snapshots }: Evidence, { commits }: Tracks, pixelOf: PixelOf) {
  for (const outcome of ['committed', 'failed', 'unknown'] as const) {
    const own = writes.ended.filter((each) => each.outcome === outcome);
    const truth = own.map((each) => ({ timeUs: each.endUs, lagUs: waitOf(each) }));
    yield* judgeColumns('write marks', commits[outcome], truth, pixelOf);
  }
  for (const write of writes.ended.filter((each) => waitOf(each) >= writes.limitUs)) {
    const isShown = commits.held.some(
      ({ outcome, fromUs, toUs }) =>
        outcome === write.outcome &&
        toUs - fromUs >= waitOf(write) &&
        Math.abs(pixelOf(toUs) - pixelOf(write.endUs)) <= MAX_SHIFT_PX,
    );
    yield check(`long wait ${write.outcome}`, isShown, `no mark for ${JSON.stringify(write)}`);
  }
  const { us, openWrites } = snapshots.at(-1)!;
  const sinceUs = min(openWrites) ?? us;
  if (us - sinceUs >= writes.limitUs)
    yield checkText('long wait open', commits.held.find(({ isOpen }) => isOpen)?.fromUs, sinceUs);
}

export function* judgeMarks(
  evidence: Evidence,
  tracks: Tracks,
  pixelOf: PixelOf,
): Iterable<Verdict> {
  yield* judgeWaitMarks(evidence, tracks, pixelOf);
  const { lags, snapshots } = evidence;
  for (const { id, pieces, climbs } of tracks.lag.lines) {
    const truth = lags.lags.get(id) ?? [];
    yield* judgeColumns('lag marks', pieces.flat(), truth, pixelOf);
    const highest = greatest(truth, ({ lagUs }) => lagUs)?.lagUs;
    yield checkText(
      'highest lag',
      max(pieces.flat(), ({ maxUs }) => maxUs),
      highest,
    );
    const { us: nowUs, replicas: now } = snapshots.at(-1)!;
    const sinceUs = now.get(id)?.lacksSinceUs ?? nowUs;
    const climbUs = nowUs - sinceUs >= OVERDUE_US ? sinceUs : undefined;
    yield checkText('lag climb', climbs.find(({ isOpen }) => isOpen)?.fromUs, climbUs);
    for (const { us } of snapshots.filter(({ replicas }) => replicas.get(id)?.isCutOff ?? true)) {
      const crosses = pieces.some((piece) => piece[0]!.timeUs < us && us < piece.at(-1)!.timeUs);
      yield check('lag gap', !crosses, `the line of ${id} crosses ${us} µs`);
    }
  }
}

/** Returns the times that an action's span must include, by the kind of its consequence. */
function* consequencesOf(evidence: Evidence, acts: readonly Intervention[], { at }: AccountEntry) {
  const { writes, snapshots } = evidence;
  const [only, ...others] = acts.filter((each) => each.at.timeUs === at.timeUs);
  if (!only || others.length > 0) return;
  const { act } = only;
  if (act.op === 'sql') {
    const answeredUs = max(act.statements, (statement) => writes.answerTimes.get(statement));
    const isUnique = acts.filter((each) => each.act === act).length === 1;
    if (answeredUs !== undefined && isUnique) yield ['answer', answeredUs] as const;
    return;
  }
  if (act.op === 'restore') {
    // The act does nothing to a machine that is already restarting, such as a fenced writer.
    const before = snapshots.findLast(({ us }) => us < at.timeUs)?.labels.get(act.target);
    if (before?.includes('restarting')) return;
    const later = snapshots.filter(({ us }) => us >= at.timeUs);
    const up = later.findIndex(({ labels }) => !labels.get(act.target)?.includes('restarting'));
    if (up !== 0) yield ['restart', later.at(Math.max(up - 1, -1))!.us] as const;
  }
}

export function* judgeSpans(evidence: Evidence, acts: readonly Intervention[]): Iterable<Verdict> {
  const { entries, untilUs, writes } = evidence.account;
  const isSorted = pairs(entries).every(([a, b]) => a.at.timeUs <= b.at.timeUs);
  yield check('entry order', isSorted, 'the entries are not in the order of time');
  for (const { fromUs, toUs } of writes.filter(({ kind }) => kind === 'stopped')) {
    const isSpanned = entries.some(({ span }) => span.fromUs <= fromUs && toUs <= span.toUs);
    yield check('span outage', isSpanned, `no entry spans the outage from ${fromUs} to ${toUs} µs`);
  }
  for (const entry of entries) {
    const { fromUs, toUs, isOpen } = entry.span;
    const text = `“${entry.title}” at ${entry.at.timeUs} µs spans ${JSON.stringify(entry.span)}`;
    const times = [0, fromUs, entry.at.timeUs, toUs, untilUs];
    const isOrdered = pairs(times).every(([a, b]) => a <= b) && (!isOpen || toUs === untilUs);
    yield check('span order', isOrdered, text);
    for (const [kind, us] of entry.action ? consequencesOf(evidence, acts, entry) : [])
      yield check(`span ${kind}`, fromUs <= us && us <= toUs, `${text}, without ${us} µs`);
  }
}

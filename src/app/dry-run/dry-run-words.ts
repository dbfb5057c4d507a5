import { formatDuration } from '../../sim/aurora/narration/words.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { groupHealthScore } from '../../status/components/groups.ts';
import { formatCount, formatList, formatNumber, spellCount } from '../../text/format.ts';
import type { DryRun, DryRunReading, GroupHealthSample } from './dry-run-reading.ts';

/** Sentences at most: what is read in a moment, before one does it. */
const MAX_SENTENCES = 2;

/** Commits of this stretch are compared: those of its first part were under way already. */
const WARMUP_US = 20_000;

/** Two runs from one moment: with the act, and without it. `over`: neither is played any further. */
export interface Runs {
  readonly done: DryRun;
  readonly without: DryRun;
  readonly over: boolean;
  /** Both were played so far at least. */
  readonly comparedUs: Micros;
}

/** What an act would do, in one or two sentences; none as long as nothing can be told. */
export function sentencesOf(runs: Runs): readonly string[] {
  const found = [describeSegmentImpact, writerSentence, repairSentence, changeSentence].flatMap(
    (sentence) => sentence(runs) ?? [],
  );
  const commits = runs.over ? commitsSentence(runs, found.length === 0) : null;
  return [...found, ...(commits === null ? [] : [commits])].slice(0, MAX_SENTENCES);
}

const beforeAct = ({ without }: Runs): DryRunReading => without.readings[0] ?? without.last;

/** Of the groups that would be worse off for a while, or better off at the end, the worst. */
function describeSegmentImpact(runs: Runs): string | null {
  const { groups } = beforeAct(runs);
  const lowest = groups.map((before) => lowestOf(runs.done, before));
  const fallen = lowest.filter(
    (low, i) => groupHealthScore(low) < groupHealthScore(groups[i] ?? low) && !isBoundTo(runs, low),
  );
  if (fallen.length > 0) {
    const worst = worstOf(fallen);
    return `${whoHave(runs, fallen, worst)}${forHowLong(runs, worst)}: ${consequence(runs, worst)}.`;
  }
  const end = runs.done.last.groups;
  const risen = end.filter((now) => {
    const before = groups.find(({ id }) => id === now.id);
    return (
      before !== undefined &&
      groupHealthScore(now) > groupHealthScore(before) &&
      !isHealedAnyway(runs, now)
    );
  });
  if (!runs.over || risen.length === 0) return null;
  const worst = worstOf(risen);
  const healed = runs.done.readings.find((reading) => hasRisen(reading, worst));
  const after = healed && healed.afterUs > 0 ? ` after ${spanWithoutZeros(healed.afterUs)}` : '';
  return `${whoHave(runs, risen, worst)} again${after}: ${consequence(runs, worst)}.`;
}

/** Until when it would have so few, where all that it had before came back. */
function forHowLong(runs: Runs, { id }: GroupHealthSample): string {
  const before = beforeAct(runs).groups.find((group) => group.id === id);
  if (!before) return '';
  const { readings } = runs.done;
  const fell = readings.findIndex((reading) => !hasRisen(reading, before));
  const back = readings.find((reading, i) => i > fell && hasRisen(reading, before));
  return back ? ` for ${spanWithoutZeros(back.afterUs)}` : '';
}

const worstOf = (groups: readonly GroupHealthSample[]): GroupHealthSample =>
  groups.reduce((a, b) => (groupHealthScore(b) < groupHealthScore(a) ? b : a));

/** A group as it stands when it stands worst. */
function lowestOf({ readings }: DryRun, before: GroupHealthSample): GroupHealthSample {
  let lowest = before;
  for (const { groups } of readings) {
    const now = groups.find(({ id }) => id === before.id);
    if (now && groupHealthScore(now) < groupHealthScore(lowest)) lowest = now;
  }
  return lowest;
}

const sameGroup = (
  { groups }: DryRunReading,
  { id }: GroupHealthSample,
): GroupHealthSample | undefined => groups.find((group) => group.id === id);

const hasRisen = (reading: DryRunReading, to: GroupHealthSample): boolean => {
  const now = sameGroup(reading, to);
  return now !== undefined && groupHealthScore(now) >= groupHealthScore(to);
};

/** It would come so far down without the act as well. */
const isBoundTo = ({ without }: Runs, low: GroupHealthSample): boolean =>
  groupHealthScore(lowestOf(without, sameGroup(without.last, low) ?? low)) <= groupHealthScore(low);

const isHealedAnyway = ({ without, done }: Runs, now: GroupHealthSample): boolean =>
  without.readings.some((reading) => hasRisen(reading, now) && reading.afterUs <= done.afterUs);

function whoHave(
  runs: Runs,
  concerned: readonly GroupHealthSample[],
  worst: GroupHealthSample,
): string {
  const alike = concerned.filter((group) => groupHealthScore(group) === groupHealthScore(worst));
  const who = groupsText(alike, beforeAct(runs).groups.length);
  return `${who} would have ${worst.healthy} of ${worst.copies} segments`;
}

/** "PG 0", "PG 0 and PG 2", "PG 0 and 4 other PGs", "Every protection group". */
function groupsText(groups: readonly GroupHealthSample[], all: number): string {
  const [first] = groups;
  if (groups.length === all && all > 1) return 'Every protection group';
  if (groups.length === 2) return formatList(groups.map(({ id }) => `PG ${id}`));
  return groups.length > 2
    ? `PG ${first?.id} and ${formatCount(groups.length - 1, 'other PG')}`
    : `PG ${first?.id}`;
}

function consequence(runs: Runs, worst: GroupHealthSample): string {
  if (!worst.readsOk) return `writes would be blocked${waitEnds(runs)}, with data at risk`;
  if (!worst.writesOk) return `writes would be blocked${waitEnds(runs)}`;
  return runs.done.last.writer === null || gapOf(runs) !== null
    ? 'enough for a write quorum'
    : 'writes would continue';
}

const takesWrites = ({ groups, writer }: DryRunReading): boolean =>
  writer !== null && groups.every(({ writesOk }) => writesOk);

/** How long they would wait, when an end of it was seen. */
function waitEnds({ done }: Runs): string {
  const begun = done.readings.findIndex((reading) => !takesWrites(reading));
  const end = done.readings.find((reading, i) => i > begun && takesWrites(reading));
  return begun < 0 || end === undefined ? '' : ` for ${spanWithoutZeros(end.afterUs)}`;
}

/** A stretch in which nobody takes writes: its beginning, and its end if that was seen. */
interface Gap {
  readonly begin: DryRunReading;
  readonly end: DryRunReading | null;
}

function gapOf({ done }: Runs): Gap | null {
  const begun = done.readings.findIndex(({ writer }) => writer === null);
  const begin = done.readings[begun];
  if (begin === undefined) return null;
  return {
    begin,
    end: done.readings.find(({ writer }, i) => i > begun && writer !== null) ?? null,
  };
}

function writerSentence(runs: Runs): string | null {
  const { done, without, over } = runs;
  const { writer: now } = beforeAct(runs);
  const gap = gapOf(runs);
  const next = gap === null ? done.readings.find(({ writer }) => writer !== now) : gap.end;
  if (gap !== null && next === null) {
    if (now === null && !over) return null;
    return over
      ? `There would be no writer for at least ${spanWithoutZeros(done.afterUs)}: writes would be blocked.`
      : 'There would be no writer for a while: writes would be blocked.';
  }
  if (!next || next.writer === null || comesAnyway(without, next)) return null;
  const isBack = next.writer === now;
  const who = isBack ? 'The writer' : next.writer;
  const becomes = isBack ? 'would be back' : 'would become the writer';
  return `${who} ${becomes} after ${spanWithoutZeros(next.afterUs)}${waitsUntil(gap, next)}.`;
}

/** Writes wait from the beginning, or, where the old writer goes on for a while, only while it is replaced. */
function waitsUntil(gap: Gap | null, next: DryRunReading): string {
  if (gap === null) return '';
  const waitUs = next.afterUs - gap.begin.afterUs;
  return waitUs * 2 > next.afterUs
    ? '; writes would be blocked until then'
    : `; writes would be blocked for the last ${spanWithoutZeros(waitUs)}`;
}

/** The same would be the writer at about the same time. */
const comesAnyway = ({ readings }: DryRun, { writer, afterUs }: DryRunReading): boolean =>
  readings.some((reading) => reading.writer === writer && reading.afterUs * 2 > afterUs);

function repairSentence(runs: Runs): string | null {
  const { done, without } = runs;
  if (without.readings.some(({ copying }) => copying !== null)) return null;
  const at = done.readings.findIndex(({ copying }) => copying !== null);
  const begun = done.readings[at];
  if (!begun?.copying) return null;
  const segmentCount = Math.max(...done.readings.map(({ copying }) => copying?.count ?? 0));
  const repair = `Repair of ${spellCount(segmentCount, 'segment')} would start`;
  const begins =
    begun.afterUs < WARMUP_US
      ? `${repair} immediately`
      : `${repair} after ${spanWithoutZeros(begun.afterUs)}`;
  return `${begins}${copyingEnds(runs, at)}.`;
}

function copyingEnds(runs: Runs, begun: number): string {
  const { readings, last } = runs.done;
  const end = readings.find(({ copying }, i) => i > begun && copying === null);
  if (end) {
    const took = spanWithoutZeros(end.afterUs);
    return isAsBefore(runs, end) ? ` and be canceled after ${took}` : ` and finish after ${took}`;
  }
  const plannedUs = last.copying?.doneAfterUs ?? null;
  return plannedUs === null ? '' : ` and should finish after ${spanWithoutZeros(plannedUs)}`;
}

/** The old members hold their places, as if nothing had been begun. */
const isAsBefore = (runs: Runs, { groups }: DryRunReading): boolean =>
  groups.every((group) => sameGroup(beforeAct(runs), group)?.members === group.members);

/** What becomes of the volume and of who looks after it. */
function changeSentence(runs: Runs): string | null {
  const before = beforeAct(runs);
  const { last, readings } = runs.done;
  const when = (holds: (reading: DryRunReading) => boolean): Micros =>
    readings.find(holds)?.afterUs ?? last.afterUs;
  if (last.groups.length > before.groups.length) {
    const { length } = last.groups;
    const afterUs = when(({ groups }) => groups.length === length);
    return `The volume would have ${formatCount(length, 'protection group')} after ${spanWithoutZeros(afterUs)}.`;
  }
  const [first, was] = [last.groups[0], before.groups[0]];
  if (first && was && first.writeShape !== was.writeShape && last.copying === null)
    return `The write quorum of PG ${first.id} would be ${first.writeText}.`;
  if (last.controlUp !== before.controlUp)
    return last.controlUp
      ? 'Failover and repair would be possible again.'
      : 'Failover and repair would be unavailable.';
  if (last.readers < before.readers && last.writer === before.writer)
    return `${last.readers} of ${formatCount(before.readers, 'replica')} would still serve reads.`;
  if (last.restored && !before.restored)
    return `The restored volume would be ready after ${spanWithoutZeros(when(({ restored }) => restored))}.`;
  return null;
}

/** How many commits, and how long they wait: said where it differs, or where nothing else does. */
function commitsSentence({ done, without, comparedUs }: Runs, alone: boolean): string | null {
  const [here, baselineStats] = [commitsIn(done, comparedUs), commitsIn(without, comparedUs)];
  const stretch = `in the next ${spanWithoutZeros(comparedUs - WARMUP_US)}`;
  if (baselineStats.count === 0)
    return alone ? `There are no writes ${stretch}, so no commit would be affected.` : null;
  if (here.count === 0) return alone ? 'Writes would be blocked: no commit would complete.' : null;
  if (here.count < baselineStats.count * 0.8)
    return `There would be ${formatCount(here.count, 'commit')} ${stretch} instead of ${formatNumber(baselineStats.count)}.`;
  if (differs(here.medianUs, baselineStats.medianUs))
    return `The median commit would take ${spanWithoutZeros(here.medianUs)} instead of ${spanWithoutZeros(baselineStats.medianUs)}.`;
  return alone
    ? `Writes would continue: ${formatCount(here.count, 'commit')} ${stretch}, compared with ${formatNumber(baselineStats.count)} otherwise.`
    : null;
}

/** As events tell it, without zeros after the point. */
const spanWithoutZeros = (us: Micros): string => formatDuration(us).replace(/\.0+ /, ' ');

const differs = (aUs: Micros, bUs: Micros): boolean => Math.abs(aUs - bUs) > bUs / 4;

function commitsIn(
  { commits }: DryRun,
  comparedUs: Micros,
): { readonly count: number; readonly medianUs: Micros } {
  const counted = commits.filter(({ afterUs }) => afterUs > WARMUP_US && afterUs <= comparedUs);
  const waits = counted.map(({ waitedUs }) => waitedUs).toSorted((a, b) => a - b);
  return { count: counted.length, medianUs: waits[waits.length >> 1] ?? 0 };
}

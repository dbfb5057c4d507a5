import { formatDuration } from '../../sim/aurora/narration/format.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { groupHealthScore } from '../../status/components/groups.ts';
import { FAILOVER_TIME_CAVEAT } from '../../text/failover-time.ts';
import { formatCount, formatList, formatNumber, spellCount } from '../../text/format.ts';
import type { DryRunRecorder, DryRunSample, GroupHealthSample } from './dry-run-recorder.ts';

/** Keeps the preview short enough to read at a glance. */
const MAX_SENTENCES = 2;

/**
 * Commits in this initial period are left out of the comparison, because they were already in
 * flight before the action.
 */
const WARMUP_US = 20_000;

/**
 * Two simulations from the same starting point, one with the action and one without. `isFinal` is
 * true once both have finished.
 */
export interface DryRunComparison {
  readonly withAct: DryRunRecorder;
  readonly baseline: DryRunRecorder;
  readonly isFinal: boolean;
  readonly hasDeployment: boolean;
  /**
   * The period over which commits are compared. In a final comparison, both simulations have
   * covered it.
   */
  readonly windowUs: Micros;
}

/**
 * Describes the effect of an action in at most two sentences, plus a caveat if they time a
 * shortened failover. Returns an empty list if no effect is known yet.
 */
export function describeDryRun(comparison: DryRunComparison): readonly string[] {
  const found = [
    describeSegmentImpact,
    describeWriterImpact,
    describeRepair,
    describeClusterChange,
  ].flatMap((sentence) => sentence(comparison) ?? []);
  const commits = comparison.isFinal ? describeCommitImpact(comparison, found.length === 0) : null;
  const sentences = [...found, ...(commits === null ? [] : [commits])].slice(0, MAX_SENTENCES);
  const { withAct, hasDeployment } = comparison;
  const { writer } = withAct.last;
  const promotesReplica = writer?.startsWith('R') && writer !== initialSample(comparison).writer;
  const needsCaveat =
    promotesReplica && !hasDeployment && describeWriterImpact(comparison) !== null;
  return needsCaveat ? [...sentences, FAILOVER_TIME_CAVEAT] : sentences;
}

const initialSample = ({ baseline }: DryRunComparison): DryRunSample =>
  baseline.samples[0] ?? baseline.last;

/**
 * Describes the least healthy of the groups that the action would degrade. If it degrades none,
 * describes the groups that it would heal. Returns null if there are neither.
 */
function describeSegmentImpact(comparison: DryRunComparison): string | null {
  const { groups } = initialSample(comparison);
  const lowest = groups.map((before) => worstSampleOfGroup(comparison.withAct, before));
  const degraded = lowest.filter(
    (low, i) =>
      groupHealthScore(low) < groupHealthScore(groups[i] ?? low) &&
      !degradesInBaseline(comparison, low),
  );
  if (degraded.length > 0) {
    const worst = minHealthyGroup(degraded);
    return `${segmentCountText(comparison, degraded, worst)}${degradedDurationText(comparison, worst)}: ${writeImpactText(comparison, worst)}.`;
  }
  const end = comparison.withAct.last.groups;
  const improved = end.filter((now) => {
    const before = groups.find(({ id }) => id === now.id);
    return (
      before !== undefined &&
      groupHealthScore(now) > groupHealthScore(before) &&
      !recoversInBaseline(comparison, now)
    );
  });
  if (!comparison.isFinal || improved.length === 0) return null;
  const worst = minHealthyGroup(improved);
  const healed = comparison.withAct.samples.find((sample) => isAtLeastAsHealthy(sample, worst));
  const after = healed && healed.afterUs > 0 ? ` after ${formatShortDuration(healed.afterUs)}` : '';
  return `${segmentCountText(comparison, improved, worst)} again${after}: ${writeImpactText(comparison, worst)}.`;
}

/**
 * Returns " for <duration>" if the group regains its original health during the dry run, or else an
 * empty string.
 */
function degradedDurationText(comparison: DryRunComparison, { id }: GroupHealthSample): string {
  const before = initialSample(comparison).groups.find((group) => group.id === id);
  if (!before) return '';
  const { samples } = comparison.withAct;
  const degradedIndex = samples.findIndex((sample) => !isAtLeastAsHealthy(sample, before));
  const recovered = samples.find(
    (sample, i) => i > degradedIndex && isAtLeastAsHealthy(sample, before),
  );
  return recovered ? ` for ${formatShortDuration(recovered.afterUs)}` : '';
}

const minHealthyGroup = (groups: readonly GroupHealthSample[]): GroupHealthSample =>
  groups.reduce((a, b) => (groupHealthScore(b) < groupHealthScore(a) ? b : a));

/** Returns the group's least healthy sample, or `before` if no sample is worse. */
function worstSampleOfGroup(
  { samples }: DryRunRecorder,
  before: GroupHealthSample,
): GroupHealthSample {
  let lowest = before;
  for (const { groups } of samples) {
    const now = groups.find(({ id }) => id === before.id);
    if (now && groupHealthScore(now) < groupHealthScore(lowest)) lowest = now;
  }
  return lowest;
}

const findGroupSample = (
  { groups }: DryRunSample,
  { id }: GroupHealthSample,
): GroupHealthSample | undefined => groups.find((group) => group.id === id);

const isAtLeastAsHealthy = (sample: DryRunSample, to: GroupHealthSample): boolean => {
  const now = findGroupSample(sample, to);
  return now !== undefined && groupHealthScore(now) >= groupHealthScore(to);
};

/** True if the group would degrade at least this far even without the action. */
const degradesInBaseline = ({ baseline }: DryRunComparison, low: GroupHealthSample): boolean =>
  groupHealthScore(worstSampleOfGroup(baseline, findGroupSample(baseline.last, low) ?? low)) <=
  groupHealthScore(low);

const recoversInBaseline = (
  { baseline, withAct }: DryRunComparison,
  now: GroupHealthSample,
): boolean =>
  baseline.samples.some(
    (sample) => isAtLeastAsHealthy(sample, now) && sample.afterUs <= withAct.afterUs,
  );

function segmentCountText(
  comparison: DryRunComparison,
  affected: readonly GroupHealthSample[],
  worst: GroupHealthSample,
): string {
  const equallyAffected = affected.filter(
    (group) => groupHealthScore(group) === groupHealthScore(worst),
  );
  const subject = groupsText(equallyAffected, initialSample(comparison).groups.length);
  return `${subject} would have ${worst.healthy} of ${worst.copies} segments`;
}

/**
 * Names a set of groups: "PG 0", "PG 0 and PG 2", "PG 0 and 4 other PGs", or "Every protection
 * group".
 */
function groupsText(groups: readonly GroupHealthSample[], totalGroups: number): string {
  const [first] = groups;
  if (groups.length === totalGroups && totalGroups > 1) return 'Every protection group';
  if (groups.length === 2) return formatList(groups.map(({ id }) => `PG ${id}`));
  return groups.length > 2
    ? `PG ${first?.id} and ${formatCount(groups.length - 1, 'other PG')}`
    : `PG ${first?.id}`;
}

function writeImpactText(comparison: DryRunComparison, worst: GroupHealthSample): string {
  if (!worst.readsOk)
    return `writes would be blocked${blockedDurationText(comparison)}, with data at risk`;
  if (!worst.writesOk) return `writes would be blocked${blockedDurationText(comparison)}`;
  return comparison.withAct.last.writer === null || findWriterOutage(comparison) !== null
    ? 'enough for a write quorum'
    : 'writes would continue';
}

const acceptsWrites = ({ groups, writer }: DryRunSample): boolean =>
  writer !== null && groups.every(({ writesOk }) => writesOk);

/**
 * Returns " for <duration>" if blocked writes resume during the dry run, or else an empty string.
 */
function blockedDurationText({ withAct }: DryRunComparison): string {
  const startIndex = withAct.samples.findIndex((sample) => !acceptsWrites(sample));
  const end = withAct.samples.find((sample, i) => i > startIndex && acceptsWrites(sample));
  return startIndex < 0 || end === undefined ? '' : ` for ${formatShortDuration(end.afterUs)}`;
}

/** A period with no writer. `end` is null if the period did not end during the dry run. */
interface WriterOutage {
  readonly start: DryRunSample;
  readonly end: DryRunSample | null;
}

function findWriterOutage({ withAct }: DryRunComparison): WriterOutage | null {
  const startIndex = withAct.samples.findIndex(({ writer }) => writer === null);
  const start = withAct.samples[startIndex];
  if (start === undefined) return null;
  return {
    start,
    end: withAct.samples.find(({ writer }, i) => i > startIndex && writer !== null) ?? null,
  };
}

function describeWriterImpact(comparison: DryRunComparison): string | null {
  const { withAct, baseline, isFinal } = comparison;
  const { writer: currentWriter } = initialSample(comparison);
  const outage = findWriterOutage(comparison);
  const next =
    outage === null ? withAct.samples.find(({ writer }) => writer !== currentWriter) : outage.end;
  if (outage !== null && next === null) {
    if (currentWriter === null && !isFinal) return null;
    return isFinal
      ? `There would be no writer for at least ${formatShortDuration(withAct.afterUs)}: writes would be blocked.`
      : 'There would be no writer for a while: writes would be blocked.';
  }
  if (!next || next.writer === null || becomesWriterInBaseline(baseline, next)) return null;
  const isBack = next.writer === currentWriter;
  const subject = isBack ? 'The writer' : next.writer;
  const verb = isBack ? 'would be back' : 'would become the writer';
  return `${subject} ${verb} after ${formatShortDuration(next.afterUs)}${writerOutageText(outage, next)}.`;
}

/**
 * Describes how long writes would be blocked: for the whole failover, or only for its last part if
 * the old writer keeps working at first.
 */
function writerOutageText(outage: WriterOutage | null, next: DryRunSample): string {
  if (outage === null) return '';
  const waitUs = next.afterUs - outage.start.afterUs;
  return waitUs * 2 > next.afterUs
    ? '; writes would be blocked until then'
    : `; writes would be blocked for the last ${formatShortDuration(waitUs)}`;
}

/** True if the same instance would be the writer at about the same time even without the action. */
const becomesWriterInBaseline = (
  { samples }: DryRunRecorder,
  { writer, afterUs }: DryRunSample,
): boolean => samples.some((sample) => sample.writer === writer && sample.afterUs * 2 > afterUs);

function describeRepair(comparison: DryRunComparison): string | null {
  const { withAct, baseline } = comparison;
  if (baseline.samples.some(({ repair }) => repair !== null)) return null;
  const startIndex = withAct.samples.findIndex(({ repair }) => repair !== null);
  const start = withAct.samples[startIndex];
  if (!start?.repair) return null;
  const segmentCount = Math.max(...withAct.samples.map(({ repair }) => repair?.count ?? 0));
  const subject = `Repair of ${spellCount(segmentCount, 'segment')} would start`;
  const startText =
    start.afterUs < WARMUP_US
      ? `${subject} immediately`
      : `${subject} after ${formatShortDuration(start.afterUs)}`;
  return `${startText}${repairEndText(comparison, startIndex)}.`;
}

function repairEndText(comparison: DryRunComparison, startIndex: number): string {
  const { samples, last } = comparison.withAct;
  const end = samples.find(({ repair }, i) => i > startIndex && repair === null);
  if (end) {
    const took = formatShortDuration(end.afterUs);
    return isMembershipUnchanged(comparison, end)
      ? ` and be canceled after ${took}`
      : ` and finish after ${took}`;
  }
  const plannedUs = last.repair?.doneAfterUs ?? null;
  return plannedUs === null ? '' : ` and should finish after ${formatShortDuration(plannedUs)}`;
}

/** True if every group has the same members as at the start of the dry run. */
const isMembershipUnchanged = (comparison: DryRunComparison, { groups }: DryRunSample): boolean =>
  groups.every(
    (group) => findGroupSample(initialSample(comparison), group)?.members === group.members,
  );

/**
 * Describes a change in volume size, write quorum, control plane availability, replica count, or
 * restore state. Returns null if there is none.
 */
function describeClusterChange(comparison: DryRunComparison): string | null {
  const before = initialSample(comparison);
  const { last, samples } = comparison.withAct;
  const firstTimeUs = (predicate: (sample: DryRunSample) => boolean): Micros =>
    samples.find(predicate)?.afterUs ?? last.afterUs;
  if (last.groups.length > before.groups.length) {
    const { length } = last.groups;
    const afterUs = firstTimeUs(({ groups }) => groups.length === length);
    return `The volume would have ${formatCount(length, 'protection group')} after ${formatShortDuration(afterUs)}.`;
  }
  const [first, previous] = [last.groups[0], before.groups[0]];
  if (first && previous && first.writeShape !== previous.writeShape && last.repair === null)
    return `The write quorum of PG ${first.id} would be ${first.writeText}.`;
  if (last.controlUp !== before.controlUp)
    return last.controlUp
      ? 'Failover and repair would be possible again.'
      : 'Failover and repair would be unavailable.';
  if (last.openReplicaCount < before.openReplicaCount && last.writer === before.writer)
    return `${last.openReplicaCount} of ${formatCount(before.openReplicaCount, 'replica')} would still serve reads.`;
  if (last.restored && !before.restored)
    return `The restored volume would be ready after ${formatShortDuration(firstTimeUs(({ restored }) => restored))}.`;
  return null;
}

/**
 * Describes the effect on commit count or median commit latency. Small differences are reported
 * only if `isOnlySentence` is true.
 */
function describeCommitImpact(
  { withAct, baseline, windowUs }: DryRunComparison,
  isOnlySentence: boolean,
): string | null {
  const [actStats, baselineStats] = [
    commitStats(withAct, windowUs),
    commitStats(baseline, windowUs),
  ];
  const windowText = `in the next ${formatShortDuration(windowUs - WARMUP_US)}`;
  if (baselineStats.count === 0)
    return isOnlySentence
      ? `There are no writes ${windowText}, so no commit would be affected.`
      : null;
  if (actStats.count === 0)
    return isOnlySentence ? 'Writes would be blocked: no commit would complete.' : null;
  if (actStats.count < baselineStats.count * 0.8)
    return `There would be ${formatCount(actStats.count, 'commit')} ${windowText} instead of ${formatNumber(baselineStats.count)}.`;
  if (differsSignificantly(actStats.medianUs, baselineStats.medianUs))
    return `The median commit would take ${formatShortDuration(actStats.medianUs)} instead of ${formatShortDuration(baselineStats.medianUs)}.`;
  return isOnlySentence
    ? `Writes would continue: ${formatCount(actStats.count, 'commit')} ${windowText}, compared with ${formatNumber(baselineStats.count)} otherwise.`
    : null;
}

/** Formats a duration as the event list does, but omits a fractional part that is zero. */
const formatShortDuration = (us: Micros): string => formatDuration(us).replace(/\.0+ /, ' ');

const differsSignificantly = (aUs: Micros, bUs: Micros): boolean => Math.abs(aUs - bUs) > bUs / 4;

function commitStats(
  { commits }: DryRunRecorder,
  windowUs: Micros,
): { readonly count: number; readonly medianUs: Micros } {
  const counted = commits.filter(({ afterUs }) => afterUs > WARMUP_US && afterUs <= windowUs);
  const waits = counted.map(({ waitedUs }) => waitedUs).toSorted((a, b) => a - b);
  return { count: counted.length, medianUs: waits[waits.length >> 1] ?? 0 };
}

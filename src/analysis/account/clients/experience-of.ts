import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { endOfInstant, type Micros, type Position } from '../../../sim/engine/time.ts';
import type { ClientRecorder } from './client-recorder.ts';
import type { ClientExperience, Detour, ReadRoutes, Stretch, Success } from './experience.ts';
import type { Outage } from './outage-tracker.ts';
import { divideByPace } from './pace.ts';
import type { RequestLog } from './request-log.ts';
import { countUntil, takeUntil, valueAt } from './series.ts';

/** If too few commits precede the first action, a slowdown must exceed the nominal wait by more. */
const UNMEASURED_MARGIN = 1.3;

/** Returns what the clients had experienced by `until`, even if the recorder has read further. */
export function experienceOf(
  { log, commitCheck }: ClientRecorder,
  actionTimes: readonly Micros[],
  until: Position,
): ClientExperience {
  const { series } = log;
  const times = actionTimes.filter((timeUs) => timeUs <= until.timeUs);
  const withIdleCause = (stretch: Stretch): Stretch => {
    if (stretch.kind !== 'none') return stretch;
    const end = stretch.isOpen ? until : { timeUs: stretch.toUs, n: 0 };
    if (valueAt(series.waitsForLock, end)) return { ...stretch, waitsForLock: true };
    const failedCount =
      countUntil(series.failed, end) - countUntil(series.failed, endOfInstant(stretch.fromUs));
    // One mistyped statement says nothing about the other writes.
    return failedCount > 1 ? { ...stretch, onlyFails: true } : stretch;
  };
  const writeOutages = log.writes.outagesUntil(until);
  const writeSpans = spansOf(writeOutages, times);
  const readRoutes = routesOf(log, until);
  const committed = countUntil(series.commits, until);
  const unanswered = log.unanswered.fatesAt(until);
  const { lost, keepsCommits } = commitCheck.resultAt(until);
  return {
    writes: stretchesOf(series.commits, writeSpans, log.nominalWaitUs, until).map(withIdleCause),
    reads: readsOf(log, times, until, isEventful(readRoutes, writeOutages)),
    readRoutes,
    commits: series.commits.take(committed),
    unanswered,
    waits: log.waits.waitsUntil(until, log.heldLimitUs),
    waitingCounts: takeUntil(series.waiting, until),
    outcomes: {
      committed,
      failed: countUntil(series.failed, until),
      unknown: unanswered.length,
      waiting: valueAt(series.waiting, until) ?? 0,
      // The check counts a commit as soon as the writer has sent its confirmation.
      lost: Math.min(lost, committed),
      keepsCommits,
    },
  };
}

function routesOf({ hasDriver, series }: RequestLog, until: Position): ReadRoutes | null {
  if (!hasDriver) return null;
  return {
    answered: takeUntil(series.routedReads, until),
    failed: takeUntil(series.failedReads, until),
    targets: takeUntil(series.readTargets, until),
  };
}

/** True if the workload's reads have failed or moved, or if writes stopped and they may not have. */
const isEventful = (routes: ReadRoutes | null, writeOutages: readonly Outage[]): boolean =>
  routes !== null &&
  (routes.failed.length > 0 ||
    (routes.answered.length > 0 && (routes.targets.length > 1 || writeOutages.length > 0)));

function readsOf(
  log: RequestLog,
  times: readonly Micros[],
  until: Position,
  isShownAnyway: boolean,
): readonly Stretch[] {
  const outages = unionOf(
    [...log.reads].flatMap(([endpoint, tracker]) =>
      tracker.outagesUntil(until).map((each) => ({ ...each, endpoints: [endpoint] })),
    ),
  );
  if (outages.length === 0 && !isShownAnyway) return [];
  const detours = [...log.reads].flatMap(([replica, tracker]) =>
    tracker.detoursUntil(until).map((each) => ({ ...each, replica })),
  );
  const returns = detours.flatMap(({ toUs, isOpen }) => (isOpen ? [] : toUs));
  const spans = spansOf(outages, [...times, ...returns]);
  // A read's wait depends on the cache far more than on faults, so reads are never slower.
  return stretchesOf(log.series.reads, spans, Infinity, until).map((stretch) => {
    const own = detours.filter((each) => isPartOf(stretch, each));
    return own.length > 0 ? { ...stretch, detours: own } : stretch;
  });
}

const isPartOf = ({ kind, count, fromUs, toUs }: Stretch, detour: Detour): boolean =>
  kind === 'stopped'
    ? fromUs <= detour.fromUs && detour.fromUs < toUs
    : count > 0 && detour.movedUs <= fromUs && (detour.isOpen || fromUs < detour.toUs);

function unionOf(outages: readonly Outage[]): readonly Outage[] {
  const union: Outage[] = [];
  for (const outage of outages.toSorted((a, b) => a.fromUs - b.fromUs)) {
    const last = union.at(-1);
    if (!last || last.toUs < outage.fromUs) union.push(outage);
    else {
      const later = outage.isOpen || outage.toUs > last.toUs ? outage : last;
      const endpoints = [...new Set([last, outage].flatMap((each) => each.endpoints ?? []))];
      union[union.length - 1] = {
        ...later,
        fromUs: last.fromUs,
        evidentUs: last.evidentUs,
        endpoints,
      };
    }
  }
  return union;
}

/** An outage, or the time from an action or the end of an outage. It lasts until the next span. */
interface Span {
  readonly fromUs: Micros;
  readonly outage?: Outage;
  readonly followsOutage?: boolean;
  /** True for the time before the first action, which shows the usual wait. */
  readonly isBaseline?: boolean;
}

export function spansOf(
  outages: readonly Outage[],
  actionTimes: readonly Micros[],
): readonly Span[] {
  const isOutside = (timeUs: Micros): boolean =>
    !outages.some(({ fromUs, toUs }) => fromUs <= timeUs && timeUs <= toUs);
  const starts = [...new Set([0, ...actionTimes])].filter(isOutside);
  return [
    ...starts.map((fromUs) => ({ fromUs, isBaseline: fromUs === 0 && !actionTimes.includes(0) })),
    ...outages.flatMap((outage) => [
      { fromUs: outage.fromUs, outage },
      ...(outage.isOpen ? [] : [{ fromUs: outage.toUs, followsOutage: true }]),
    ]),
  ].sort((a, b) => a.fromUs - b.fromUs);
}

export function stretchesOf(
  waits: AppendLog<Success>,
  spans: readonly Span[],
  nominalUs: Micros,
  until: Position,
): readonly Stretch[] {
  const total = countUntil(waits, until);
  // A success at either end of an outage lies outside it. One at the instant of an action counts
  // before that action, because playback pauses at a statement's reply, and the user acts there.
  const firstIndexOf = ({ fromUs, followsOutage }: Span): number =>
    Math.min(total, countUntil(waits, { timeUs: fromUs, n: followsOutage ? 0 : Infinity }));
  let usualUs = nominalUs * UNMEASURED_MARGIN;
  let heldUs = 0;
  const stretches = spans.flatMap((span, i) => {
    const next = spans[i + 1];
    const [start, end] = [firstIndexOf(span), next ? firstIndexOf(next) : total];
    if (span.outage) {
      heldUs = span.outage.toUs;
      return { ...span.outage, kind: 'stopped' as const, count: end - start, medianWaitUs: null };
    }
    const parts = divideByPace({ waits, start, end, heldUs }, span.isBaseline ? Infinity : usualUs);
    if (span.isBaseline && parts[0]?.kind === 'normal')
      usualUs = Math.max(nominalUs, parts[0].judgedUs ?? 0);
    return parts.map(({ start: index, kind, count, medianWaitUs }) => ({
      kind,
      count,
      medianWaitUs,
      fromUs: (index > start && waits.at(index)?.timeUs) || span.fromUs,
    }));
  });
  return stretches.map((stretch, i) => ({
    ...stretch,
    toUs: stretches[i + 1]?.fromUs ?? until.timeUs,
    isOpen: i === stretches.length - 1,
  }));
}

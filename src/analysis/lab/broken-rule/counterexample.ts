import { describeAct, isFault, timelineFlagText } from '../../../scenario/acts/acts.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import { runSchedule, type ScheduleOutcome } from '../../../verify/fuzz/run-schedule.ts';
import type { FuzzFailure } from '../../../verify/fuzz/shrink.ts';
import type { Evidence, Violation } from '../../../verify/invariants/invariant.ts';
import { encodeFailureLink, failureToRun } from './failure-run.ts';
import {
  findDivergenceUs,
  type NarratedKeyEvent,
  type NarratedRun,
  narrateRun,
} from './narrated-run.ts';

/**
 * The run in which a step occurs: the run with the rule broken, the control run with the rule in
 * place (`'whole'`), or both.
 */
type RunVariant = 'broken' | 'whole' | 'both';

/** One sentence of a counterexample's narrative, with the run and position that it describes. */
export interface CounterexampleStep {
  readonly side: RunVariant;
  readonly kind: 'act' | 'event' | 'loss' | 'kept';
  readonly at: Position;
  readonly says: string;
  /** A label of two or three words for the timeline marker. Null unless the step is an act. */
  readonly flag: string | null;
  readonly isFault: boolean;
}

/**
 * A run that violates an invariant because a protocol rule is broken, paired with a control run of
 * the same acts with the rule in place.
 */
export interface Counterexample {
  readonly broken: Run;
  readonly whole: Run;
  readonly violation: Violation;
  readonly lines: readonly CounterexampleStep[];
  /** The time at which the two runs first diverge. */
  readonly partedUs: Micros;
  /** A link to the moment of the violation, without the base URL. */
  readonly link: string;
}

/** The maximum number of key events to include for each `RunVariant`, in addition to the acts. */
const MAX_KEY_EVENTS = 3;

export function buildCounterexample(failure: FuzzFailure): Counterexample {
  const { schedule, violation } = failure;
  const { config } = schedule;
  const endUs = violation.at.timeUs;
  const controlSchedule = { ...schedule, config: { ...config, mutations: [] } };
  const broken = failureToRun(failure);
  const control = failureToRun({ schedule: controlSchedule, violation });
  const [a, b] = [narrateRun(broken, endUs), narrateRun(control, endUs)];
  const lines = [
    ...interventionSteps(broken, a),
    ...keyEventSteps(a, b, violation.evidence),
    outcomeStep('broken', violation, violation.says),
    outcomeStep('whole', violation, describeControlOutcome(runSchedule(controlSchedule))),
  ];
  return {
    broken,
    whole: control,
    violation,
    lines: lines.toSorted((x, y) => comparePositions(x.at, y.at)),
    partedUs: findDivergenceUs(a, b) ?? endUs,
    link: encodeFailureLink(failure),
  };
}

const interventionSteps = (
  { interventions }: Run,
  { writers }: NarratedRun,
): readonly CounterexampleStep[] =>
  interventions.map(({ at, act }) => {
    const writer = writers.findLast(({ fromUs }) => fromUs <= at.timeUs)?.id ?? '';
    return {
      side: 'both',
      kind: 'act',
      at,
      says: describeAct(act, writer),
      flag: timelineFlagText(act),
      isFault: isFault(act),
    };
  });

const outcomeStep = (
  side: 'broken' | 'whole',
  { at }: Violation,
  says: string,
): CounterexampleStep => ({
  side,
  kind: side === 'broken' ? 'loss' : 'kept',
  at,
  says,
  flag: null,
  isFault: side === 'broken',
});

/** Describes the invariant checker's result for the control run, in which the rule is in place. */
function describeControlOutcome({ commits, violations: [violation] }: ScheduleOutcome): string {
  if (violation) return violation.says;
  return `${capitalize(spellCount(commits, 'transaction'))} committed, and every invariant holds.`;
}

/** Kinds of key event that are relevant to any counterexample, whichever invariant was violated. */
const DECISIVE_EVENT_KINDS: readonly NarratedKeyEvent['beat'][] = [
  'commit-returned',
  'recovery',
  'failover',
  'rolled-back',
  'membership',
  'fenced',
  'refused',
  'page-refused',
  'quorum',
];

/**
 * Returns steps for the key events most relevant to the violation. It picks separately from three
 * sets: events in both runs, events only in the broken run, and events only in the control run.
 */
function keyEventSteps(
  broken: NarratedRun,
  control: NarratedRun,
  evidence: Evidence,
): readonly CounterexampleStep[] {
  const inBroken = new Set(broken.keyEvents.map(({ sentence }) => sentence));
  const inControl = new Set(control.keyEvents.map(({ sentence }) => sentence));
  const sideOf = ({ sentence }: NarratedKeyEvent): RunVariant => {
    if (!inBroken.has(sentence)) return 'whole';
    return inControl.has(sentence) ? 'both' : 'broken';
  };
  return (['both', 'broken', 'whole'] as const).flatMap((side) => {
    const { keyEvents } = side === 'whole' ? control : broken;
    const candidates = keyEvents.filter((event) => sideOf(event) === side);
    const shared = { side, kind: 'event', flag: null, isFault: false } as const;
    const chosen = selectMostRelevant(candidates, evidence);
    return chosen.map(({ at, sentence }) => ({ ...shared, at, says: sentence }));
  });
}

/**
 * Returns up to `MAX_KEY_EVENTS` events with the highest relevance scores, at most one of each
 * kind. Among events of the same kind and score, the latest wins.
 */
function selectMostRelevant(
  keyEvents: readonly NarratedKeyEvent[],
  evidence: Evidence,
): readonly NarratedKeyEvent[] {
  const scored = keyEvents.map((beat) => ({ beat, score: relevanceScore(beat, evidence) }));
  const last = scored.filter(
    ({ beat, score }, i) =>
      score > 1 && !scored.some((o, j) => j > i && o.beat.beat === beat.beat && o.score >= score),
  );
  return last
    .toSorted((a, b) => b.score - a.score)
    .slice(0, MAX_KEY_EVENTS)
    .map(({ beat }) => beat);
}

function relevanceScore(
  { beat, refs }: NarratedKeyEvent,
  { lsns = [], pages = [] }: Evidence,
): number {
  const involvesRecords = refs.lsns.some(({ first, last }) =>
    lsns.some((lsn) => first <= lsn && lsn <= last),
  );
  const involvesPages = refs.pages.some((page) => pages.includes(page));
  const base = DECISIVE_EVENT_KINDS.includes(beat) ? 2 : 0;
  return base + Number(involvesRecords) + Number(involvesPages);
}

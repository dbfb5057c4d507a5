import { describeAct, isFault, timelineFlagText } from '../../../scenario/acts/acts.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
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

/** In which run it happened: with the rule broken, with it in place, or in both alike. */
type RunVariant = 'broken' | 'whole' | 'both';

/** One sentence of the story, and where it can be seen. */
export interface CounterexampleStep {
  readonly side: RunVariant;
  readonly kind: 'act' | 'event' | 'loss' | 'kept';
  readonly at: Position;
  readonly says: string;
  /** Two or three words, for a flag; only acts have them. */
  readonly flag: string | null;
  readonly isFault: boolean;
}

/** The same acts with a rule broken and with it in place. */
export interface Counterexample {
  readonly broken: Run;
  readonly whole: Run;
  readonly violation: Violation;
  /** In order of time. */
  readonly lines: readonly CounterexampleStep[];
  /** When the two first differ. */
  readonly partedUs: Micros;
  /** The link to the moment at which it shows, without the page's address. */
  readonly link: string;
}

/** Events that are told of each run beside its acts. */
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
    lines: lines.toSorted((x, y) => x.at.timeUs - y.at.timeUs || x.at.n - y.at.n),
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

/** What the checker has to say of the same acts with the rule in place. */
function describeControlOutcome({ commits, violations: [violation] }: ScheduleOutcome): string {
  if (violation) return violation.says;
  return `${capitalize(spellCount(commits, 'transaction'))} committed, and every invariant holds.`;
}

/** What a story turns on, whatever was lost. */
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

/** The beats that have most to do with what was lost, in either run or in both. */
function keyEventSteps(
  broken: NarratedRun,
  control: NarratedRun,
  evidence: Evidence,
): readonly CounterexampleStep[] {
  const inBroken = new Set(broken.keyEvents.map(({ sentence }) => sentence));
  const inControl = new Set(control.keyEvents.map(({ sentence }) => sentence));
  const pick = (
    keyEvents: readonly NarratedKeyEvent[],
    side: RunVariant,
  ): readonly CounterexampleStep[] =>
    selectMostRelevant(keyEvents, evidence).map(({ at, sentence: says }) => ({
      side,
      kind: 'event',
      at,
      says,
      flag: null,
      isFault: false,
    }));
  return [
    ...pick(
      broken.keyEvents.filter(({ sentence }) => inControl.has(sentence)),
      'both',
    ),
    ...pick(
      broken.keyEvents.filter(({ sentence }) => !inControl.has(sentence)),
      'broken',
    ),
    ...pick(
      control.keyEvents.filter(({ sentence }) => !inBroken.has(sentence)),
      'whole',
    ),
  ];
}

/** One of each kind, the last; those about the same records, pages or machines first. */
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
  return (
    (DECISIVE_EVENT_KINDS.includes(beat) ? 2 : 0) +
    (involvesRecords ? 1 : 0) +
    (involvesPages ? 1 : 0)
  );
}

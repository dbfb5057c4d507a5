import { describeAct, isFault, timelineFlagText } from '../../../scenario/acts/acts.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import { runSchedule, type ScheduleOutcome } from '../../../verify/fuzz/carry-out.ts';
import type { FuzzFailure } from '../../../verify/fuzz/shrink.ts';
import type { Evidence, Violation } from '../../../verify/invariants/invariant.ts';
import { linkOf, runOf } from './broken-run.ts';
import { type Beat, type NarratedRun, narrateRun, partedUs } from './telling.ts';

/** In which run it happened: with the rule broken, with it in place, or in both alike. */
type Side = 'broken' | 'whole' | 'both';

/** One sentence of the story, and where it can be seen. */
export interface StoryLine {
  readonly side: Side;
  readonly kind: 'act' | 'event' | 'loss' | 'kept';
  readonly at: Position;
  readonly says: string;
  /** Two or three words, for a flag; only acts have them. */
  readonly flag: string | null;
  readonly isFault: boolean;
}

/** The same acts with a rule broken and with it in place. */
export interface BrokenStory {
  readonly broken: Run;
  readonly whole: Run;
  readonly violation: Violation;
  /** In order of time. */
  readonly lines: readonly StoryLine[];
  /** When the two first differ. */
  readonly partedUs: Micros;
  /** The link to the moment at which it shows, without the page's address. */
  readonly link: string;
}

/** Events that are told of each run beside its acts. */
const MAX_KEY_EVENTS = 3;

export function storyOf(failure: FuzzFailure): BrokenStory {
  const { schedule, violation } = failure;
  const { config } = schedule;
  const endUs = violation.at.timeUs;
  const sound = { ...schedule, config: { ...config, mutations: [] } };
  const broken = runOf(failure);
  const control = runOf({ schedule: sound, violation });
  const [a, b] = [narrateRun(broken, endUs), narrateRun(control, endUs)];
  const lines = [
    ...actsOf(broken, a),
    ...eventsOf(a, b, violation.evidence),
    endOf('broken', violation, violation.says),
    endOf('whole', violation, describeControlOutcome(runSchedule(sound))),
  ];
  return {
    broken,
    whole: control,
    violation,
    lines: lines.toSorted((x, y) => x.at.timeUs - y.at.timeUs || x.at.n - y.at.n),
    partedUs: partedUs(a, b) ?? endUs,
    link: linkOf(failure),
  };
}

const actsOf = ({ interventions }: Run, { writers }: NarratedRun): readonly StoryLine[] =>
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

const endOf = (side: 'broken' | 'whole', { at }: Violation, says: string): StoryLine => ({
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
const TURNS: readonly Beat['beat'][] = [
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
function eventsOf(
  broken: NarratedRun,
  control: NarratedRun,
  evidence: Evidence,
): readonly StoryLine[] {
  const inBroken = new Set(broken.beats.map(({ sentence }) => sentence));
  const inControl = new Set(control.beats.map(({ sentence }) => sentence));
  const pick = (beats: readonly Beat[], side: Side): readonly StoryLine[] =>
    foremost(beats, evidence).map(({ at, sentence: says }) => ({
      side,
      kind: 'event',
      at,
      says,
      flag: null,
      isFault: false,
    }));
  return [
    ...pick(
      broken.beats.filter(({ sentence }) => inControl.has(sentence)),
      'both',
    ),
    ...pick(
      broken.beats.filter(({ sentence }) => !inControl.has(sentence)),
      'broken',
    ),
    ...pick(
      control.beats.filter(({ sentence }) => !inBroken.has(sentence)),
      'whole',
    ),
  ];
}

/** One of each kind, the last; those about the same records, pages or machines first. */
function foremost(beats: readonly Beat[], evidence: Evidence): readonly Beat[] {
  const weighed = beats.map((beat) => ({ beat, weight: weightOf(beat, evidence) }));
  const last = weighed.filter(
    ({ beat, weight }, i) =>
      weight > 1 &&
      !weighed.some((o, j) => j > i && o.beat.beat === beat.beat && o.weight >= weight),
  );
  return last
    .toSorted((a, b) => b.weight - a.weight)
    .slice(0, MAX_KEY_EVENTS)
    .map(({ beat }) => beat);
}

function weightOf({ beat, refs }: Beat, { lsns = [], pages = [] }: Evidence): number {
  const isOfRecords = refs.lsns.some(({ first, last }) =>
    lsns.some((lsn) => first <= lsn && lsn <= last),
  );
  const isOfPages = refs.pages.some((page) => pages.includes(page));
  return (TURNS.includes(beat) ? 2 : 0) + (isOfRecords ? 1 : 0) + (isOfPages ? 1 : 0);
}

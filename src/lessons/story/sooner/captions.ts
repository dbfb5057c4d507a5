/** The words for each ending. The headline comes from a trial, and the reason from the moment on screen. */
import { describeRecovered } from '../../../analysis/wording/fate.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { formatList, spellCount } from '../../../text/format.ts';
import { partsOf, type Subject } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import type { CaptionText, QuestionMoment } from '../../kit/question.ts';
import { wordAt } from '../word-run.ts';
import { type CrashState, formatMoment, hasOnlyDrops, redoInFlight } from './crash-state.ts';
import { MAX_TRIAL_US, type Trial } from './endings.ts';

type Reason = Pick<CaptionText, 'detail' | 'subject'>;

const MORE = [
  'The strip comes from simulated runs. The writer crashes after each event of the write, a failover follows, and a SELECT reads the row. Its times are not to scale.',
  '“Confirmed” means that the client received its answer. In this simulation, a message that has left the writer still arrives, unless you drop it. A real network can lose it. Anything else that you kill or drop fails at the moment of the crash.',
];

const spellTrialTime = (us: number): string => `${Number((us / 1e6).toFixed(1))} simulated seconds`;

/** The reader's other victims. */
const downIds = ({ view }: QuestionMoment): readonly string[] =>
  [...view.hosts, ...view.instances]
    .filter((machine) => machine.id !== 'W' && isDownOrDestroyed(machine))
    .map(({ id }) => id);

export function victimSubject(moment: QuestionMoment, label?: string): Subject {
  const ids = downIds(moment);
  return { parts: partsOf('machine', ids.length > 0 ? ids : ['W']), label };
}

export const startCaption = (moment: QuestionMoment): CaptionText => ({
  id: 'sooner.start',
  step: 'Write',
  claim: { writer: 'W' },
  headline: 'You choose when the writer crashes.',
  detail: `A fresh run writes ${quoteWord(wordAt(moment))} again. Drag the crash: can any moment lose a confirmed write?`,
  subject:
    downIds(moment).length > 0
      ? victimSubject(moment, 'will fail with the writer')
      : {
          parts: ['machine:W', 'page:W'],
          label: 'the writer, in mid-write',
          phrase: 'the writer',
        },
  more: MORE,
});

export const pendingCaption = (crashUs: number): CaptionText => ({
  id: 'sooner.pending',
  claim: { hasWriter: false },
  headline: `The writer crashes ${formatMoment(crashUs)} into the write.`,
  detail: 'Simulating what follows…',
  subject: { parts: ['machine:W'] },
});

function endingHeadline(word: string, { value, isConfirmed, obstacle }: Trial) {
  const quoted = quoteWord(word);
  if (obstacle)
    return { id: 'sooner.closed', headline: 'Now the database cannot reopen by itself.' };
  if (value === null) return { id: 'sooner.undecided', headline: 'The row cannot be read yet.' };
  if (value !== word) {
    const { predicate } = describeRecovered(false, isConfirmed);
    return { id: 'sooner.lost', step: 'Early', headline: `${quoted} ${predicate}.` };
  }
  return isConfirmed
    ? { id: 'sooner.confirmed', step: 'Late', headline: `Once confirmed, ${quoted} survives.` }
    : {
        id: 'sooner.unconfirmed',
        step: 'Midway',
        headline: `${quoted} survives, but you were never told.`,
      };
}

const whyDiscarded = (value: string): Reason => ({
  detail: `It was only in the writer’s memory, so the row stays ${quoteWord(value)}. Drag the crash later.`,
  subject: {
    parts: ['machine:W'],
    label: 'the only copy was here',
    phrase: 'the writer’s memory',
  },
});

function whyUnconfirmed({ view }: QuestionMoment, { baseline }: CrashState): Reason {
  const retry = 'A retry sets the same word, which changes no row. An INSERT could write twice.';
  return view.timeUs < baseline.arrivedUs
    ? {
        detail: `That is because its redo arrives. Try dropping it. ${retry}`,
        subject: { parts: ['messages:redo'], label: 'redo, still on its way', phrase: 'its redo' },
      }
    : {
        detail: `Its redo has reached storage, and recovery keeps it. ${retry}`,
        subject: {
          parts: ['logs', 'messages:redo'],
          label: 'where recovery looks',
          phrase: 'Its redo',
        },
      };
}

/** Says what is left of an unconfirmed write after the reader's drops. Returns null if none took effect. */
function afterDrops(
  moment: QuestionMoment,
  { baseline }: CrashState,
  value: string,
): Reason | null {
  const dropped = redoInFlight(moment).filter(({ lost }) => lost !== null);
  if (dropped.length === 0) return null;
  const ids = moment.group.segments
    .map(({ host }) => host)
    .filter((id) => !dropped.some(({ toHost }) => toHost === id));
  if (ids.length === 0)
    return {
      detail: `Its redo was sent, but reaches no storage node. The row stays ${quoteWord(value)}.`,
      subject: { parts: ['messages:redo'], label: 'dropped redo', phrase: 'Its redo' },
    };
  const nodes = ids.length > 2 ? spellCount(ids.length, 'node') : formatList(ids);
  const next =
    moment.view.timeUs < baseline.arrivedUs ? 'Drop the rest.' : 'Crash earlier to drop it all.';
  return {
    detail:
      value === wordAt(moment)
        ? `Its redo still reaches ${nodes}, where recovery finds it. ${next}`
        : `Its redo reaches only ${nodes}, and recovery does not find it.`,
    subject: { parts: ['messages:redo', ...partsOf('log', ids)], phrase: 'Its redo' },
  };
}

function whyConfirmed({ view }: QuestionMoment, { baseline }: CrashState): Reason {
  const hasAnswer = view.timeUs >= baseline.answeredUs;
  return {
    detail: hasAnswer
      ? 'No moment loses a confirmed write, because the writer answers only after storage has its records.'
      : 'The answer has left the writer, and still reaches you. Storage already has its records.',
    subject: {
      parts: ['records', 'client'],
      label: 'its redo, already on disk',
      phrase: 'its records',
    },
  };
}

function withOwnFaults(moment: QuestionMoment, readUs: number): Reason {
  const ids = downIds(moment);
  const reopens = `The database reopens after ${spellTrialTime(readUs)}.`;
  if (ids.length === 0)
    return {
      detail: `Your other changes come with the crash. ${reopens}`,
      subject: victimSubject(moment),
    };
  return {
    detail: `${formatList(ids)} will now fail with the writer. ${reopens}`,
    subject: victimSubject(moment, 'fails with the writer'),
  };
}

function reasonFor(moment: QuestionMoment, state: CrashState, trial: Trial): Reason {
  const { value, isConfirmed, read, obstacle } = trial;
  if (value === null || !read)
    return {
      detail: obstacle ?? `This trial stops after ${spellTrialTime(MAX_TRIAL_US)}.`,
      subject: victimSubject(moment),
    };
  if (!hasOnlyDrops(state)) return withOwnFaults(moment, read.at.timeUs);
  if (value !== wordAt(moment)) return afterDrops(moment, state, value) ?? whyDiscarded(value);
  if (isConfirmed) return whyConfirmed(moment, state);
  return afterDrops(moment, state, value) ?? whyUnconfirmed(moment, state);
}

/** Describes the instant of the crash, and the ending to which it leads. */
export const crashCaption = (
  moment: QuestionMoment,
  state: CrashState,
  ending: Trial,
): CaptionText => ({
  ...endingHeadline(wordAt(moment), ending),
  ...(redoInFlight(moment).length > 0 && !ending.isConfirmed && { step: 'Midway' }),
  ...reasonFor(moment, state, ending),
  claim: { hasWriter: false, endsWith: { value: ending.value, isConfirmed: ending.isConfirmed } },
  more: MORE,
});

export function readCaption(word: string, value: string, isConfirmed: boolean): CaptionText {
  const quoted = quoteWord(value);
  const fate = value === word ? 'kept' : describeRecovered(false, isConfirmed).label;
  const joint = isConfirmed === (value === word) ? 'and' : 'but';
  return {
    id: 'sooner.read',
    claim: { valueRead: value },
    headline: `Your SELECT returns ${quoted}.`,
    detail: `The UPDATE was ${isConfirmed ? '' : 'never '}confirmed, ${joint} it was ${fate}. Drag the crash to try another moment.`,
    subject: { parts: ['client'], phrase: 'Your SELECT' },
    more: MORE,
  };
}

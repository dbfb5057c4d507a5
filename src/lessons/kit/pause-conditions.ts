import {
  advanceWriteLifecycle,
  WRITE_STAGES,
  type WriteLifecycle,
} from '../../analysis/requests/write/write-lifecycle.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { findNewWriter } from '../../sim/aurora/narration/writer-change.ts';
import type { AuroraNote, NoteOf, NoteType } from '../../sim/aurora/notes/notes.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';
import type { PauseCondition } from './question.ts';

export const hasNote = <Type extends NoteType>(
  { notes }: Pick<AuroraEvent, 'notes'>,
  type: Type,
  test: (note: NoteOf<Type>) => boolean = () => true,
): boolean => notes.some((note) => note.type === type && test(note as NoteOf<Type>));

/** A matcher that remembers events or reads the world needs a separate instance for each look-ahead. */
export const statefulMatcher = (create: (fork?: World) => PauseCondition['matches']) => ({
  matches: create(),
  matcherFor: create,
});

/** Pauses once the events' counts add up to `count`. */
function untilCounted(
  count: number,
  countIn: (event: AuroraEvent) => number,
  timeoutUs: Micros,
): PauseCondition {
  const matcher = statefulMatcher(() => {
    let remaining = count;
    return (event) => {
      remaining -= countIn(event);
      return remaining <= 0;
    };
  });
  return { ...matcher, timeoutUs };
}

/** Pauses once `count` notes have passed the test. */
export const untilNotes = (count: number, test: (note: AuroraNote) => boolean, timeoutUs: Micros) =>
  untilCounted(count, ({ notes }) => notes.filter(test).length, timeoutUs);

/** Pauses after `count` commits have been acknowledged to clients. */
export const untilCommits = (count: number, timeoutUs: Micros): PauseCondition =>
  untilNotes(count, ({ type }) => type === 'commit-returned', timeoutUs);

/** True for the reply that gives a recovering writer its read quorum. */
export const isReadQuorumEvent: PauseCondition['matches'] = (event) =>
  hasNote(event, 'recovery-answered', ({ hasReadQuorum }) => hasReadQuorum);

const isReply = ({ envelope }: AuroraEvent): boolean =>
  envelope.type === 'REPLY' && envelope.message.refused === null;

/** Pauses after clients have received `count` replies, which is a little after the last commit. */
export const untilReplies = (count: number, timeoutUs: Micros): PauseCondition =>
  untilCounted(count, (event) => Number(isReply(event)), timeoutUs);

/**
 * Pauses when a new writer starts its recovery. Noticing the failure and restarting the target take
 * 18 simulated seconds, which play in about two.
 */
export const UNTIL_NEW_WRITER: PauseCondition = {
  matches: (event) => findNewWriter(event) !== null,
  timeoutUs: seconds(60),
  rateUs: seconds(8),
};

/**
 * Pauses once the latest write has reached `stage`. `initial` is the write in progress, or null to
 * wait for the next one.
 */
export function untilWriteStage(
  stage: (typeof WRITE_STAGES)[number],
  initial: WriteLifecycle | null,
  timeoutUs: Micros,
): PauseCondition {
  const matcher = statefulMatcher(() => {
    let lifecycle = initial;
    return (event) => {
      lifecycle = advanceWriteLifecycle(lifecycle, event);
      return lifecycle !== null && lifecycle.stages.length > WRITE_STAGES.indexOf(stage);
    };
  });
  return { ...matcher, timeoutUs };
}

/** Pauses at the next note of the given type that passes the test. */
export const untilNote = <Type extends NoteType>(
  type: Type,
  timeoutUs: Micros,
  test?: (note: NoteOf<Type>) => boolean,
): PauseCondition => ({ matches: (event) => hasNote(event, type, test), timeoutUs });

export const playFor = (timeoutUs: Micros, rateUs: Micros): PauseCondition => ({
  matches: () => false,
  timeoutUs,
  rateUs,
});

/** Pauses as soon as the immediate effects of an act are visible. */
export const UNTIL_APPLIED: PauseCondition = { matches: () => false, timeoutUs: 10 };

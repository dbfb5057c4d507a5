/** What holds in every mode: Next leads somewhere, the word survives, and no experiment is lost. */
import { wordInRun } from '../../../app/stepper/send-word.ts';
import { DEFAULT_WORD } from '../../../text/word.ts';
import { isSame } from './checks.testkit.ts';
import { type Fault, type Screen, type ScreenSummary, SUGGESTED_ACTION } from './driver.testkit.ts';

const NEXT = new RegExp(`^(Next|Next step|Next moment|${SUGGESTED_ACTION})$`);

export function* checkNext(name: string, before: Screen, after: Screen): Iterable<Fault> {
  const isUnmoved = (['screen', 'position', 'caption'] as const).every((aspect) =>
    isSame(before, after, aspect),
  );
  if (NEXT.test(name) && isUnmoved && !after.isPlaying && before.tourCaption === after.tourCaption)
    yield { kind: `Next leads nowhere (${before.kind})`, message: before.headline };
}

/** A new tab must go on with the word that the link's run has written. */
export function* checkSharedWord(
  { run, word: own }: Screen,
  { word }: ScreenSummary,
): Iterable<Fault> {
  const written = wordInRun(run);
  // The user may have typed another word since, which only a lesson's link holds.
  if (written === own && word !== written)
    yield { kind: 'shared link: wrong word', message: `“${word}” instead of “${written}”` };
}

export function* checkReloadedWord(before: Screen, after: Screen): Iterable<Fault> {
  if (before.word !== after.word && before.word !== DEFAULT_WORD)
    yield { kind: 'reload: wrong word', message: `“${after.word}” instead of “${before.word}”` };
}

const isGuided = ({ kind, tourCaption }: Screen): boolean =>
  tourCaption !== '' || !['first screen', 'workbench', 'course'].includes(kind);

export function* checkExperiments(before: Screen, after: Screen): Iterable<Fault> {
  for (const [size, { runs, isShown }] of Object.entries(before.experiments ?? {})) {
    const [run, now] = [runs[0], after.experiments?.[size]?.runs ?? []];
    if (run === undefined) continue;
    if (!now.includes(run))
      yield { kind: 'an experiment is lost', message: `Undo cannot reach the one at ${size}` };
    // The user can go on with an experiment while a tour is open.
    else if (now[0] !== run && isGuided(after) && !isShown)
      yield { kind: 'a lesson or a tour replaces an experiment', message: size };
  }
}

/** Reads the course in order, and checks how each screen introduces the glossary's terms. */

import { expect, it } from 'vitest';
import { driveSandbox } from '../../../app/sandbox/stepping.testkit.ts';
import { CHAPTERS } from '../../../lessons/chapters/chapters.ts';
import type { ChapterStep, StepText } from '../../../lessons/chapters/model/step.ts';
import { PART_DEPTHS } from '../../../lessons/course/depths.ts';
import { DEPTHS } from '../../../lessons/course/outline.ts';
import { LESSON_STEPS } from '../../../lessons/edited-log/vdl-lesson.ts';
import { glossaryTermsUsedIn } from '../../../lessons/glossary/auto-terms.ts';
import { GLOSSARY, type GlossaryEntry } from '../../../lessons/glossary/glossary.ts';
import { parseProse } from '../../../lessons/glossary/prose.ts';
import { isStepName, type LessonName } from '../../../lessons/names.ts';
import { walkStory } from '../story/story.testkit.ts';
import { Reader } from './reader.testkit.ts';

const MAX_NEW_TERMS = 2;
const MAX_STEPS = 12;

const ABBREVIATIONS = Object.values<GlossaryEntry>(GLOSSARY).flatMap(({ term, acronym = '' }) =>
  /^[A-Z]+$/.test(acronym) ? { acronym, term } : [],
);

/** What a reader has seen so far. */
class Vocabulary {
  readonly #terms: Set<string>;
  #text: string;

  constructor(...sources: readonly Vocabulary[]) {
    this.#terms = new Set(sources.flatMap((source) => [...source.#terms]));
    this.#text = sources.map((source) => source.#text).join(' ');
  }

  /** Reads the screens in order, and returns the problems with them. */
  read(lesson: string, screens: readonly string[]): readonly string[] {
    return screens.flatMap((screen) =>
      this.#readScreen(screen).map((problem) => `${lesson} ${problem}: ${screen}`),
    );
  }

  #readScreen(screen: string): readonly string[] {
    const text = parseProse(screen)
      .map((token) => (token.kind === 'figure' ? '1' : token.text))
      .join('');
    const added = [...new Set(glossaryTermsUsedIn(screen))].filter((key) => !this.#terms.has(key));
    for (const key of added) this.#terms.add(key);
    this.#text += ` ${text.toLowerCase()}`;
    const unexplained = ABBREVIATIONS.filter(
      ({ acronym, term }) =>
        new RegExp(`\\b${acronym}s?\\b`).test(text) && !this.#text.includes(term.toLowerCase()),
    );
    return [
      ...(added.length > MAX_NEW_TERMS ? [`introduces ${added.join(', ')}`] : []),
      ...unexplained.map(({ acronym }) => `does not spell out ${acronym}`),
    ];
  }
}

const textOf = ({ headline, detail }: Pick<StepText, 'headline' | 'detail'>): string =>
  `${headline} ${detail}`;

const screensOf = ({ intro, prediction, midpoint, outcome }: ChapterStep): readonly string[] => [
  textOf(intro),
  ...(prediction ? [prediction.question] : []),
  ...(midpoint ? [textOf(midpoint.text)] : []),
  textOf(outcome),
];

async function readSandbox(): Promise<readonly string[]> {
  const screen = driveSandbox();
  const texts = [textOf(screen.seen())];
  for (let step = 0; step < MAX_STEPS && !screen.seen().steps?.asksForWord; step++) {
    await screen.press();
    texts.push(textOf(screen.seen()));
  }
  return texts;
}

async function readLesson(name: LessonName): Promise<readonly string[]> {
  if (name === 'vdl') return LESSON_STEPS.map(({ rule }) => textOf(rule));
  const chapter = CHAPTERS.find(({ id }) => name.startsWith(id));
  if (!chapter) return (await Reader.open(name)).readToEnd();
  const first = chapter.steps.findIndex(({ id }) => name.endsWith(`.${id}`));
  return chapter.steps.slice(Math.max(0, first)).flatMap(screensOf);
}

it('introduces at most two terms on a screen, and spells out each abbreviation first', async () => {
  // The reader may skip the chapters, so no question builds on them.
  const questions = new Vocabulary();
  const problems = [...questions.read('first screen', await readSandbox())];
  let withChapters = new Vocabulary();
  for (const name of [
    ...PART_DEPTHS.slice(1).map(({ part }) => part),
    ...DEPTHS.map((depth) => depth.name),
    // The steps that a depth skips come last, so that no depth builds on them.
    ...CHAPTERS.map(({ id }) => id as LessonName),
  ]) {
    withChapters = new Vocabulary(withChapters, questions);
    const vocabulary = isStepName(name) ? withChapters : questions;
    problems.push(...vocabulary.read(name, await readLesson(name)));
  }
  expect(problems).toEqual([]);
});

it('labels the story’s pictures only with terms that a caption has introduced', async () => {
  const [opening = ''] = await readSandbox();
  // The picture defines these three itself, because each is the name of a box in it.
  const known = new Set([...glossaryTermsUsedIn(opening), 'instance', 'AZ', 'replica']);
  // A chart's legend defines this one.
  known.add('checkpoint');
  const early = (await walkStory()).flatMap((screen) => {
    for (const term of glossaryTermsUsedIn(textOf(screen))) known.add(term);
    const drawn = glossaryTermsUsedIn(screen.labels.join(' '));
    return drawn.filter((term) => !known.has(term)).map((term) => `${screen.id}: ${term}`);
  });
  expect(early).toEqual([]);
});

import { vi } from 'vitest';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import { DEFAULT_WORD } from '../../../text/word.ts';
import { findPictureMismatches } from '../caption-claims/picture.testkit.ts';
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';

const VIEWPORTS = [
  questionViewportInWindow(1_440, 900),
  questionViewportInWindow(1_280, 720),
  questionViewportInWindow(390, 844),
];
const MAX_SCREENS = 60;

function readScreen({ app, caption }: Awaited<ReturnType<typeof openLesson>>) {
  const [moment, text] = [app.questions.moment(), caption()];
  const display = {
    theme: 'light',
    shownUs: app.player.shownUs(),
    rateUs: 1,
    reducedMotion: true,
  } as const;
  const draw = app.questions.question!.createRenderer(estimateTextWidth);
  const pictures = VIEWPORTS.map((viewport) => draw(moment, viewport, display));
  return {
    ...text,
    lesson: app.store.getState().lesson,
    run: moment.run,
    /** The picture's text at each screen size. */
    labels: pictures.map(({ scene }) => sceneTexts(scene).join(' ')),
    mismatches: [
      ...findRunMismatches(text.claim, moment),
      ...pictures.flatMap((picture) => findPictureMismatches(text, true, picture, moment)),
    ],
  };
}

/** Presses only the main button, and returns the screens from the first question up to the ending. */
export async function walkMainPath(word = DEFAULT_WORD) {
  const lesson = await openLesson('#q=write');
  const { app } = lesson;
  app.playing.word.setState(word);
  app.questions.refresh();
  const screens: ReturnType<typeof readScreen>[] = [];
  while (app.store.getState().lesson !== 'answers' && screens.length < MAX_SCREENS) {
    const screen = readScreen(lesson);
    screens.push(screen);
    await lesson.move(1);
    if (!screen.isAnswered) continue;
    await vi.waitUntil(() => app.store.getState().lesson !== screen.lesson, { timeout: 60_000 });
    await lesson.press(() => {});
  }
  return screens;
}

import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { loadDetails } from '../../../app/sandbox/details/load-details.ts';
import { createScreenPicture } from '../../../app/sandbox/picture.ts';
import { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import { withSubjectLabel } from '../../../graphics/scene/lesson-diagrams/figure-subject.ts';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { findIllegibleTexts, sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import { DEFAULT_WORD } from '../../../text/word.ts';
import { findPictureMismatches } from '../caption-claims/picture.testkit.ts';
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';

const VIEWPORTS = [
  questionViewportInWindow(1_536, 695),
  questionViewportInWindow(1_920, 911),
  questionViewportInWindow(393, 659),
];
const MAX_SCREENS = 60;

/** Opens the first screen, with `move` in the role of Page Down and Page Up. */
export async function openStory(word = DEFAULT_WORD, reducedMotion = true) {
  const lesson = await openLesson('#q=your-write', reducedMotion);
  const { app } = lesson;
  app.playing.word.setState(word);
  const presenter = new SandboxPresenter(app.playing);
  await loadDetails();
  const caption = () => (app.questions.question ? lesson.caption() : presenter.screen().caption);
  return { ...lesson, presenter, caption };
}

export type Story = Awaited<ReturnType<typeof openStory>>;

function drawScreen(
  { app: { player, questions }, presenter, caption }: Story,
  viewports = VIEWPORTS,
) {
  const text = caption();
  const display = {
    theme: 'light',
    shownUs: player.shownUs(),
    rateUs: 1,
    isPlaying: player.isPlaying(),
    reducedMotion: true,
  } as const;
  return viewports.map((viewport) => {
    if (!questions.question) {
      const draw = createScreenPicture(estimateTextWidth);
      const { scene } = draw(presenter.screen(), clusterViewportIn(viewport), display);
      return { scene, mismatches: findIllegibleTexts(scene).map((each) => `illegible: ${each}`) };
    }
    const draw = withSubjectLabel(
      questions.question.createRenderer(estimateTextWidth),
      estimateTextWidth,
    );
    const picture = draw(questions.moment(), viewport, { ...display, subject: text.subject });
    return {
      ...picture,
      mismatches: findPictureMismatches(text, true, picture, questions.moment()),
    };
  });
}

/** Returns the facts that the text on screen claims, and the run contradicts. */
export function findFalseClaims({ app: { questions, player }, presenter, caption }: Story) {
  const moment = questions.question ? questions.moment() : presenter.screen().moment;
  return findRunMismatches(caption().claim, { ...moment, run: player.run() });
}

/** Checks a laptop's picture in motion, where a message may pass over a label. */
export const findFalsePicture = (story: Story): readonly string[] =>
  drawScreen(story, VIEWPORTS.slice(0, 1))
    .flatMap(({ mismatches }) => mismatches)
    .filter((text) => !text.startsWith('illegible'));

export function readScreen(story: Story) {
  const { questions, store, player } = story.app;
  const [text, pictures, run] = [story.caption(), drawScreen(story), player.run()];
  return {
    ...text,
    lesson: questions.question ? store.getState().lesson : 'your-write',
    run,
    /** The picture's texts in a laptop's window. */
    texts: sceneTexts(pictures[0]!.scene),
    /** The picture's text at each window size. */
    labels: pictures.map(({ scene }) => sceneTexts(scene).join(' ')),
    mismatches: [...findFalseClaims(story), ...pictures.flatMap(({ mismatches }) => mismatches)],
  };
}

/** Presses only Page Down, and returns the screens between the live first screen and the ending. */
export async function walkStory(word = DEFAULT_WORD) {
  const story = await openStory(word);
  const screens: ReturnType<typeof readScreen>[] = [];
  await story.move(1);
  while (story.app.store.getState().lesson !== 'answers' && screens.length < MAX_SCREENS) {
    screens.push(readScreen(story));
    await story.move(1);
  }
  return screens;
}

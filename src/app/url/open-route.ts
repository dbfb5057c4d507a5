/**
 * Opens a route in two phases. Loading fetches the screen's code and changes nothing. Showing then
 * switches the run, the screen and its settings at once, so no screen ever describes another's run.
 */
import { PUZZLES_CHAPTER_ID } from '../../lessons/chapters/chapter-number.ts';
import { isPracticeName, type QuestionScreenName } from '../../lessons/questions/names.ts';
import type { Question } from '../../lessons/questions/question.ts';
import { formatStepRef, type StoryStepRef } from '../../lessons/steps/step-ref.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { findNodeOrInstance } from '../../status/components/nodes.ts';
import { parseFleetLinkOptions } from '../browser/fleet-link-options.ts';
import { showScenarioDescription } from '../browser/scenario-description.ts';
import type { PracticeController } from '../practice/practice-controller.ts';
import { guideStateFromLink } from '../questions/guide/guide-state.ts';
import type { QuestionController } from '../questions/question-controller.ts';
import { HOME_OPENING, LANDING_OPENING } from '../questions/runner/question-openings.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { StepSelection } from '../stepping/step-selection.ts';
import type { AppStore } from '../store/app-store.ts';
import { type LinkProblem, plainScreenFor } from '../store/navigation/screen.ts';
import { STORY_LOAD_ERROR, type StoryLoader } from '../story/story-loader.ts';
import { applyLinkUi, isIndexBelow, sliderStepsFromLink } from './link-ui.ts';
import { loadPractice } from './open-practice.ts';
import { formatRoute, type Route, type RunRoute } from './route.ts';

export interface RouteDeps {
  readonly player: RunPlayer;
  readonly stepSelection: StepSelection;
  readonly store: AppStore;
  readonly story: StoryLoader;
  readonly questions: QuestionController;
  /** True if a tour is about to play to the route's position, so its run must not be opened again. */
  isRunOpen?(): boolean;
  readonly practice: PracticeController;
}

/** Shows a loaded route. Null if loading failed, after a toast has reported it. */
export type ShowRoute = (() => void) | null;

/**
 * Shows one toast for all the settings in a link or file that were out of range and had to be
 * adjusted.
 */
export function notifyAdjustedSettings(store: AppStore, adjusted: readonly string[]): void {
  const { toast } = store.getState();
  const [only, ...others] = adjusted;
  if (only === undefined) return;
  const summary = `${adjusted.length} settings were out of range and were adjusted.`;
  if (others.length === 0) toast(only, { tone: 'problem' });
  else toast(summary, { tone: 'problem', details: adjusted });
}

const unknownStepMessage = (place: StoryStepRef): string =>
  `The story has no ${place.step ? 'step' : 'chapter'} “${formatStepRef(place)}”.`;

const unknownPuzzleMessage = (id: string): string => `There is no puzzle “${id}”.`;

/** Loads the code that a route needs. The result is synchronous if it needs none. */
export function loadRoute(route: Route, deps: RouteDeps): ShowRoute | Promise<ShowRoute> {
  switch (route.kind) {
    case 'invalid':
      return () => showProblem(route.problem, deps);
    case 'question':
      if (isPracticeName(route.question)) return loadPractice(route.question, route, deps);
      return loadQuestionStart(route, deps);
    case 'chapter':
      return route.step.chapter === PUZZLES_CHAPTER_ID
        ? loadPuzzleStart(route.step.step, deps)
        : loadChapterStart(route, deps);
    case 'run':
      return loadRun(route, deps);
  }
}

function showProblem(problem: LinkProblem, { questions }: RouteDeps): void {
  questions.resume({ kind: 'linkProblem', problem }, null);
}

async function loadQuestionStart(
  route: Extract<Route, { kind: 'question' }>,
  { questions, store }: RouteDeps,
): Promise<ShowRoute> {
  const question = await questions.load(route.question);
  if (question === undefined) return null;
  return () => {
    void questions.start(
      route.question,
      question,
      true,
      route.isHome ? HOME_OPENING : LANDING_OPENING,
    );
    const state = store.getState();
    if (route.isPresenting) state.setPresenting(true);
    // The covered screen keeps its view settings.
    if (route.question === 'course') return;
    state.select(null);
    state.setFocusGroup(null);
    state.setAsTable(false);
    state.followTxn(null);
  };
}

async function loadChapterStart(
  route: Extract<Route, { kind: 'chapter' }>,
  deps: RouteDeps,
): Promise<ShowRoute> {
  const controller = await deps.story.load();
  if (!controller) return null;
  return () => {
    const { setLanding, showPanel } = deps.store.getState();
    if (controller.open(route.step)) {
      setLanding(false);
      showPanel('story');
    } else {
      const message = unknownStepMessage(route.step);
      showProblem({ message, raw: formatRoute(route), needsUpdate: false }, deps);
    }
  };
}

/** The puzzles are the steps of chapter 15. Without a known puzzle, the course lists them all. */
function loadPuzzleStart(id: string, deps: RouteDeps): Promise<ShowRoute> {
  const { openCourse, toast } = deps.store.getState();
  return Promise.all([
    import('../../lessons/puzzles/puzzles.ts'),
    import('../story/puzzle-session.ts'),
  ]).then(
    ([{ PUZZLES }, { openPuzzle, restartPuzzle }]) =>
      () => {
        const puzzle = PUZZLES.find((each) => each.id === id);
        if (puzzle) {
          openPuzzle(deps, puzzle);
          restartPuzzle(deps, puzzle);
          return;
        }
        openCourse('puzzles');
        if (id) toast(unknownPuzzleMessage(id), { tone: 'problem' });
      },
    () => {
      toast(STORY_LOAD_ERROR, { tone: 'problem' });
      return null;
    },
  );
}

function loadRun(route: RunRoute, deps: RouteDeps): ShowRoute | Promise<ShowRoute> {
  const { screen, ui } = route;
  switch (screen.kind) {
    case 'workbench':
      return () => showRun(route, deps);
    case 'question':
      if (screen.question === 'copies' && !ui['zoom']) return () => showRun(route, deps);
      if (isPracticeName(screen.question)) return loadPractice(screen.question, route, deps);
      return loadQuestionRun(route, screen.question, deps);
    case 'chapter':
      return loadChapterRun(route, screen.step, deps);
    case 'puzzle':
      return loadPuzzleRun(route, screen.id, deps);
  }
}

/** Shows the run of a link whose lesson is unknown or could not be loaded. */
const withoutLesson =
  (route: RunRoute, deps: RouteDeps, message?: string): ShowRoute =>
  () => {
    showRun({ ...route, screen: plainScreenFor(route.screen) }, deps);
    if (message) deps.store.getState().toast(message, { tone: 'problem' });
  };

async function loadQuestionRun(
  route: RunRoute,
  name: QuestionScreenName,
  deps: RouteDeps,
): Promise<ShowRoute> {
  const { questions } = deps;
  const { zoom } = route.ui;
  const question = await questions.load(name, route.run);
  if (question === undefined || question?.owns?.(route.run) === false)
    return withoutLesson(route, deps);
  const restoreZoom = typeof zoom === 'string' ? await questions.loadZoom(zoom) : undefined;
  return () => showRun(route, deps, question, restoreZoom);
}

async function loadChapterRun(
  route: RunRoute,
  step: StoryStepRef,
  deps: RouteDeps,
): Promise<ShowRoute> {
  const controller = await deps.story.load();
  if (!controller) return withoutLesson(route, deps);
  const found = controller.resolve(step);
  if (!found) return withoutLesson(route, deps, unknownStepMessage(step));
  const resolved = { ...route, screen: { ...route.screen, step: found } };
  return () => showRun(resolved, deps, null, () => controller.resumeFromLink(route.ui));
}

function loadPuzzleRun(route: RunRoute, id: string, deps: RouteDeps): Promise<ShowRoute> {
  return import('../../lessons/puzzles/puzzles.ts').then(
    ({ PUZZLES }) => {
      const puzzle = PUZZLES.find((each) => each.id === id);
      if (!puzzle) return withoutLesson(route, deps, unknownPuzzleMessage(id));
      const { hints } = route.ui;
      return () => {
        showRun(route, deps);
        deps.store
          .getState()
          .setHintsShown(isIndexBelow(hints, puzzle.hints.length + 1) ? hints : 0);
      };
    },
    () => withoutLesson(route, deps, STORY_LOAD_ERROR),
  );
}

/** `afterSeek` is called when the seek to the link's position ends, unless another run has opened. */
function showRun(
  route: RunRoute,
  deps: RouteDeps,
  question: Question | null = null,
  afterSeek?: () => void,
): void {
  const { player, store, questions, stepSelection } = deps;
  const { run, at, screen, ui, adjusted = [], engineWarning } = route;
  const state = store.getState();
  const fleet = parseFleetLinkOptions(ui);
  const opensRun = !deps.isRunOpen?.();
  player.batch(() => {
    stepSelection.setState(null);
    if (opensRun) player.open(run, at ?? START_POSITION);
    state.select(null);
    questions.resume(
      screen,
      question,
      sliderStepsFromLink(ui),
      guideStateFromLink(ui, at ?? START_POSITION),
    );
    applyLinkUi(route, deps);
    state.setFleet(fleet.options);
    stepSelection.setState(opensRun && screen.kind === 'question' ? route.step : null);
  });
  if (route.course) state.openCourse(route.course);
  state.setLinkTitle(route.title);
  showScenarioDescription(store, run.scenario, at, screen);
  notifyAdjustedSettings(store, [...adjusted, ...fleet.adjustments]);
  if (engineWarning) state.toast(engineWarning, { tone: 'problem' });
  const finish = (hasArrived: boolean): void => {
    if (opensRun && player.run().scenario !== run.scenario) return;
    const { course, opened } = store.getState();
    // A machine can join during the run, so the link's ID is checked only at the link's position.
    const isUnknown = opened && opensRun && !findNodeOrInstance(player.view(), opened.id);
    if (isUnknown) state.setOpened(undefined);
    afterSeek?.();
    // Resuming a chapter is a navigation, which closes the course.
    if (course) state.openCourse(course);
    if (route.play && hasArrived) player.play();
  };
  if (player.seekProgress() === null) finish(true);
  else void player.settled().then(finish);
}

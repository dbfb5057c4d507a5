import { openedGroupId } from '../../analysis/cluster/tiles/has-tiles.ts';
import { parseZoomLevel } from '../../lessons/adapters/zoom/zoom-level.ts';
import type { Question } from '../../lessons/kit/question.ts';
import type { LessonName } from '../../lessons/names.ts';
import { restoreZoom } from '../../lessons/released/link-keys.ts';
import { parsePosition, TIME_LIMIT_WARNING } from '../../scenario/position.ts';
import { endOfInstant, START_POSITION, seconds } from '../../sim/engine/time.ts';
import { findNodeOrInstance } from '../../status/components/nodes.ts';
import { showScenarioDescription } from '../browser/scenario-description.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { GuideState } from '../questions/guide/guide-state.ts';
import type { QuestionController } from '../questions/question-controller.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { isSqlScreen } from '../store/navigation/screen.ts';
import { applyLinkUi } from './link-ui.ts';
import type { Route, RunRoute } from './route.ts';

export interface ShowRunDeps
  extends Pick<PlayerHandle, 'player' | 'director' | 'stepSelection' | 'recordSelection'> {
  readonly store: AppStore;
  readonly questions: QuestionController;
}

/** The lesson that a link opens on its run, and the reader's place in it. */
interface LinkedLesson {
  readonly question?: Question | null;
  readonly sliderSteps?: readonly number[];
  readonly guide?: GuideState;
  /** Called when the seek to the link's position ends, unless another run has opened. */
  readonly afterSeek?: (() => void) | undefined;
}

/** Shows one toast for all of a link's or file's warnings, such as settings that were adjusted. */
export function notifyAdjustedSettings(
  { store, player }: Pick<ShowRunDeps, 'store' | 'player'>,
  adjusted: readonly string[],
): void {
  const { toast } = store.getState();
  const [only, ...others] = adjusted;
  if (only === undefined) return;
  const summary = `Opened with ${adjusted.length} warnings.`;
  const run = () => player.seek(endOfInstant(player.destination().timeUs + seconds(60)));
  const action = adjusted.includes(TIME_LIMIT_WARNING) ? { label: 'Go further', run } : null;
  if (others.length === 0) toast(only, { tone: 'problem', action });
  else toast(summary, { tone: 'problem', action, details: adjusted });
}

export function showLinkProblem(message: string, raw: string, { questions }: ShowRunDeps): void {
  questions.resume({ kind: 'linkProblem', problem: { message, raw } }, null);
}

/** Gives a link to the start of a lesson the default view settings. */
export function resetViewFor(route: Extract<Route, { kind: 'lesson' }>, store: AppStore): void {
  const state = store.getState();
  if (route.isPresenting) state.setPresenting(true);
  // The screen that the course covers keeps its view settings.
  if (route.screen.lesson === 'course') return;
  state.select(null);
  state.setFocusGroup(null);
  state.setAsTable(false);
  state.followTxn(null);
}

/** A machine or a protection group can join during the run, so a link's are checked only at its position. */
function dropUnknownChoices(player: RunPlayer, store: AppStore): void {
  const { opened, focusGroup, setOpened, setFocusGroup } = store.getState();
  const view = player.view();
  const group = openedGroupId(opened);
  const isKnown = (id: string) =>
    group === null ? findNodeOrInstance(view, id) : view.groups[group];
  if (opened && !isKnown(opened.id)) setOpened(undefined);
  if (focusGroup !== 'all' && !view.groups[focusGroup]) setFocusGroup(null);
}

/** “Try your own” once had zoom levels. The tools show the same groups, node or page. */
function showZoomInTools({ screen, ui }: RunRoute, { player, store }: ShowRunDeps): void {
  if (!isSqlScreen(screen)) return;
  const { zoom, opened } = restoreZoom(`${ui['zoom']}`, player.view());
  const level = parseZoomLevel(zoom, player.view());
  const { setFocusGroup, setOpened } = store.getState();
  if (level) setFocusGroup(level.kind === 'volume' ? 'all' : level.group);
  if (opened) setOpened(opened);
}

function offerLesson(name: LessonName, { store, questions }: ShowRunDeps): void {
  store.getState().toast('This link’s lesson has changed, so its run opens in the sandbox.', {
    action: { label: 'Open today’s lesson', run: () => questions.open(name, true) },
  });
}

function openRun(
  { run, at, history, isRunOpen }: RunRoute,
  { player, director }: ShowRunDeps,
): void {
  director.endReplay();
  player.open(run, at ?? START_POSITION);
  if (history) player.restoreHistory(history, true);
  // A tour's moment has its author's words. A run that was sought, and not opened, has no summary.
  if (isRunOpen) player.seek(player.destination());
  player.markArrival();
}

/** A tour's moment keeps its author's caption, so it opens outside the replay. */
function restoreReplay({ ui, step, play, isRunOpen }: RunRoute, { director }: ShowRunDeps): void {
  const returnTo = parsePosition(`${ui['replay']}`);
  if (returnTo.ok && !(step || play || isRunOpen)) director.startReplay(returnTo.value);
}

/** Switches to a route's run, screen and view settings at once. */
export function showRun(
  route: RunRoute,
  deps: ShowRunDeps,
  { question = null, sliderSteps, guide, afterSeek }: LinkedLesson = {},
): void {
  const { player, store, questions, stepSelection } = deps;
  const { run, at, screen, adjusted = [], engineWarning } = route;
  const state = store.getState();
  const opensRun = !route.isRunOpen?.();
  player.batch(() => {
    stepSelection.setState(null);
    if (opensRun) openRun(route, deps);
    state.select(null);
    questions.resume(screen, question, sliderSteps, guide);
    applyLinkUi(route, deps);
    deps.recordSelection.restore(route);
    stepSelection.setState(opensRun ? route.step : null);
    if (opensRun) restoreReplay(route, deps);
  });
  if (route.course) state.openCourse(route.course);
  if (route.offeredLesson) offerLesson(route.offeredLesson, deps);
  else if (route.notice) state.toast(route.notice);
  state.setLinkTitle(route.title);
  showScenarioDescription(store, run.scenario, at, screen);
  notifyAdjustedSettings(deps, adjusted);
  if (engineWarning) state.toast(engineWarning, { tone: 'problem' });
  const finish = (hasArrived: boolean): void => {
    if (opensRun && player.run().scenario !== run.scenario) return;
    if (opensRun) dropUnknownChoices(player, store);
    showZoomInTools(route, deps);
    afterSeek?.();
    if (route.play && hasArrived && !player.fault()) player.play();
  };
  if (player.seekProgress() === null) finish(true);
  else void player.settled().then(finish);
}

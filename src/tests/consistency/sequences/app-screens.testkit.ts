/**
 * Stands in for the DOM. Captions, pictures and hit targets come from the code that the pages use.
 * The other controls are listed here, so only the Chromium driver can notice that one is missing.
 */

import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { canReplay } from '../../../app/account/replay/stops.ts';
import type { AppServices } from '../../../app/app.ts';
import { openScenario } from '../../../app/browser/open-scenario.ts';
import { FrameReader, NO_CHOICES } from '../../../app/cluster/frame-reader.ts';
import { courseLink, courseRow } from '../../../app/course/course-rows.ts';
import { FakeFrames } from '../../../app/player/player.testkit.ts';
import { IncidentControls } from '../../../app/questions/incident-controls.ts';
import { DATABASE_SIZES } from '../../../app/run/database-size.ts';
import { loadDetails } from '../../../app/sandbox/details/load-details.ts';
import { displayOptionsOf } from '../../../app/sandbox/display-options.ts';
import { captionInView } from '../../../app/sandbox/page-tools.ts';
import { createScreenPicture } from '../../../app/sandbox/picture.ts';
import { AccountPresenter } from '../../../app/sandbox/replay/account-presenter.ts';
import { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import type { SandboxScreen } from '../../../app/sandbox/sandbox-screen.ts';
import { offersQuorum } from '../../../app/sandbox/sandbox-screen.ts';
import { hasSteps } from '../../../app/stepper/steppable.ts';
import { VIEW_TABS } from '../../../app/store/views.ts';
import { HOME_FRAGMENT } from '../../../app/url/fragment.ts';
import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import type { Scene } from '../../../graphics/scene/drawing/display-list.ts';
import type { Picture } from '../../../graphics/scene/drawing/picture.ts';
import {
  canvasInWindow,
  questionViewportInWindow,
} from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { PART_DEPTHS } from '../../../lessons/course/depths.ts';
import { isRowExpanded, toggleSection } from '../../../lessons/course/expanded-rows.ts';
import { depthLinkLabel, depthOf } from '../../../lessons/course/outline.ts';
import type { Question } from '../../../lessons/kit/question.ts';
import { isOperationsScreen } from '../../../lessons/names.ts';
import { DEMONSTRATIONS } from '../../../scenario/demonstrations/demonstrations.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { shownStep } from '../../../web/questions/steps/shown-step.ts';
import { powerMenuAction } from '../../../web/workbench/actions/power-action.ts';
import { CompareScreen } from './compare-screen.testkit.ts';
import {
  type Screen,
  SEARCH_PREFIX,
  STEP_THROUGH_SQL,
  SUGGESTED_ACTION,
  WATCH,
} from './driver.testkit.ts';
import { renderLog } from './log-screen.testkit.ts';
import { renderPractice } from './practice-screen.testkit.ts';

await loadDetails();

const SIZE = { widthPx: 1_440, heightPx: 760 };
const SANDBOX_VIEWPORT = clusterViewportIn(canvasInWindow(SIZE.widthPx, SIZE.heightPx));
const QUESTION_VIEWPORT = questionViewportInWindow(SIZE.widthPx, SIZE.heightPx);
/** How far ahead of the playhead an incident is recorded, as during playback. */
const RECORDING_LEAD_US = 2_000_000;

type Content = Pick<Screen, 'kind'> & Partial<Screen>;

const itemsOf = ({ ground, actors, front }: Scene) => [...ground, ...actors, ...front];

/** Renders whichever screen one loaded page shows. */
export class AppScreens {
  readonly presenter: SandboxPresenter;
  /** What each control of the last rendered screen does, by accessible name. */
  readonly controls = new Map<string, () => unknown>();
  readonly #app: AppServices;
  readonly #follow: (fragment: string) => void;
  readonly #incident: IncidentControls;
  readonly #drawSandbox = createScreenPicture(estimateTextWidth);
  readonly #hasAllModes: boolean;
  #compare: CompareScreen | null = null;
  #isPaced = false;

  /** `hasAllModes` adds what is costly to simulate: the size switch, the account with its replay, and MySQL. */
  constructor(app: AppServices, follow: (fragment: string) => void, hasAllModes = false) {
    this.#hasAllModes = hasAllModes;
    this.#app = app;
    this.#follow = follow;
    this.presenter = new SandboxPresenter(app.playing);
    this.presenter.opened.saveWith(app.store.getState().setOpened);
    if (hasAllModes) {
      this.presenter.account = new AccountPresenter(app.playing, () => {});
      accountFeedOf(app.playing).state.subscribe(() => {});
    }
    // This clock never advances, so an incident is not recorded to its end in the background.
    this.#incident = new IncidentControls({ ...app, frames: new FakeFrames() });
  }

  /** Opens or closes Compare. Its simulation needs frames before it can be rendered. */
  mountCompare(): void {
    const { hidesTools, tab } = this.#app.store.getState();
    const isShown = this.#hasAllModes && !hidesTools && tab === 'compare';
    if (isShown === (this.#compare !== null)) return;
    this.#compare?.close();
    this.#compare = isShown ? new CompareScreen(this.#app) : null;
  }

  render(): Content {
    const { store, questions } = this.#app;
    const { hidesTools, screen, lesson, course } = store.getState();
    this.controls.clear();
    const showsSandbox = hidesTools && screen.kind === 'first' && course === null;
    if (showsSandbox !== this.#isPaced) this.presenter.setPacing(showsSandbox);
    this.#isPaced = showsSandbox;
    this.controls.set('Redoscope', () => this.#follow(HOME_FRAGMENT));
    if (course !== null) return this.#course(course);
    this.#offerCommand(hidesTools ? 'All tools' : 'Fewer tools', 'simple');
    if (!hidesTools) return this.#workbench();
    this.#offerCommand('Escape', 'escape');
    if (this.#app.practice.current()) return renderPractice(this.#app, this.controls);
    if (screen.kind === 'log') return renderLog(this.#app, this.controls);
    if (screen.kind === 'first') return this.#sandbox();
    if (questions.question)
      return isOperationsScreen(lesson)
        ? this.#incidentScreen(questions.question)
        : this.#question(questions.question);
    this.controls.set('Failover drill', () => this.#follow('#q=drill'));
    return { kind: 'page', place: lesson };
  }

  #offerCommand(name: string, id: string): void {
    const command = this.#app.commands.find((each) => each.id === id);
    if (!command) throw new Error(`there is no command “${id}”`);
    if (command.enabled() === true) this.controls.set(name, () => command.run());
  }

  #offerPlayback(): void {
    this.#offerCommand(this.#app.player.isPlaying() ? 'Pause' : 'Play', 'play');
  }

  /** Returns the entries of the SQL history that are part of the run. */
  sqlEntries() {
    const { store, sqlRunner } = this.#app;
    const entries = store.getState().sessions.flatMap(({ history }) => history);
    return entries.filter(({ id }) => sqlRunner.interventionOf(id));
  }

  /** Offers the button under the latest result. */
  #offerSqlSteps(): void {
    const entry = this.sqlEntries().at(-1);
    const intervention = entry && this.#app.sqlRunner.interventionOf(entry.id);
    if (intervention && entry.outcome.kind !== 'waiting' && hasSteps(intervention.act))
      this.controls.set(STEP_THROUGH_SQL, () => this.#app.stepThrough(intervention));
  }

  #offerQuestionList(): void {
    this.controls.set('Contents', () => this.#app.store.getState().openCourse());
  }

  #course(list: string): Content {
    const { controls } = this;
    const { openCourse, closeCourse, resetProgress } = this.#app.store.getState();
    controls.set('Close', closeCourse);
    controls.set('Reset progress', resetProgress);
    controls.set('Incidents', courseLink(this.#app, 'incidents').open);
    for (const row of PART_DEPTHS) {
      const { part, depths, exercises } = courseRow(this.#app, row);
      const shown = isRowExpanded(list, row) ? [...depths, ...exercises] : [];
      for (const { title, open } of [part, ...shown]) controls.set(title, open);
      controls.set(`Lessons of ${part.title}`, () => openCourse(toggleSection(list, row)));
    }
    return { kind: 'course' };
  }

  #offerDemonstrations(): void {
    const { player, store } = this.#app;
    for (const { scenario } of DEMONSTRATIONS)
      this.controls.set(SEARCH_PREFIX + scenario.id, () =>
        openScenario(player, store, scenario.id),
      );
  }

  #displayOptions() {
    const { player, reducedMotion } = this.#app;
    const time = { shownUs: player.shownUs(), rateUs: player.rateUs() };
    return { ...time, theme: 'light', reducedMotion: reducedMotion() } as const;
  }

  #show(picture: Picture, apply: (act: Act) => unknown) {
    const { scene, hitTargets, messageTargets, description = '' } = picture;
    const messages = (!this.#app.player.isPlaying() && messageTargets?.()) || [];
    for (const { name, action } of [...hitTargets, ...messages]) {
      const act = action?.act;
      if (act) this.controls.set(name, () => apply(act));
    }
    // A link's summary changes the picture's labels, so only the other sequences compare them.
    return { picture: itemsOf(scene), description: this.#hasAllModes ? '' : description };
  }

  #offerStepper({ links, steps }: SandboxScreen): void {
    const { presenter, controls } = this;
    const label = steps?.action === 'remedy' ? SUGGESTED_ACTION : steps?.label;
    controls.set(label ?? 'Step through a write', () => presenter.controls.forward());
    if (steps?.asksForWord) controls.set('Next', () => this.#app.lessons.yourWrite.leadTo('next'));
    if (steps?.canGoBack) controls.set('Previous step', () => this.#app.director.move(-1));
    if (links.includes('undo')) controls.set('Undo', () => presenter.controls.undo());
    if (steps?.action === 'crash')
      controls.set('Read without a crash', () => presenter.controls.readBack());
    if (links.includes('read again'))
      controls.set('Read it again', () => presenter.controls.readAgain());
    if (steps?.exitLabel) controls.set(steps.exitLabel, () => this.#app.director.leave());
    if (!steps) controls.set('Step through a read', () => presenter.controls.showRead());
  }

  /** The replay is paused at its first stop, so that only presses move it. */
  #offerModes({ steps }: SandboxScreen): void {
    const { presenter, controls } = this;
    const { sizes, player, playing, links } = this.#app;
    for (const size of DATABASE_SIZES) controls.set(size, () => sizes.open(size));
    if (playing.director.isReplaying()) {
      controls.delete(steps?.label ?? '');
      controls.set('Next step', () => playing.director.move(1));
    } else if (!steps && canReplay(player.run()) && !links.tours.state.getState())
      controls.set(WATCH, async () => {
        await presenter.controls.watch();
        player.pause();
      });
  }

  #sandboxScreen(): SandboxScreen {
    const state = this.#app.store.getState();
    const { group, opened } = displayOptionsOf(state);
    const hasAccount = this.#hasAllModes && !this.#app.links.tours.state.getState();
    this.presenter.setOptions({ group, hasAccount, hasTools: !state.hidesTools });
    this.presenter.opened.show(opened);
    return this.presenter.screen();
  }

  #sandbox(): Content {
    const { presenter, controls } = this;
    const screen = this.#sandboxScreen();
    const { caption, steps } = screen;
    this.#offerStepper(screen);
    if (this.#hasAllModes) this.#offerModes(screen);
    this.#offerPlayback();
    this.#offerQuestionList();
    this.#offerDemonstrations();
    const picture = this.#drawSandbox(screen, SANDBOX_VIEWPORT, this.#displayOptions());
    for (const { name, opens } of picture.hitTargets)
      if (opens !== undefined) controls.set(name, () => presenter.opened.choose(opens));
    if (offersQuorum(screen)) controls.set('Write quorum', () => {});
    return {
      kind: 'first screen',
      group: screen.moment.group.id,
      isSummary: !!screen.isSummary,
      headline: caption.headline,
      detail: `${caption.detail} ${caption.prompt ?? ''}`.trim(),
      steps: steps?.items.map(({ label, isCurrent }) => (isCurrent ? `[${label}]` : label)) ?? [],
      ...this.#show(picture, (act) => presenter.controls.act(act)),
    };
  }

  #questionContent(question: Question, apply: (act: Act) => unknown) {
    const { questions, store } = this.#app;
    const moment = questions.moment();
    const caption = shownStep(questions);
    const draw = question.createRenderer(estimateTextWidth);
    const picture = this.#show(draw(moment, QUESTION_VIEWPORT, this.#displayOptions()), apply);
    const { headline, detail } = caption;
    return { place: store.getState().lesson, headline, detail, ...picture };
  }

  #offerSteps(): void {
    const { questions, lessons, player } = this.#app;
    const { controls } = this;
    const { action, choices, options = [], otherActions = [] } = shownStep(questions);
    const { guide } = questions;
    const bar = lessons.bar();
    if (action) controls.set(SUGGESTED_ACTION, () => guide.next(action));
    if (bar)
      controls.set(bar.leadsOn ? 'Next' : SUGGESTED_ACTION, () => this.#app.director.move(1));
    for (const [i, choice] of choices?.entries() ?? [])
      controls.set(`Predict: ${choice}`, () => guide.choose(i));
    for (const other of [...options, ...otherActions].filter((each) => each !== action))
      controls.set(other.label, () => guide.next(other));
    if (bar?.canGoBack) controls.set('Previous step', () => this.#app.director.move(-1));
    if (!bar && player.canUndo()) controls.set('Undo', questions.undo);
  }

  #question(question: Question): Content {
    const { questions } = this.#app;
    const { controls } = this;
    const content = this.#questionContent(question, (act) => questions.guide.act(act));
    const { place } = content;
    const { isAnswered, verdict } = shownStep(questions);
    this.#offerSteps();
    const depth = isAnswered && depthOf(place);
    if (depth) controls.set(depthLinkLabel(depth), () => questions.openDepth(depth));
    this.#offerQuestionList();
    return {
      kind: 'question',
      ...content,
      detail: `${content.detail} ${verdict?.text ?? ''}`.trim(),
    };
  }

  #incidentScreen(question: Question): Content {
    const incident = this.#incident;
    const attempts = incident.attempts();
    const recording = attempts?.current.recording;
    const untilUs = this.#app.player.shownUs() + RECORDING_LEAD_US;
    while (recording && !recording.outcome && recording.untilUs < untilUs) recording.advance(128);
    this.#app.questions.refresh();
    if (attempts?.added.length) this.controls.set('Undo', () => incident.undo());
    this.controls.set('All incidents', () => this.#follow('#q=incidents'));
    this.#offerPlayback();
    return { kind: 'incident', ...this.#questionContent(question, (act) => incident.act(act)) };
  }

  #workbench(): Content {
    if (this.#app.director.hasSteps()) {
      this.#offerCommand('Escape', 'escape');
      return this.#sandbox();
    }
    const { store } = this.#app;
    const { controls } = this;
    const { tab, setTab, focusGroup } = store.getState();
    for (const { id, title } of VIEW_TABS) controls.set(title, () => setTab(id));
    this.#offerPlayback();
    this.#offerCommand('Undo', 'undo');
    this.#offerSqlSteps();
    const screen = this.#sandboxScreen();
    const { headline, detail } = captionInView(screen, tab);
    return {
      kind: 'workbench',
      place: tab,
      headline,
      detail,
      ...(focusGroup !== 'all' && { group: focusGroup }),
      isSummary: !!screen.isSummary && !this.#compare,
      ...(tab === 'cluster' && this.#clusterView()),
      ...this.#compare?.render(controls),
    };
  }

  #clusterView(): Pick<Screen, 'picture' | 'description'> {
    const { player, store } = this.#app;
    const view = player.view();
    const nodes = [...view.hosts, ...view.instances];
    for (const id of [...nodes.map((node) => node.id), ...view.zones.map(({ az }) => az)]) {
      const { label, effect } = powerMenuAction(view, id);
      const act = 'act' in effect && effect.act;
      if (act) this.controls.set(label, () => player.executeAct(act));
    }
    const { focusGroup, opened = null } = store.getState();
    const playback = { isPlaying: false, rateUs: player.rateUs(), nowMs: 0 };
    // With the axis, the picture has a VDL to compare with the panels on every run.
    const choices = {
      ...NO_CHOICES,
      focusGroup,
      opened,
      captionMarks: { show: ['axis'] } as const,
    };
    const { model, display } = new FrameReader(player).read(choices, playback);
    const frame = { theme: 'dark', shownUs: player.shownUs(), reducedMotion: false } as const;
    const render = createClusterRenderer(estimateTextWidth);
    const { scene, description = '' } = render(model, clusterViewportIn(SIZE), {
      ...display,
      ...playback,
      ...frame,
    });
    return { picture: itemsOf(scene), description };
  }
}

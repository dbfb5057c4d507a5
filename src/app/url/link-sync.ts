/**
 * Makes the page's state shareable as a link. The URL fragment encodes the run, the position and
 * the view state, and opening the link replays the run to that position.
 *
 * `LinkSync` opens, creates and copies links with a lazily loaded `LinkCodec`. `link-ui.ts`
 * converts the view state to and from link parameters. `AddressBarSync` keeps the URL and the
 * browser history current through a `UrlAdapter`, which `browser-url.ts` implements.
 */

import {
  isOperationsScreen,
  parseQuestionScreenName,
  type QuestionScreenName,
} from '../../lessons/questions/names.ts';
import { formatStepRef, parseStepRef, type StoryStepRef } from '../../lessons/steps/step-ref.ts';
import type {
  decodeLink,
  encodeLink,
  findLinkInText,
  isNewerLinkFormat,
  isPartialLink,
  newerEngineWarning,
} from '../../scenario/links/link.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { parseFleetLinkOptions } from '../browser/fleet-link-options.ts';
import { showScenarioDescription } from '../browser/scenario-description.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { StepSelection } from '../stepping/step-selection.ts';
import type { AppStore } from '../store/app-store.ts';
import type { ViewTab } from '../store/views.ts';
import { parseStepFromUrl } from '../story/story-link.ts';
import type { StoryLoader } from '../story/story-loader.ts';
import { AddressBarSync, type UrlAdapter } from './address-bar.ts';
import { stepFromLink, withStep } from './link-step.ts';
import { applyLinkUi, linkUiFromState, sliderStepsFromLink, viewTabFromLink } from './link-ui.ts';

/**
 * The functions that encode and decode links. They can be loaded after the first render unless the
 * page was opened from a link.
 */
export interface LinkCodec {
  readonly decodeLink: typeof decodeLink;
  readonly encodeLink: typeof encodeLink;
  readonly newerEngineWarning: typeof newerEngineWarning;
  readonly isNewerLinkFormat: typeof isNewerLinkFormat;
  readonly isPartialLink: typeof isPartialLink;
  readonly findLinkInText: typeof findLinkInText;
  readonly parseFleetLinkOptions: typeof parseFleetLinkOptions;
}

export interface LinkSyncDeps {
  readonly player: RunPlayer;
  readonly stepSelection: StepSelection;
  readonly story: Pick<StoryLoader, 'open' | 'resumeFromLink' | 'close'>;
  readonly questions: {
    /**
     * `open` shows a question, from its start if `restart` is true. `adopt` shows it for the run
     * that is already open.
     */
    open(question: QuestionScreenName, restart: boolean): Promise<void>;
    adopt(question: QuestionScreenName, sliderSteps: readonly number[]): Promise<void>;
  };
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  readonly address: UrlAdapter;
}

/** Selects what a link includes in addition to the run. */
export interface LinkIncludeFlags {
  /** The view, the selection, the focused protection group and the Fleet view's settings. */
  readonly view: boolean;
  /** The playback rate. */
  readonly rate: boolean;
  readonly theme: boolean;
}

interface LinkOptions {
  readonly title?: string;
  readonly start?: 'paused' | 'playing' | 'beginning';
  readonly include?: LinkIncludeFlags;
}

/** A link, and whether copying it to the clipboard succeeded. */
export interface CopiedLink {
  readonly link: string;
  readonly copied: boolean;
}

interface FragmentOptions {
  readonly title: string;
  readonly play: boolean;
  readonly include: LinkIncludeFlags;
}

const DEFAULT_INCLUDES: LinkIncludeFlags = { view: true, rate: true, theme: false };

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

/**
 * Marks a link that was copied on the landing page. It is a separate parameter so that older app
 * versions ignore it.
 */
const LANDING_PARAM = '&simple=1';

export const opensLandingPage = (fragment: string): boolean =>
  /simple(=|%)(3D)*1|^\W*(23)?q(=|%)/i.test(fragment);

/** A link to an incident or a drill needs no landing parameter, because the workbench has no such screen. */
const showsLandingPage = (fragment: string, ui: LinkUiSettings): boolean =>
  opensLandingPage(fragment) || isOperationsScreen(ui['q']);

const unknownStepMessage = (place: StoryStepRef): string =>
  `The story has no ${place.step ? 'step' : 'chapter'} “${formatStepRef(place)}”.`;

const unknownQuestionMessage = (name: string): string =>
  `There is no question “${name}”. Use #q=1 through #q=12.`;

/**
 * Parses the full run that a history entry stores when the URL can hold only part of it. Returns
 * null if it is invalid.
 */
async function parseStoredRun(storedRun: unknown): Promise<Run | null> {
  const { parseRunSource } = await import('../console/console-runs.ts');
  const parsed = parseRunSource(storedRun);
  return parsed.ok ? parsed.value.run : null;
}

/** Opens and creates links, and keeps the address bar up to date. */
export class LinkSync {
  readonly #deps: LinkSyncDeps;
  readonly #addressBar: AddressBarSync;
  #codec: LinkCodec | null = null;

  constructor(deps: LinkSyncDeps) {
    this.#deps = deps;
    this.#addressBar = new AddressBarSync(deps, {
      currentFragment: () => this.#currentFragment(),
      isPartialLink: (fragment) => this.#codec?.isPartialLink(fragment) ?? false,
    });
  }

  /** Enables opening and creating links, and starts syncing the address bar. */
  start(codec: LinkCodec): void {
    const { address } = this.#deps;
    this.#codec = codec;
    address.onNavigate({
      onLink: (fragment) => void this.handleNavigation(fragment),
      onView: (view) => this.#showView(viewTabFromLink({ view })),
    });
    this.#addressBar.start();
  }

  /**
   * Opens the link that the address bar contains. If the link is invalid, writes it back to the
   * address bar, in case a URL update has overwritten it.
   */
  async handleNavigation(fragment: string): Promise<void> {
    // The user left the first screen by a link before its URL was written, and has now gone back.
    if (fragment === '' && this.#deps.store.getState().isLanding) {
      this.#openQuestion('copies', fragment);
      return;
    }
    const storedRun = this.#deps.address.storedRun();
    if (!this.open(fragment, storedRun ? await parseStoredRun(storedRun) : null))
      this.#addressBar.restoreFragment(fragment);
  }

  /** Switches to a view without pushing a history entry. */
  #showView(view: ViewTab): void {
    this.#addressBar.view = view;
    this.#deps.store.getState().setTab(view);
  }

  /**
   * Opens a link, given as a fragment or a full URL. If it is invalid, sets `linkProblem` and
   * returns false. A fragment that is not the app's, such as "#top", is ignored. If `fullRun` is
   * given, it replaces the link's partial run.
   */
  open(text: string, fullRun: Run | null = null): boolean {
    const { player, store } = this.#deps;
    const state = store.getState();
    const codec = this.#codec;
    if (!codec) return false;
    const fragment = codec.findLinkInText(text);
    if (fragment === '' && text.length > 1) return true;
    const [, question] = /^#q=(.*)/.exec(fragment) ?? [];
    if (question !== undefined) return this.#openQuestion(question, text);
    const step = parseStepFromUrl(fragment);
    if (step) {
      state.setLinkProblem(null);
      state.setLanding(false);
      void this.#openStep(step, text);
      return true;
    }
    const opened = codec.decodeLink(text);
    if (!opened.ok) {
      const needsUpdate = codec.isNewerLinkFormat(text);
      state.setLinkProblem({ message: opened.problem, raw: text, needsUpdate });
      return false;
    }
    const { link, madeWith } = opened.value;
    const run = fullRun ?? link.run;
    const adjusted = fullRun ? [] : opened.value.adjusted;
    state.setLinkProblem(null);
    this.#addressBar.setOpenedRun(run, fullRun !== null);
    this.#deps.stepSelection.setState(null);
    player.open(run, link.at ?? START_POSITION);
    this.#applyUi(link.ui, run);
    showScenarioDescription(store, run.scenario, link.at, link.ui);
    // This must follow `#applyUi`, because setting a workbench-only view leaves the landing page.
    state.setLanding(showsLandingPage(fragment, link.ui));
    this.#deps.stepSelection.setState(stepFromLink(link.ui));
    if (link.play) void this.#playAfterSeek();
    const notice = codec.newerEngineWarning(madeWith);
    const fleet = codec.parseFleetLinkOptions(link.ui);
    state.setFleet(fleet.options);
    notifyAdjustedSettings(store, [...adjusted, ...fleet.adjustments]);
    if (notice !== null) state.toast(notice, { tone: 'problem' });
    return true;
  }

  /** Applies a link's story step, question and view state. */
  #applyUi(ui: LinkUiSettings, run: Run): void {
    const place = parseStepRef(ui['ch']);
    if (place) void this.#adoptStep(place);
    else this.#deps.story.close();
    void this.#deps.questions.adopt(
      parseQuestionScreenName(ui['q']) ?? 'copies',
      sliderStepsFromLink(ui),
    );
    this.#showView(viewTabFromLink(ui));
    applyLinkUi(ui, run, this.#deps);
  }

  /** Opens a question from its start, for a URL that contains only `#q=`. */
  #openQuestion(name: string, raw: string): boolean {
    const { store, questions, story } = this.#deps;
    const { setLinkProblem, setPresenting, setLanding } = store.getState();
    const question = parseQuestionScreenName(name);
    setLinkProblem(
      question ? null : { message: unknownQuestionMessage(name), raw, needsUpdate: false },
    );
    if (!question) return false;
    story.close();
    setLanding(true);
    if (/[&?]hall\b/i.test(raw)) setPresenting(true);
    void this.#addressBar.whileOpening(() => questions.open(question, true));
    return true;
  }

  /**
   * Opens a story step, or reports an unknown one. The step cannot be validated until the chapters
   * have loaded.
   */
  async #openStep(step: StoryStepRef, text: string): Promise<void> {
    const { store, story } = this.#deps;
    if (await this.#addressBar.whileOpening(() => story.open(step))) return;
    store
      .getState()
      .setLinkProblem({ message: unknownStepMessage(step), raw: text, needsUpdate: false });
    // Like any invalid link, this one must stay in the address bar, which may have been overwritten
    // during loading.
    this.#addressBar.restoreFragment(text.slice(text.indexOf('#')));
  }

  /**
   * Resumes a link's story step. If the step is unknown, shows a toast and keeps the link's run.
   */
  async #adoptStep(step: StoryStepRef): Promise<void> {
    const { store, story } = this.#deps;
    if (!(await story.resumeFromLink(step)))
      store.getState().toast(unknownStepMessage(step), { tone: 'problem' });
  }

  /**
   * Suspends URL updates while the caller cycles through views. Returns a function that resumes
   * them.
   */
  suspendUrlUpdates(): () => void {
    return this.#addressBar.suspend();
  }

  /** Writes the current state to the address bar without the usual delay. */
  flushUrl(): void {
    this.#addressBar.flush();
  }

  /** Starts playback once the current seek ends, or synchronously if there is none. */
  async #playAfterSeek(): Promise<void> {
    const { player } = this.#deps;
    if (player.seekProgress() === null || (await player.settled())) player.play();
  }

  /**
   * Returns a link to the current run and position, paused by default. Returns only the base URL
   * until the codec has loaded.
   */
  currentLink({
    title = '',
    start = 'paused',
    include = DEFAULT_INCLUDES,
  }: LinkOptions = {}): string {
    const { address, player } = this.#deps;
    const at = start === 'beginning' ? null : player.position();
    return address.base() + this.#encodeFragment(at, { title, play: start === 'playing', include });
  }

  /** True if the whole run fits in a link. */
  fitsInLink(): boolean {
    return !this.#codec?.isPartialLink(this.currentLink());
  }

  /**
   * Tries to copy a link to the clipboard: the link for `fragment` if given, or else the current
   * link.
   */
  async copyLink(fragment?: string): Promise<CopiedLink> {
    const link = fragment === undefined ? this.currentLink() : this.#deps.address.base() + fragment;
    return { link, copied: await this.#deps.address.copyToClipboard(link) };
  }

  /** Copies the link for a fragment and shows a toast with the result. */
  async copyFragment(fragment: string): Promise<void> {
    const { address, store } = this.#deps;
    const link = address.base() + fragment;
    if (await address.copyToClipboard(link)) store.getState().toast('Link copied');
    else
      store.getState().toast('The link could not be copied.', { tone: 'problem', details: [link] });
  }

  /**
   * Copies the current link and confirms with a toast. Opens the Share dialog instead if the run
   * does not fit in a link or copying fails.
   */
  async copyLinkOrOpenShare(): Promise<void> {
    const { store } = this.#deps;
    if (this.fitsInLink() && (await this.copyLink()).copied) store.getState().toast('Link copied');
    else store.getState().openDialog('share');
  }

  #encodeFragment(at: Position | null, { title, play, include }: FragmentOptions): string {
    const { player } = this.#deps;
    const ui: LinkUiSettings = {
      ...(include.view ? linkUiFromState(this.#deps.store.getState()) : {}),
      ...(include.rate ? { rate: player.rateUs() } : {}),
      ...(include.theme ? { theme: this.#deps.store.getState().settings.theme } : {}),
    };
    if (!this.#codec) return '';
    const step = at === null || play ? null : this.#deps.stepSelection.getState();
    const link = this.#codec.encodeLink({
      run: player.run(),
      at,
      play,
      title,
      ui: withStep(ui, step),
    });
    return this.#deps.store.getState().isLanding ? link + LANDING_PARAM : link;
  }

  #currentFragment(): string {
    const { player } = this.#deps;
    // Playback that only waits for a reply is about to pause, so the link should open paused.
    const play = player.state() === 'playing' && !player.isWaiting();
    return this.#encodeFragment(player.position(), { title: '', play, include: DEFAULT_INCLUDES });
  }
}

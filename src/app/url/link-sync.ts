import { parseQuestionScreenName, type QuestionScreenName } from '../../lessons/questions/names.ts';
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
import type { AppStore } from '../store/app-store.ts';
import type { ViewTab } from '../store/views.ts';
import { parseStepFromUrl } from '../story/story-link.ts';
import type { StoryLoader } from '../story/story-loader.ts';
import { AddressBarSync, type UrlAdapter } from './address-bar.ts';
import { applyLinkUi, linkUiFromState, sliderStepsFromLink, viewTabFromLink } from './link-ui.ts';

/** What reads and writes links: a page that was not opened by one can do without for its first picture. */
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
  readonly story: Pick<StoryLoader, 'open' | 'resumeFromLink' | 'close'>;
  readonly questions: {
    /** Asks a question from its beginning, or of the run that is there. */
    open(question: QuestionScreenName, restart: boolean): Promise<void>;
    adopt(question: QuestionScreenName, sliderSteps: readonly number[]): Promise<void>;
  };
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  readonly address: UrlAdapter;
}

/** What a link carries beside the run. */
export interface LinkIncludeFlags {
  /** View, selection, group in focus, and how the fleet is looked at. */
  readonly look: boolean;
  /** Speed. */
  readonly rate: boolean;
  readonly theme: boolean;
}

/** How somebody wants a link. */
interface LinkOptions {
  readonly title?: string;
  readonly start?: 'paused' | 'playing' | 'beginning';
  readonly include?: LinkIncludeFlags;
}

/** A link, and whether it is on the clipboard. */
export interface CopiedLink {
  readonly link: string;
  readonly copied: boolean;
}

interface FragmentOptions {
  readonly title: string;
  readonly play: boolean;
  readonly include: LinkIncludeFlags;
}

const DEFAULT_INCLUDES: LinkIncludeFlags = { look: true, rate: true, theme: false };

/** Says in one notice what a link or a file asked for and could not be had as it was. */
export function notifyAdjustedSettings(store: AppStore, adjusted: readonly string[]): void {
  const { toast } = store.getState();
  const [only, ...others] = adjusted;
  if (only === undefined) return;
  const summary = `${adjusted.length} settings were out of range and were adjusted.`;
  if (others.length === 0) toast(only, { tone: 'problem' });
  else toast(summary, { tone: 'problem', details: adjusted });
}

/** Links tell by a parameter of their own which stage they were copied on: older pages pass it over. */
const LANDING_PARAM = '&simple=1';

export const opensLandingPage = (fragment: string): boolean =>
  /simple(=|%)(3D)*1|^\W*(23)?q(=|%)/i.test(fragment);

const unknownStepMessage = (place: StoryStepRef): string =>
  `The story has no ${place.step ? 'step' : 'chapter'} “${formatStepRef(place)}”.`;

const unknownQuestionMessage = (name: string): string =>
  `There is no question “${name}”. Use #q=1 through #q=12.`;

/** The whole run of an address that has only room for a part of it. */
async function parseStoredRun(storedRun: unknown): Promise<Run | null> {
  const { parseRunSource } = await import('../console/console-runs.ts');
  const parsed = parseRunSource(storedRun);
  return parsed.ok ? parsed.value.run : null;
}

/** Opens and makes links, and has the address bar tell the present moment. */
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

  /** From now on links can be opened and made, and the address follows the run. */
  start(codec: LinkCodec): void {
    const { address } = this.#deps;
    this.#codec = codec;
    address.onNavigate({
      onLink: (fragment) => void this.handleNavigation(fragment),
      onView: (view) => this.#showView(viewTabFromLink({ view })),
    });
    this.#addressBar.start();
  }

  /** Opens what the address says. A link that cannot be read stays there, whatever was written meanwhile. */
  async handleNavigation(fragment: string): Promise<void> {
    const storedRun = this.#deps.address.storedRun();
    if (!this.open(fragment, storedRun ? await parseStoredRun(storedRun) : null))
      this.#addressBar.restoreFragment(fragment);
  }

  /** Shows a view that the address is of already. */
  #showView(view: ViewTab): void {
    this.#addressBar.view = view;
    this.#deps.store.getState().setTab(view);
  }

  /**
   * Opens a fragment or an address. False, with the reason in the store, when it cannot be read. A fragment that is
   * somebody else's, like "#top", changes nothing. `fullRun`: the run that it tells a part of.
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
    player.open(run, link.at ?? START_POSITION);
    this.#applyUi(link.ui, run);
    showScenarioDescription(store, run.scenario, link.at, link.ui);
    // Last: a look that only the workbench has would lead there.
    state.setLanding(opensLandingPage(fragment));
    if (link.play) void this.#playAfterSeek();
    const notice = codec.newerEngineWarning(madeWith);
    const fleet = codec.parseFleetLinkOptions(link.ui);
    state.setFleet(fleet.options);
    notifyAdjustedSettings(store, [...adjusted, ...fleet.adjustments]);
    if (notice !== null) state.toast(notice, { tone: 'problem' });
    return true;
  }

  /** Has the page look at a run as a link says. */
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

  /** An address may name a question and nothing else: it is asked from its beginning. */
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

  /** Whether the story has a step is known once its chapters are there. */
  async #openStep(step: StoryStepRef, text: string): Promise<void> {
    const { store, story } = this.#deps;
    if (await this.#addressBar.whileOpening(() => story.open(step))) return;
    store
      .getState()
      .setLinkProblem({ message: unknownStepMessage(step), raw: text, needsUpdate: false });
    // Like any link that could not be opened it stays in the address, whatever was written there meanwhile.
    this.#addressBar.restoreFragment(text.slice(text.indexOf('#')));
  }

  /** The run of the link is there in any case. */
  async #adoptStep(step: StoryStepRef): Promise<void> {
    const { store, story } = this.#deps;
    if (!(await story.resumeFromLink(step)))
      store.getState().toast(unknownStepMessage(step), { tone: 'problem' });
  }

  /** Leaves the address as it is while views are only leafed through. Returns what ends that. */
  suspendUrlUpdates(): () => void {
    return this.#addressBar.suspend();
  }

  /** At once where the way is short. */
  async #playAfterSeek(): Promise<void> {
    const { player } = this.#deps;
    if (player.seekProgress() === null || (await player.settled())) player.play();
  }

  /** The link of the present moment, paused there; until the codec is there, of the page alone. */
  currentLink({
    title = '',
    start = 'paused',
    include = DEFAULT_INCLUDES,
  }: LinkOptions = {}): string {
    const { address, player } = this.#deps;
    const at = start === 'beginning' ? null : player.position();
    return address.base() + this.#encodeFragment(at, { title, play: start === 'playing', include });
  }

  /** Whether the run fits into a link. */
  fitsInLink(): boolean {
    return !this.#codec?.isPartialLink(this.currentLink());
  }

  /** Copies the link of the present moment, or of a place with an address of its own, if the browser lets it. */
  async copyLink(fragment?: string): Promise<CopiedLink> {
    const link = fragment === undefined ? this.currentLink() : this.#deps.address.base() + fragment;
    return { link, copied: await this.#deps.address.copyToClipboard(link) };
  }

  /** Copies the link of another run, and says what came of it. */
  async copyFragment(fragment: string): Promise<void> {
    const { address, store } = this.#deps;
    const link = address.base() + fragment;
    if (await address.copyToClipboard(link)) store.getState().toast('Link copied');
    else
      store.getState().toast('The link could not be copied.', { tone: 'problem', details: [link] });
  }

  /** Copies the link here, and says what came of it. Shows what there is when that is no whole link, or cannot be copied. */
  async copyLinkOrOpenShare(): Promise<void> {
    const { store } = this.#deps;
    if (this.fitsInLink() && (await this.copyLink()).copied) store.getState().toast('Link copied');
    else store.getState().openDialog('share');
  }

  #encodeFragment(at: Position | null, { title, play, include }: FragmentOptions): string {
    const { player } = this.#deps;
    const ui: LinkUiSettings = {
      ...(include.look ? linkUiFromState(this.#deps.store.getState()) : {}),
      ...(include.rate ? { rate: player.rateUs() } : {}),
      ...(include.theme ? { theme: this.#deps.store.getState().settings.theme } : {}),
    };
    if (!this.#codec) return '';
    const link = this.#codec.encodeLink({ run: player.run(), at, play, title, ui });
    return this.#deps.store.getState().isLanding ? link + LANDING_PARAM : link;
  }

  #currentFragment(): string {
    const { player } = this.#deps;
    // What is waited for is over in a moment.
    const play = player.state() === 'playing' && !player.isWaiting();
    return this.#encodeFragment(player.position(), { title: '', play, include: DEFAULT_INCLUDES });
  }
}

import { createTestApp, type TestApp } from '../../../app/app.testkit.ts';
import type { AppServices } from '../../../app/app.ts';
import { DATABASE_SIZES, type DatabaseSize } from '../../../app/run/database-size.ts';
import { QUORUM_OPTIONS, withQuorum } from '../../../app/sandbox/quorum/quorum-rules.ts';
import { submitSqlDraft } from '../../../app/sql-console/answer-now.ts';
import type { Run } from '../../../scenario/run.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { cleanWord } from '../../../text/word.ts';
import { AppScreens } from './app-screens.testkit.ts';
import { checkScreen } from './checks.testkit.ts';
import {
  ADDRESS_DELAY_MS,
  type Driver,
  type Fault,
  type KeptExperiment,
  type Screen,
  type ScreenSummary,
} from './driver.testkit.ts';
import { checkValues } from './value-checks.testkit.ts';

/** The longest frame that playback accepts. */
const FRAME_MS = 100;
/** Long enough to fire the timers that are due, and too short to advance playback. */
const INSTANT_MS = 1e-9;
const MAX_FRAMES_TO_SETTLE = 1_000;
/** A longer wait checks this many frames, evenly spaced. */
const MAX_CHECKED_FRAMES = 30;
const MAX_CACHED_LINKS = 50_000;

/** Resolves once pending promises and dynamic imports have settled. */
type Flush = () => Promise<void>;

/** What links show in a new tab. Many sequences begin alike. */
const screensByLink = new Map<string, ScreenSummary>();

/** A kept run has been through JSON, which may have reordered the keys of its acts. */
const actsOf = ({ interventions }: Run): string =>
  JSON.stringify(
    interventions.map(({ at, act }) => [at.timeUs, act.op, 'target' in act && act.target]),
  );

function readExperiment({ kept, player }: AppServices, size: DatabaseSize): KeptExperiment {
  const runs = (kept.read(size)?.histories ?? [])
    .flatMap((history) => [history, ...history.past, ...history.future, ...history.branches])
    .map(({ run }) => actsOf(run));
  return { runs, isShown: runs[0] === actsOf(player.run()) };
}

/** Runs the app's real services in Node, on a fake clock and with an in-memory history. */
class AppDriver implements Driver {
  readonly #flush: Flush;
  readonly #errors: string[] = [];
  readonly #faults: Fault[] = [];
  readonly #hasAllModes: boolean;
  #page: TestApp;
  #screens: AppScreens;

  constructor(page: TestApp, flush: Flush, hasAllModes: boolean) {
    this.#hasAllModes = hasAllModes;
    this.#flush = flush;
    this.#page = page;
    this.#screens = this.#mount();
  }

  #mount(): AppScreens {
    const { app, address } = this.#page;
    return new AppScreens(app, (fragment) => address.type(fragment), this.#hasAllModes);
  }

  /** Waits for the app to come to rest. An action's `result` may need frames in order to resolve. */
  async settle(result?: unknown): Promise<void> {
    const { app, frames } = this.#page;
    // The player is paused between the jumps of a time-lapse.
    let isTraveling = this.#hasAllModes;
    void Promise.resolve(result)
      .catch((error: Error) => this.#errors.push(`${error.stack}`))
      .then(() => {
        isTraveling = false;
      });
    for (let [frame, idle] = [0, 0]; idle < 2; frame++) {
      if (frame > MAX_FRAMES_TO_SETTLE) throw new Error('the app never comes to rest');
      await this.#flush();
      this.#screens.mountCompare();
      const state = app.player.state();
      idle = isTraveling || state === 'seeking' || state === 'stepping' ? 0 : idle + 1;
      const ms = state === 'playing' ? INSTANT_MS : 5 * FRAME_MS;
      if (state === 'stepping' && frame % 4 === 1) this.#checkFrame();
      frames.advance(ms, ms);
    }
  }

  #checkFrame(): void {
    const { player, playing } = this.#page.app;
    // The page keeps its last picture while the stepper searches.
    if (playing.stepper.isSeeking()) return;
    const screen = this.#render();
    // During a step's animation, the caption is still that of the previous step.
    const faults = [
      ...this.#checkValues(screen),
      ...(player.isPlaying() ? checkScreen(screen) : []),
    ];
    for (const { kind, message } of faults)
      this.#faults.push({
        kind: `${kind}, in a played frame`,
        message: `${message}, at ${screen.position.timeUs} µs`,
      });
  }

  #checkValues(screen: Screen): readonly Fault[] {
    const { player } = this.#page.app;
    const events = player.eventsNewestFirst();
    return player.inspect((world) => [...checkValues(screen, world, events)]);
  }

  takeFaults(): readonly Fault[] {
    return this.#faults.splice(0);
  }

  async read(): Promise<Screen> {
    const screen = this.#render();
    this.#faults.push(...this.#checkValues(screen));
    const experiments = Object.fromEntries(
      DATABASE_SIZES.map((size) => [size, readExperiment(this.#page.app, size)]),
    );
    return { ...screen, experiments, errors: [...screen.errors, ...this.#errors.splice(0)] };
  }

  #render(): Screen {
    const { app, address } = this.#page;
    const { player, links, store } = app;
    const { linkTitle, linkProblem } = store.getState();
    const problems = [player.fault(), linkProblem].flatMap((each) => each?.message ?? []);
    return {
      ...{ place: '', headline: '', detail: '', steps: [], picture: [], description: '' },
      ...this.#screens.render(),
      // A failure rewrites the stepper's list, so its indexes cannot be compared.
      stepIndex: app.director.mode() === 'teaching' ? app.lessons.bar()?.index : undefined,
      results: this.#screens
        .sqlEntries()
        .map(({ text, outcome }) => `${text}: ${JSON.stringify(outcome)}`),
      tourCaption: this.#renderTour(),
      controls: [...this.#screens.controls.keys()],
      text: linkTitle,
      word: app.playing.word.getState(),
      isReplay: app.director.isReplaying(),
      run: player.run(),
      view: player.view(),
      position: player.position(),
      hash: player.hash(),
      isPlaying: player.isPlaying(),
      link: links.currentLink().slice(address.base().length),
      address: address.hash,
      historyIndex: address.index,
      errors: problems,
    };
  }

  /** Offers the tour bar's controls, and returns its caption. */
  #renderTour(): string {
    const { links } = this.#page.app;
    const { tours } = links;
    const state = tours.state.getState();
    if (!state) return '';
    const { controls } = this.#screens;
    if (tours.canStep(1)) controls.set('Next moment', () => tours.step(1));
    if (tours.canStep(-1)) controls.set('Previous moment', () => tours.step(-1));
    if (state.phase === 'exploring')
      controls.set('Return to the tour', () => tours.go(state.index));
    controls.set('Leave tour', () => links.leaveTour());
    return state.tour.moments[state.index]!.caption;
  }

  press(name: string): Promise<void> {
    return this.settle(this.#screens.controls.get(name)!());
  }

  selectQuorum(label: string): Promise<void> {
    const [, rule] = QUORUM_OPTIONS.find(([each]) => each === label)!;
    const run = withQuorum(this.#page.app.player.run(), rule);
    return this.settle(this.#screens.presenter.controls.replaceRun(run));
  }

  typeWord(word: string): Promise<void> {
    return this.settle(this.#page.app.playing.word.setState(cleanWord(word)));
  }

  runSql(text: string): Promise<void> {
    const { app } = this.#page;
    const { activeSession, setDraft } = app.store.getState();
    setDraft(activeSession, text);
    return this.settle(submitSqlDraft(app, activeSession));
  }

  seek(timeUs: number): Promise<void> {
    return this.settle(this.#page.app.player.seek(endOfInstant(timeUs)));
  }

  wait(ms: number): Promise<void> {
    const { app, frames } = this.#page;
    const stride = Math.ceil(ms / FRAME_MS / MAX_CHECKED_FRAMES);
    for (let frame = 0; frame * FRAME_MS < ms && app.player.isPlaying(); frame++) {
      frames.advance(FRAME_MS, FRAME_MS);
      if (frame % stride === 0) this.#checkFrame();
    }
    return this.settle();
  }

  waitForAddress(): Promise<void> {
    return this.settle(this.#page.frames.advance(ADDRESS_DELAY_MS, FRAME_MS));
  }

  follow(fragment: string): Promise<void> {
    return this.settle(this.#page.address.type(fragment));
  }

  traverse(direction: 1 | -1): Promise<void> {
    const { address } = this.#page;
    return this.settle(direction < 0 ? address.back() : address.forward());
  }

  async reload(): Promise<void> {
    this.#page = await this.#page.reload();
    this.#screens = this.#mount();
    await this.settle();
  }

  async readInNewTab(fragment: string): Promise<ScreenSummary> {
    const key = `${this.#hasAllModes} ${fragment}`;
    const cached = screensByLink.get(key);
    if (cached) return cached;
    const tab = await openAppDriver(this.#flush, fragment, this.#hasAllModes);
    const { picture, view, run, controls, ...summary } = await tab.read();
    if (screensByLink.size < MAX_CACHED_LINKS) screensByLink.set(key, summary);
    return summary;
  }
}

/** Opens the app as on a first visit. */
export async function openAppDriver(flush: Flush, hash = '', hasAllModes = false): Promise<Driver> {
  const driver = new AppDriver(
    await createTestApp({ hash, hidesTools: hash === '' }),
    flush,
    hasAllModes,
  );
  await driver.settle();
  return driver;
}

import { deepEqual } from '../../base/json-values.ts';
import { TERABYTE_FRAGMENT } from '../../lessons/names.ts';
import { TERABYTE_OPENING } from '../../lessons/story/your-write/openings.ts';
import { isPartialLink } from '../../scenario/links/link.ts';
import type { Run } from '../../scenario/run.ts';
import type { EntryHistories } from '../keep/entry-histories.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { hasEdits, type RunHistory } from '../run/run-history.ts';
import type { AppStore } from '../store/app-store.ts';
import type { Screen } from '../store/navigation/screen.ts';
import { HOME_FRAGMENT } from './fragment.ts';
import { type HistoryEntry, SessionHistory, type UrlAdapter } from './session-history.ts';
import { formatPageRoute, type PageRoute } from './tour-route.ts';
import { WriteBudget } from './write-budget.ts';

interface AddressBarDeps
  extends Pick<PlayerHandle, 'player' | 'director' | 'stepper' | 'stepSelection' | 'frames'> {
  readonly store: AppStore;
  readonly address: UrlAdapter;
  readonly histories: EntryHistories;
  currentRoute(): PageRoute;
  /** Shows an entry that the user has navigated to. */
  openEntry(entry: HistoryEntry): Promise<void> | undefined;
}

/** The page's state at one moment. Taking it is cheap, because the route is not encoded. */
interface Snapshot {
  readonly route: PageRoute;
  readonly screen: Screen;
  readonly showsCourse: boolean;
  readonly showsStepper: boolean;
  readonly run: Run;
  readonly history: RunHistory;
}

const RUN_TOO_LARGE_MESSAGE =
  'This run is too large for a link. It survives a reload, but to share it, save it as a file.';

/** Omits the run, which is compared by identity, and the position that playback keeps changing. */
function settingsOf(route: PageRoute, isPlaying: boolean): object {
  if (route.kind === 'tour')
    return { ...route, own: route.own && settingsOf(route.own, isPlaying) };
  return route.kind === 'run' ? { ...route, run: null, at: isPlaying ? null : route.at } : route;
}

/** True if `TERABYTE_FRAGMENT` opens the same page, apart from how far playback has come. */
function isUntouchedTerabyte(route: PageRoute): boolean {
  if (route.kind !== 'run' || route.screen.kind !== 'first') return false;
  const { run, at, rateUs } = TERABYTE_OPENING;
  return (
    !(route.course || route.title || route.step) &&
    (route.play || deepEqual(route.at, at)) &&
    deepEqual(route.ui, { rate: rateUs }) &&
    deepEqual(route.run, run)
  );
}

/**
 * Keeps the browser's history in step with the page. Another screen, another run or the start of
 * the stepper, a replay or a comparison gets a new entry. Any other change, except playback,
 * updates the current entry.
 */
export class AddressBarSync {
  readonly #deps: AddressBarDeps;
  readonly #history: SessionHistory;
  readonly #budget: WriteBudget;
  /** The last state of the current entry. It stops following the page once a new entry is due. */
  #latest: Snapshot;
  #written: Snapshot | null = null;
  #isEntryRequested = false;
  /** The entry whose screen is loading. The page still shows the previous one, so nothing is written. */
  #opening: HistoryEntry | null = null;
  #isSuspended = false;
  #isWriteScheduled = false;
  /** True if the URL holds only part of the run and the user has been notified. */
  #isPartial = false;

  constructor(deps: AddressBarDeps) {
    this.#deps = deps;
    this.#history = new SessionHistory(deps.address);
    this.#budget = new WriteBudget(deps.frames);
    this.#latest = this.#snapshot();
  }

  /** Opens the current entry, and from then on follows the user's navigation. */
  start(): Promise<void> {
    const { address, frames } = this.#deps;
    address.onNavigate(() => this.#followNavigation());
    address.onUnload(() => this.#leave());
    // A hidden tab may be discarded without being unloaded.
    frames.onVisibilityChange(() => {
      if (frames.isVisible()) return;
      if (this.#budget.allows('entry')) this.#write();
      this.#leave();
    });
    return this.#enter();
  }

  /** Call this after any change that a link may hold. */
  readonly update = (): void => {
    if (!this.#isFollowingPage()) return;
    if (this.#isEntryDue()) {
      // The code that changed the screen or the run may not have finished setting it up.
      queueMicrotask(() => this.#isEntryDue() && this.#writeSoon('entry'));
      return;
    }
    const { stepper } = this.#deps;
    // The stepper is still looking for its first step, so Back must return to the moment before.
    if (this.#isLive() && (stepper.isActive() || stepper.hasPendingDrop())) return;
    this.#latest = this.#snapshot();
    if (this.#latest.run !== this.#written?.run) this.#writeSoon('act');
    else if (!this.#isWriteScheduled && this.#isUrlStale()) this.#scheduleWrite();
  };

  /** Puts the changes that follow in a new entry, unless they open the current one. */
  requestEntry(): void {
    this.#isEntryRequested = true;
  }

  /** Stops updating the URL. Returns a function that resumes updates. */
  suspend(): () => void {
    this.#isSuspended = true;
    return () => {
      this.#isSuspended = false;
      this.update();
    };
  }

  #isFollowingPage = (): boolean => this.#opening === null && !this.#isSuspended;

  /** True if the current entry shows a run outside the stepper and outside a tour. */
  #isLive = (): boolean => this.#latest.route.kind === 'run' && !this.#latest.showsStepper;

  #isStepping = (): boolean =>
    this.#deps.stepSelection.getState() !== null || this.#deps.director.isReplaying();

  #snapshot(): Snapshot {
    const { currentRoute, store, player, stepper } = this.#deps;
    const { screen, course } = store.getState();
    return {
      route: currentRoute(),
      screen,
      showsCourse: course !== null,
      showsStepper: this.#isStepping() || stepper.isSeeking(),
      run: player.run(),
      history: player.history(),
    };
  }

  #followNavigation(): void {
    if (!this.#history.hasMoved()) return;
    this.#leave();
    void this.#enter();
  }

  #leave(): void {
    if (this.#opening !== null) return;
    this.#history.leave(formatPageRoute(this.#latest.route));
    this.#keepHistory();
  }

  #keepHistory(): void {
    this.#deps.histories.set(this.#history.entryId, this.#latest.history);
  }

  async #enter(): Promise<void> {
    const entered = this.#history.enter();
    // The run on screen belongs to the previous entry only if that entry had finished opening.
    const isRunOpen = this.#opening === null && !this.#isEntryDue();
    const entry = { ...entered, isSameVisit: entered.isSameVisit && isRunOpen };
    this.#opening = entry;
    try {
      const loading = this.#deps.openEntry(entry);
      if (loading) await loading;
    } finally {
      if (this.#opening === entry) {
        this.#opening = null;
        this.#isEntryRequested = false;
        this.#isPartial = entry.run !== undefined;
        this.#latest = this.#snapshot();
        this.#written = null;
        if (entry.fragment === '' && this.#isStepping()) this.#insertHomeEntry();
        this.#writeSoon('entry');
      }
    }
  }

  /** Gives Back a first screen to return to, if the user started to step before this code loaded. */
  #insertHomeEntry(): void {
    this.#history.replace(HOME_FRAGMENT);
    this.#history.push(...this.#encodeLatest(), false);
  }

  #isEntryDue(): boolean {
    const { screen, course } = this.#deps.store.getState();
    if ((course !== null) !== this.#latest.showsCourse) return true;
    return this.#isAnotherRun() || !deepEqual(screen, this.#latest.screen);
  }

  /** True if the player has opened a different run or started to step or compare, as opposed to editing the entry's. */
  #isAnotherRun(): boolean {
    const { player } = this.#deps;
    const [before, now] = [this.#latest.run, player.run()];
    if (this.#isEntryRequested || (this.#isLive() && this.#isStepping())) return true;
    if (before === now) return false;
    if (before.scenario !== now.scenario || before.seed !== now.seed) return true;
    if (now.leftOut && !before.leftOut) return true;
    const isFresh = !player.canUndo() && !player.canRedo();
    return isFresh && before.interventions.some((each) => !now.interventions.includes(each));
  }

  #isUrlStale(): boolean {
    const [written, latest] = [this.#written, this.#latest];
    if (written?.run !== latest.run) return true;
    const { player } = this.#deps;
    const isMoving = player.isPlaying();
    return !deepEqual(settingsOf(written.route, isMoving), settingsOf(latest.route, isMoving));
  }

  #writeSoon(kind: 'entry' | 'act'): void {
    if (this.#budget.allows(kind)) this.#write();
    else this.#scheduleWrite();
  }

  #scheduleWrite(): void {
    if (this.#isWriteScheduled) return;
    this.#isWriteScheduled = true;
    this.#deps.frames.after(this.#budget.delayMs(), () => {
      this.#isWriteScheduled = false;
      if (!this.#isEntryDue() && !this.#isUrlStale()) return;
      // Another write may have happened while this timer was pending.
      if (this.#budget.delayMs() > 0) this.#scheduleWrite();
      else this.#write();
    });
  }

  /** Brings the current entry up to date, and adds the next one if it is due. */
  #write(): void {
    if (!this.#isFollowingPage()) return;
    // The user has navigated, but the browser has not fired the event yet. Keep the new URL.
    if (this.#history.hasMoved()) {
      queueMicrotask(() => this.#followNavigation());
      return;
    }
    const wasPartial = this.#isPartial;
    this.#history.replace(...this.#encodeLatest());
    this.#keepHistory();
    if (this.#isEntryDue()) {
      const next = this.#snapshot();
      const isSameVisit = !this.#isAnotherRun() && isViewChange(this.#latest.screen, next.screen);
      this.#latest = next;
      this.#isEntryRequested = false;
      this.#history.push(...this.#encodeLatest(), isSameVisit);
      this.#keepHistory();
    }
    if (this.#isPartial && !wasPartial)
      this.#deps.store.getState().toast(RUN_TOO_LARGE_MESSAGE, { action: 'save' });
  }

  /** Accounts for one write. Returns the fragment, and the run if the fragment holds only part of it. */
  #encodeLatest(): [fragment: string, run: Run | undefined] {
    const { route, run, history } = this.#latest;
    const isShort = !hasEdits(history) && isUntouchedTerabyte(route);
    const fragment = isShort ? TERABYTE_FRAGMENT : formatPageRoute(route);
    this.#budget.spend();
    this.#written = this.#latest;
    const ownFragment = route.kind === 'tour' && route.own && formatPageRoute(route.own);
    this.#isPartial = route.kind !== 'invalid' && isPartialLink(ownFragment || fragment);
    return [fragment, this.#isPartial ? run : undefined];
  }
}

/** True if two screens differ at most in the workbench's view. */
const isViewChange = (a: Screen, b: Screen): boolean =>
  deepEqual({ ...a, view: null }, { ...b, view: null });

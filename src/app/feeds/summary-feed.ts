import type { NarrationLine } from '../../sim/aurora/narration/narration-line.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { describeEngineFault } from '../player/engine-fault-text.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { CheckerVerdict } from '../selectors/verdict.ts';
import type { AppStore, EngineFault, PlayerSummary } from '../store/app-store.ts';
import { createStatusSelector } from './current-status.ts';
import { EventNarrator, type NarrateEvent, type NarrationWindow } from './event-narrator.ts';
import { createFilterPredicate } from './filter-match.ts';

/** React shows the run at most this often while it plays. */
const PERIOD_MS = 100;
/** The simple stage reads the run itself: there only what is said to screen readers waits for a summary. */
const LANDING_PERIOD_MS = 1_000;

export interface SummaryFeedDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  verdict(): CheckerVerdict;
}

/** Copies what React shows of the player into the store: at once when it stands, ten times a second when it moves. */
export class SummaryFeed {
  readonly #deps: SummaryFeedDeps;
  readonly #listeners = new Set<() => void>();
  readonly #selectStatus: ReturnType<typeof createStatusSelector>;
  /** Words come after the first picture. */
  #narrate: NarrateEvent = () => [];
  #narrator: EventNarrator;
  #scenario: unknown;
  #matchesFilter: (line: NarrationLine) => boolean;
  /** What is told around the present moment, once somebody asks. */
  #getWindow: () => NarrationWindow = () => ({ rows: [], clipped: false });
  #lastRefreshMs = Number.NEGATIVE_INFINITY;

  constructor(deps: SummaryFeedDeps) {
    this.#deps = deps;
    this.#selectStatus = createStatusSelector(deps.player);
    const { scenario } = deps.player.run();
    this.#scenario = scenario;
    this.#narrator = new EventNarrator(this.#narrate, deps.player);
    const state = deps.store.getState();
    this.#matchesFilter = createFilterPredicate(state.filter, state);
    deps.player.subscribe(() => this.#onPlayerChange());
    deps.store.subscribe((now, before) => {
      const same =
        now.filter === before.filter &&
        now.selection === before.selection &&
        now.isLanding === before.isLanding &&
        now.followedTxn === before.followedTxn;
      if (same) return;
      this.#matchesFilter = createFilterPredicate(now.filter, now);
      this.refresh();
    });
    this.refresh();
  }

  /** From now on events are told. */
  setNarrator(narrate: NarrateEvent): void {
    this.#narrate = narrate;
    this.#narrator = new EventNarrator(narrate, this.#deps.player);
    this.refresh();
  }

  get narrator(): EventNarrator {
    return this.#narrator;
  }

  /** Called after each refresh. */
  onRefresh(listener: () => void): void {
    this.#listeners.add(listener);
  }

  refresh(): void {
    const { player, store, frames } = this.#deps;
    this.#lastRefreshMs = frames.now();
    const { scenario } = player.run();
    if (scenario !== this.#scenario) {
      this.#scenario = scenario;
      this.#narrator = new EventNarrator(this.#narrate, player);
    }
    store.getState().setSummary(this.#buildSummary());
    for (const listener of this.#listeners) listener();
  }

  /** Time passing can wait for its turn; what a person did is shown at once. */
  #onPlayerChange(): void {
    const { player, frames, store } = this.#deps;
    const { isLanding, story, summary } = store.getState();
    const { state, interventions, rateUs } = summary;
    // What a step of the story waits for is seen as soon as on the workbench.
    const periodMs = isLanding && story === null ? LANDING_PERIOD_MS : PERIOD_MS;
    const isUrgent =
      player.state() === 'paused' ||
      player.state() !== state ||
      player.run().interventions !== interventions ||
      player.rateUs() !== rateUs;
    if (isUrgent || frames.now() - this.#lastRefreshMs >= periodMs) this.refresh();
  }

  #buildSummary(): PlayerSummary {
    const { player, store, verdict } = this.#deps;
    const { scenario, seed, interventions } = player.run();
    const captions = this.#updateNarration();
    const window = this.#getWindow;
    return {
      state: player.state(),
      position: player.position(),
      shownUs: player.shownUs(),
      edge: player.edge(),
      rateUs: player.rateUs(),
      slowBy: player.slowBy(),
      seeking: player.seekProgress(),
      skipped: player.skipped(),
      replays: player.isAtScriptEnd(),
      loop: player.loop(),
      count: player.count(),
      view: player.view(),
      scenarioId: scenario.id,
      seed,
      interventions,
      branches: player.branches(),
      status: this.#selectStatus(store.getState().selection),
      fault: engineFaultOf(player),
      ...captions,
      // Only somebody who looks at events has them put into words.
      get eventRows() {
        return window().rows;
      },
      get eventRowsClipped() {
        return window().clipped;
      },
      checker: verdict(),
    };
  }

  /** What is told; on a long way what was told before it: putting all that passes into words would take longer than the way. */
  #updateNarration(): Pick<PlayerSummary, 'caption' | 'undoCaption'> {
    const { player, store } = this.#deps;
    if (player.state() === 'seeking')
      return { caption: store.getState().summary.caption, undoCaption: '' };
    const [narrator, matchesFilter] = [this.#narrator, this.#matchesFilter];
    let window: NarrationWindow | null = null;
    this.#getWindow = () => {
      window ??= narrator.rowsAroundPlayhead(player, matchesFilter);
      return window;
    };
    return {
      caption: this.#narrator.lastKeyEventRow(player)?.sentence ?? '',
      undoCaption: this.#narrator.undoneRow(player)?.sentence ?? '',
    };
  }
}

function engineFaultOf(player: RunPlayer): EngineFault | null {
  const fault = player.fault();
  if (!fault) return null;
  const { scenario, seed } = player.run();
  return {
    message: describeEngineFault(fault),
    details: `${scenario.id}, seed ${seed}, event ${player.count()}\n${fault.stack ?? fault.message}`,
  };
}

/**
 * The feeds derive UI data from the player.
 *
 * `SummaryFeed` copies a throttled `PlayerSummary` into the store for React to render. It gets the
 * event list from `event-narrator.ts` and `filter-match.ts`. The other files in this folder produce
 * screen reader announcements (`announcer.ts`), breakpoints (`pause-on.ts`), and SQL console results
 * (`sql-outcome-tracker.ts`).
 */

import { remedyLabel } from '../../analysis/wording/remedy.ts';
import { createMemo } from '../../base/memoize.ts';
import type { NarrationLine } from '../../sim/aurora/narration/narration-line.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import { RunLimitError } from '../../sim/engine/run-limit.ts';
import { currentWriter } from '../../status/components/nodes.ts';
import { isSamePeriod, REFRESH_PERIOD_MS } from '../clock/refresh-period.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { describeEngineFault } from '../player/engine-fault-text.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { statusPeriodMs } from '../run/workload.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';
import type { CheckerVerdict } from '../selectors/verdict.ts';
import type {
  AppState,
  AppStore,
  EngineFault,
  PlayerSummary,
  StatusSummary,
} from '../store/app-store.ts';
import { EventNarrator, type NarrateEvent, type NarrationWindow } from './event-narrator.ts';
import { createFilterPredicate } from './filter-match.ts';

/**
 * The refresh interval while playback runs no event, which is most of the time at slow speeds. Each
 * refresh runs the selectors of every component.
 */
const QUIET_PERIOD_MS = 500;
/**
 * The refresh interval on the sandbox. That page reads the player directly, so only screen
 * reader announcements depend on the summary.
 */
const SANDBOX_PERIOD_MS = 1_000;

const pinnedGroupOf = ({ focusGroup, focusPinned }: AppState) =>
  focusPinned && focusGroup !== 'all' ? focusGroup : null;

export interface SummaryFeedDeps extends Pick<PlayerHandle, 'player' | 'frames'> {
  readonly store: AppStore;
  verdict(): CheckerVerdict;
}

/**
 * Copies the player state that React renders into the store: immediately while paused, and at most
 * ten times a second during playback.
 */
export class SummaryFeed {
  readonly #deps: SummaryFeedDeps;
  readonly #refreshes = new Emitter();
  readonly #ticks = new Emitter();
  readonly onRefresh = this.#refreshes.subscribe;
  /** For displays of the time. It fires after each refresh, and ten times a second during playback. */
  readonly onTick = this.#ticks.subscribe;
  readonly #status = createMemo<StatusSummary>();
  /** Events have no rows until `loadNarration` has resolved. */
  #narrate: NarrateEvent = () => [];
  #narrator: EventNarrator;
  #scenario: unknown;
  #matchesFilter: (line: NarrationLine) => boolean;
  /** Lazily computes the event list rows around the current position. */
  #getWindow: () => NarrationWindow = () => ({ rows: [], clipped: false });
  #lastRefreshMs = Number.NEGATIVE_INFINITY;
  #lastTickMs = Number.NEGATIVE_INFINITY;

  constructor(deps: SummaryFeedDeps) {
    this.#deps = deps;
    const { scenario } = deps.player.run();
    this.#scenario = scenario;
    this.#narrator = new EventNarrator(this.#narrate, deps.player);
    this.#matchesFilter = this.#createFilter();
    deps.player.subscribe(() => this.#onPlayerChange());
    deps.store.subscribe((now, before) => {
      // The listeners choose the protection group in focus, which depends on the pin and the statement.
      const same =
        now.filter === before.filter &&
        now.selection === before.selection &&
        pinnedGroupOf(now) === pinnedGroupOf(before) &&
        now.hidesTools === before.hidesTools &&
        now.screen.kind === before.screen.kind &&
        now.leftStatement === before.leftStatement &&
        now.followedTxn === before.followedTxn;
      if (same) return;
      this.#matchesFilter = this.#createFilter();
      this.refresh();
    });
    this.refresh();
  }

  #createFilter(): (line: NarrationLine) => boolean {
    const { filter, selection, followedTxn } = this.#deps.store.getState();
    const placement = this.#deps.player.run().scenario.config;
    return createFilterPredicate(filter, { selection, followedTxn, placement });
  }

  async loadNarration(): Promise<void> {
    this.#narrate = (await import('../../sim/aurora/narration/narrate.ts')).narrateEvent;
    this.#narrator = new EventNarrator(this.#narrate, this.#deps.player);
    this.refresh();
  }

  get narrator(): EventNarrator {
    return this.#narrator;
  }

  #tick(nowMs: number): void {
    this.#lastTickMs = nowMs;
    this.#ticks.emit();
  }

  refresh(): void {
    const { player, store, frames } = this.#deps;
    this.#lastRefreshMs = frames.now();
    const { scenario } = player.run();
    if (scenario !== this.#scenario) {
      this.#scenario = scenario;
      this.#matchesFilter = this.#createFilter();
      this.#narrator = new EventNarrator(this.#narrate, player);
    }
    store.getState().setSummary(this.#buildSummary());
    this.#refreshes.emit();
    this.#tick(this.#lastRefreshMs);
  }

  /** Refreshes immediately after a user action, and throttles refreshes caused by playback. */
  #onPlayerChange(): void {
    const { player, frames, store } = this.#deps;
    const { hidesTools, summary } = store.getState();
    const { state, interventions, rateUs, count } = summary;
    const periodMs = hidesTools ? SANDBOX_PERIOD_MS : REFRESH_PERIOD_MS;
    const isUrgent =
      player.state() === 'paused' ||
      player.state() !== state ||
      player.run().interventions !== interventions ||
      player.rateUs() !== rateUs;
    const nowMs = frames.now();
    if (!isUrgent && isSamePeriod(nowMs, this.#lastTickMs, periodMs)) return;
    const canWait = !isUrgent && state === 'playing';
    if (canWait && this.#isFresh(nowMs, count)) this.#tick(nowMs);
    else this.refresh();
  }

  /** True if playback can go on without a refresh. `count` is that of the last refresh. */
  #isFresh(nowMs: number, count: number): boolean {
    const { player } = this.#deps;
    if (player.count() === count) return nowMs - this.#lastRefreshMs < QUIET_PERIOD_MS;
    return isSamePeriod(nowMs, this.#lastRefreshMs, statusPeriodMs(player));
  }

  #buildSummary(): PlayerSummary {
    const { player, verdict } = this.#deps;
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
      skipped: player.skipped(),
      loop: player.loop(),
      count: player.count(),
      view: player.view(),
      scenarioId: scenario.id,
      seed,
      interventions,
      branches: player.branches(),
      status: this.#status([player.view()], () => computeStatus(player)),
      fault: engineFaultOf(player),
      ...captions,
      // These are getters so that events are narrated only when a component reads the rows.
      get eventRows() {
        return window().rows;
      },
      get eventRowsClipped() {
        return window().clipped;
      },
      rowsOf: (event) => this.#narrator.rows(event),
      checker: verdict(),
    };
  }

  /**
   * Updates the event list source and returns the captions. During a seek, keeps the previous
   * caption and rows, because narrating every event would take longer than the seek itself.
   */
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
    // Other screens have their own captions, and the search for a key event can simulate thousands.
    if (store.getState().screen.kind !== 'workbench') return { caption: '', undoCaption: '' };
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
    isLimit: fault instanceof RunLimitError,
    details: `${scenario.id}, seed ${seed}, event ${player.count()}\n${fault.stack ?? fault.message}`,
  };
}

function computeStatus(player: RunPlayer): StatusSummary {
  const view = player.view();
  const { remedy, writes } = diagnosePlayer(player);
  const { action, isAutomatic } = remedy;
  return {
    action: action && { ...action, label: remedyLabel(action, currentWriter(view)?.id) },
    isAwaiting: isAutomatic,
    awaited: (writes === 'wait' && action?.target) || null,
  };
}

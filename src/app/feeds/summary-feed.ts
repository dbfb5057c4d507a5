import type { NarrationLine } from '../../sim/aurora/narration/told.ts';
import type { Frames } from '../clock/frames.ts';
import { faultSentence } from '../player/fault-sentence.ts';
import type { CheckerVerdict } from '../reading/verdict.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore, EngineFault, Summary } from '../store/app-store.ts';
import { passing } from './filter-match.ts';
import { createStatusSelector } from './present-situation.ts';
import { EventNarrator, type Narrate, type NarrationWindow } from './telling.ts';

/** React shows the run at most this often while it plays. */
const PERIOD_MS = 100;
/** The simple stage reads the run itself: there only what is said to screen readers waits for a summary. */
const LANDING_PERIOD_MS = 1_000;

export interface FeedParts {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: Frames;
  verdict(): CheckerVerdict;
}

/** Copies what React shows of the player into the store: at once when it stands, ten times a second when it moves. */
export class SummaryFeed {
  readonly #parts: FeedParts;
  readonly #listeners = new Set<() => void>();
  readonly #selectStatus: ReturnType<typeof createStatusSelector>;
  /** Words come after the first picture. */
  #narrate: Narrate = () => [];
  #narrator: EventNarrator;
  #scenario: unknown;
  #passes: (line: NarrationLine) => boolean;
  /** What is told around the present moment, once somebody asks. */
  #window: () => NarrationWindow = () => ({ rows: [], clipped: false });
  #lastMs = Number.NEGATIVE_INFINITY;

  constructor(parts: FeedParts) {
    this.#parts = parts;
    this.#selectStatus = createStatusSelector(parts.player);
    const { scenario } = parts.player.run();
    this.#scenario = scenario;
    this.#narrator = new EventNarrator(this.#narrate, parts.player);
    const state = parts.store.getState();
    this.#passes = passing(state.filter, state);
    parts.player.subscribe(() => this.#moved());
    parts.store.subscribe((now, before) => {
      const same =
        now.filter === before.filter &&
        now.selection === before.selection &&
        now.isLanding === before.isLanding &&
        now.followedTxn === before.followedTxn;
      if (same) return;
      this.#passes = passing(now.filter, now);
      this.refresh();
    });
    this.refresh();
  }

  /** From now on events are told. */
  use(narrate: Narrate): void {
    this.#narrate = narrate;
    this.#narrator = new EventNarrator(narrate, this.#parts.player);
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
    const { player, store, frames } = this.#parts;
    this.#lastMs = frames.now();
    const { scenario } = player.run();
    if (scenario !== this.#scenario) {
      this.#scenario = scenario;
      this.#narrator = new EventNarrator(this.#narrate, player);
    }
    store.getState().setSummary(this.#summary());
    for (const listener of this.#listeners) listener();
  }

  /** Time passing can wait for its turn; what a person did is shown at once. */
  #moved(): void {
    const { player, frames, store } = this.#parts;
    const { isLanding, story, summary } = store.getState();
    const { state, interventions, rateUs } = summary;
    // What a step of the story waits for is seen as soon as on the workbench.
    const periodMs = isLanding && story === null ? LANDING_PERIOD_MS : PERIOD_MS;
    const done =
      player.state() === 'paused' ||
      player.state() !== state ||
      player.run().interventions !== interventions ||
      player.rateUs() !== rateUs;
    if (done || frames.now() - this.#lastMs >= periodMs) this.refresh();
  }

  #summary(): Summary {
    const { player, store, verdict } = this.#parts;
    const { scenario, seed, interventions } = player.run();
    const captions = this.#updateNarration();
    const window = this.#window;
    return {
      state: player.state(),
      position: player.position(),
      shownUs: player.shownUs(),
      edge: player.edge(),
      rateUs: player.rateUs(),
      slowBy: player.slowBy(),
      seeking: player.seeking(),
      skipped: player.skipped(),
      replays: player.replays(),
      loop: player.loop(),
      count: player.count(),
      view: player.view(),
      scenarioId: scenario.id,
      seed,
      interventions,
      branches: player.branches(),
      status: this.#selectStatus(store.getState().selection),
      fault: faultOf(player),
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
  #updateNarration(): Pick<Summary, 'sentence' | 'undid'> {
    const { player, store } = this.#parts;
    if (player.state() === 'seeking')
      return { sentence: store.getState().summary.sentence, undid: '' };
    const [narrator, passes] = [this.#narrator, this.#passes];
    let window: NarrationWindow | null = null;
    this.#window = () => {
      window ??= narrator.window(player, passes);
      return window;
    };
    return {
      sentence: this.#narrator.lastBeat(player)?.sentence ?? '',
      undid: this.#narrator.undone(player)?.sentence ?? '',
    };
  }
}

function faultOf(player: RunPlayer): EngineFault | null {
  const fault = player.fault();
  if (!fault) return null;
  const { scenario, seed } = player.run();
  return {
    sentence: faultSentence(fault),
    details: `${scenario.id}, seed ${seed}, event ${player.count()}\n${fault.stack ?? fault.message}`,
  };
}

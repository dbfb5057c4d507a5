import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { StallError } from '../../sim/engine/stall.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { type SlicedTask, TIME_SLICE_MS, TimeSlice } from '../clock/sliced-task.ts';
import type { ActPreview, dryRunAct } from '../dry-run/dry-run.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/**
 * The delay before a preview starts, so that moving the pointer across a control does not trigger
 * one.
 */
const DEBOUNCE_MS = 150;
/** The maximum number of previews cached for one position in the run. */
const MAX_CACHED_PREVIEWS = 64;
/**
 * The time budget per slice during playback. When playback is stopped, a slice gets the full
 * `TIME_SLICE_MS`.
 */
const PLAYING_BUDGET_MS = 2;

interface PreviewerDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  /** Sends a message to screen readers. */
  announce(message: string): void;
}

/** A request for a preview, made when the user hovers over or focuses a control. */
interface PreviewRequest {
  /** The ID of the control that made the request. */
  readonly requesterId: string;
  readonly act: Act;
  /** If true, the preview is also announced to screen readers. */
  readonly shouldAnnounce: boolean;
}

/** The run, position, and cluster health for which the cached previews were computed. */
interface PreviewBasis {
  readonly run: Run;
  readonly at: Position;
  readonly health: readonly unknown[];
}

/**
 * Previews the effect of an action by simulating a fork of the run in time slices. A static rule
 * such as "four of six segments remain" would be wrong during a repair or under another quorum
 * model.
 *
 * One request is active at a time, and its result is written to the store. The preview is
 * recomputed when the run changes and, during playback, when the cluster's health changes.
 */
export class ActPreviewer {
  readonly #deps: PreviewerDeps;
  readonly #slice: TimeSlice;
  readonly #cache = new Map<string, ActPreview>();
  #request: PreviewRequest | null = null;
  #basis: PreviewBasis | null = null;
  #cancelTimer: (() => void) | null = null;
  /** True while the pending timer is the debounce delay rather than the next slice of a dry run. */
  #isDebouncing = false;
  #dryRun: typeof dryRunAct | null = null;

  constructor(deps: PreviewerDeps) {
    this.#deps = deps;
    this.#slice = new TimeSlice(() => deps.frames.now());
    deps.player.subscribe(() => this.#onPlayerChange());
  }

  request(request: PreviewRequest): void {
    const current = this.#request;
    if (current?.requesterId === request.requesterId && sameAct(current.act, request.act)) return;
    this.#request = request;
    this.#publish(null);
    this.#scheduleStart();
  }

  /** Cancels the active request if it belongs to the given control. */
  cancel(requesterId: string): void {
    if (this.#request?.requesterId !== requesterId) return;
    this.#request = null;
    this.#stop();
    this.#deps.store.getState().setPreview(null);
  }

  #stop(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    this.#isDebouncing = false;
  }

  #scheduleStart(): void {
    this.#stop();
    this.#isDebouncing = true;
    this.#cancelTimer = this.#deps.frames.after(DEBOUNCE_MS, () => void this.#start());
  }

  /** Restarts the preview if a change in the player has made it stale. */
  #onPlayerChange(): void {
    if (this.#request === null || this.#basis === null) return;
    if (this.#isBasisValid(this.#basis)) return;
    // During playback, the player changes on every frame. Resetting the debounce timer each time
    // would postpone the preview forever.
    if (!this.#isDebouncing || this.#deps.player.state() !== 'playing') this.#scheduleStart();
  }

  #isBasisValid({ run, at, health }: PreviewBasis): boolean {
    const { player } = this.#deps;
    if (run !== player.run()) return false;
    const order = comparePositions(player.position(), at);
    if (player.state() !== 'playing') return order === 0;
    return order >= 0 && sameHealth(health, healthFingerprint(player.view()));
  }

  async #start(): Promise<void> {
    this.#stop();
    const request = this.#request;
    try {
      this.#dryRun ??= (await import('../dry-run/dry-run.ts')).dryRunAct;
    } catch {
      // If the module fails to load, skip the preview. The control itself still works.
      return;
    }
    // The request may have been canceled or replaced while the module was loading.
    if (request === null || request !== this.#request) return;
    const { player } = this.#deps;
    const basis = this.#basis;
    const sameMoment =
      basis?.run === player.run() && comparePositions(basis.at, player.position()) === 0;
    if (!sameMoment) this.#cache.clear();
    this.#basis = {
      run: player.run(),
      at: player.position(),
      health: healthFingerprint(player.view()),
    };
    const key = JSON.stringify(request.act);
    const cached = this.#cache.get(key);
    if (cached) this.#publishFinal(cached);
    else this.#runSlice(this.#createTask(this.#dryRun, request.act, key));
  }

  #createTask(run: typeof dryRunAct, act: Act, key: string): SlicedTask {
    // If a previous preview is showing, keep it until the new preview is final.
    const before = this.#deps.store.getState().preview?.result ?? null;
    const onPreview = (preview: ActPreview): void => {
      if (!preview.done) {
        if (before === null) this.#publish(preview);
        return;
      }
      this.#cachePreview(key, preview);
      this.#publishFinal(preview);
    };
    return run(this.#deps.player, act, { shouldYield: () => this.#slice.isExpired(), onPreview });
  }

  #cachePreview(key: string, preview: ActPreview): void {
    if (this.#cache.size >= MAX_CACHED_PREVIEWS) this.#cache.clear();
    this.#cache.set(key, preview);
  }

  /** Runs one slice of the task and schedules the next slice with a zero-delay timer. */
  #runSlice(task: SlicedTask): void {
    const { player } = this.#deps;
    this.#slice.start(player.state() === 'playing' ? PLAYING_BUDGET_MS : TIME_SLICE_MS);
    try {
      if (task.next().done) return;
    } catch (error) {
      if (!(error instanceof StallError)) throw error;
      const sentences = [`No preview is available. ${error.message}`];
      this.#publishFinal({ sentences, simulatedUs: 0, done: true });
      return;
    }
    this.#cancelTimer = this.#deps.frames.after(0, () => this.#runSlice(task));
  }

  #publishFinal(preview: ActPreview): void {
    this.#publish(preview);
    if (this.#request?.shouldAnnounce) this.#deps.announce(preview.sentences.join(' '));
  }

  #publish(result: ActPreview | null): void {
    if (this.#request === null) return;
    const { requesterId, act } = this.#request;
    this.#deps.store.getState().setPreview({ controlId: requesterId, act, result });
  }
}

const sameAct = (a: Act, b: Act): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/**
 * Returns a flat list of the health values whose change is likely to invalidate a preview during
 * playback.
 */
const healthFingerprint = ({
  groups,
  hosts,
  instances,
  control,
}: ClusterView): readonly unknown[] => [
  ...groups.map(({ healthy }) => healthy),
  ...hosts.flatMap(({ state, slow, isolated }) => [state, slow, isolated]),
  ...instances.flatMap(({ role, state }) => [role, state]),
  control.state,
  control.failover?.phase,
];

const sameHealth = (a: PreviewBasis['health'], b: PreviewBasis['health']): boolean =>
  a.length === b.length && a.every((each, i) => each === b[i]);

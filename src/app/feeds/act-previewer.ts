import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { type SlicedTask, TIME_SLICE_MS, TimeSlice } from '../clock/sliced-task.ts';
import type { ActPreview, dryRunAct } from '../dry-run/dry-run.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/** Long enough to pass over a control on the way to another. */
const DEBOUNCE_MS = 150;
/** Answers kept of one moment. */
const MAX_CACHED_PREVIEWS = 64;
/** A piece may take so much of a frame that plays; else all that a frame has. */
const PLAYING_BUDGET_MS = 2;

interface PreviewerDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  /** Says a sentence to those who listen. */
  announce(message: string): void;
}

/** A question that somebody has by pointing at a control, or by going to it. */
interface PreviewRequest {
  /** Tells one control from another. */
  readonly requesterId: string;
  readonly act: Act;
  /** Whether the answer is said as well as shown. */
  readonly shouldAnnounce: boolean;
}

/** The moment of a run for which answers hold. */
interface PreviewBasis {
  readonly run: Run;
  readonly at: Position;
  readonly health: readonly unknown[];
}

/**
 * Answers what an act would do, before it is done, by playing a fork of the run a little at a time: reasoning
 * ("four of six are left") would be wrong about a cluster that is being repaired or has another quorum model. One
 * question at a time; the answer goes to the store. It asks again when the run becomes another one, and
 * while it plays when something breaks or heals.
 */
export class ActPreviewer {
  readonly #deps: PreviewerDeps;
  readonly #slice: TimeSlice;
  readonly #cache = new Map<string, ActPreview>();
  #request: PreviewRequest | null = null;
  #basis: PreviewBasis | null = null;
  #cancelTimer: (() => void) | null = null;
  /** What comes later is a question's beginning. */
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

  /** The question is no longer there; that of another control stays. */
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

  /** After every change of the run: whether what was asked would now be another question. */
  #onPlayerChange(): void {
    if (this.#request === null || this.#basis === null) return;
    if (this.#isBasisValid(this.#basis)) return;
    // While time runs every frame is a change, and would put the answer off again.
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
      // Without its code nothing can be foretold; whatever is pointed at still does what it says.
      return;
    }
    // The code may have been a while on its way.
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
    // What was answered for the moment before stays until there is something better.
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

  /** One piece, and the next in a task of its own. */
  #runSlice(task: SlicedTask): void {
    const { player } = this.#deps;
    this.#slice.start(player.state() === 'playing' ? PLAYING_BUDGET_MS : TIME_SLICE_MS);
    if (task.next().done) return;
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

/** Whatever makes another answer likely while time runs on, one thing after another. */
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

import type { RunPlayer } from '../../app/run/run-player.ts';
import { createSvg } from '../../graphics/host/dom.ts';
import { isCrashOrIsolation } from '../../scenario/acts/takes-offline.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import styles from '../frame/playback-bar.module.css';
import type { SandboxPage } from '../sandbox/sandbox-page.ts';

const isFaultEvent = ({ envelope }: AuroraEvent): boolean =>
  envelope.type === 'INTERVENTION' && isCrashOrIsolation(envelope.message.intervention.act);

/** Tracks the numbers of the events that get a tick mark on the timeline: faults and commits. */
class TimelineMarks {
  readonly #player: RunPlayer;
  #run: unknown = null;
  #scannedTo = 0;
  faults: readonly number[] = [];
  commits: readonly number[] = [];

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /**
   * Scans the events added since the previous call. Returns true if the marks may need to be
   * redrawn.
   */
  refresh(): boolean {
    const { from, to } = this.#player.cachedRange();
    const run = this.#player.run();
    if (run !== this.#run || to < this.#scannedTo) {
      this.#run = run;
      this.#scannedTo = Math.max(0, from - 1);
      this.faults = [];
      this.commits = [];
    } else if (to === this.#scannedTo) return false;
    const faults: number[] = [];
    const commits: number[] = [];
    for (let count = this.#scannedTo + 1; count <= to; count++) {
      const event = this.#player.eventAt(count);
      if (event && isFaultEvent(event)) faults.push(count);
      if (event?.notes.some(({ type }) => type === 'commit-returned')) commits.push(count);
    }
    this.#scannedTo = to;
    if (faults.length > 0) this.faults = [...this.faults, ...faults];
    if (commits.length > 0) this.commits = [...this.commits, ...commits];
    return true;
  }
}

const WIDTH = 1_000;

/** An embed keeps the plain slider, with a tick mark above it for each fault and below it for each commit. */
export function mountTimelineMarks({ bar, playerHandle, rendered }: SandboxPage): void {
  const { slider, timeline } = bar.playback;
  const marks = new TimelineMarks(playerHandle.player);
  const svg = createSvg(`0 0 ${WIDTH} 24`, '', '');
  const [faults, commits] = svg.children;
  faults?.setAttribute('class', styles['fault'] ?? '');
  commits?.setAttribute('class', styles['committed'] ?? '');
  svg.setAttribute('preserveAspectRatio', 'none');
  slider.before(svg);
  let drawnKey = '';
  rendered.subscribe((screen) => {
    // The list of steps hides the slider.
    if (screen?.steps || !marks.refresh()) return;
    const { max } = timeline.read();
    const key = `${max}|${marks.faults}|${marks.commits}`;
    if (key === drawnKey) return;
    drawnKey = key;
    const ticks = (counts: readonly number[], y: number, height: number): string =>
      counts.map((count) => `M${(count * (WIDTH / max)).toFixed(1)} ${y}v${height}`).join('');
    faults?.setAttribute('d', ticks(marks.faults, 0, 8));
    commits?.setAttribute('d', ticks(marks.commits, 17, 6));
  });
}

import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import { keyEventKindOf } from '../../../sim/aurora/narration/beats.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { isOff, isUp, type WithNodeState } from '../../../status/components/machines.ts';
import { isZoneDown } from '../../../status/components/zones.ts';
import { type Span, Spans } from './spans.ts';
import {
  type Availability,
  availabilityOf,
  initialVolumeStatus,
  type Shape,
  type VolumeStatus,
  volumeStatusAfterEvent,
  volumeStatusFromView,
} from './standing.ts';
import { ThinnedTimes } from './thinned-times.ts';

/** `node` and `zone` are down; `recovery` and `failover` are under way. */
export type StretchKind = 'machine' | 'zone' | 'recovery' | 'failover';
/** A stretch of the timeline during which something was down or under way. */
export type Stretch = Span<StretchKind>;

/** From a moment on. */
export interface AvailabilityChange extends Availability {
  readonly fromUs: Micros;
}

/** A volume epoch, from the moment its writer had the volume open. */
export interface EpochMark {
  readonly epoch: number;
  readonly atUs: Micros;
  readonly writer: string;
}

/** A stretch of the run of which nothing was read: its accounts were gone before anybody looked. */
export interface Unread {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** What the timeline is painted from. */
export interface Track {
  readonly commits: ThinnedTimes;
  readonly beats: ThinnedTimes;
  readonly stretches: readonly Stretch[];
  /** In order; the first from the beginning on. */
  readonly availability: readonly AvailabilityChange[];
  readonly epochs: readonly EpochMark[];
  readonly unread: readonly Unread[];
}

/** Changes are few; older ones are let go of. */
const MAX_ENTRIES = 2_000;

interface Change extends AvailabilityChange {
  readonly status: VolumeStatus;
}

/**
 * What a run's timeline shows, event by event. What a change of the past leaves as it was is kept: `forget`
 * goes back to how things stood at the fork.
 */
export class TrackHistory implements Track {
  readonly commits = new ThinnedTimes();
  readonly beats = new ThinnedTimes();
  readonly #spans = new Spans<StretchKind>();
  readonly #shape: Shape;
  #changes: Change[];
  #epochs: EpochMark[] = [];
  #unread: Unread[] = [];

  constructor(shape: Shape) {
    this.#shape = shape;
    const status = initialVolumeStatus(shape);
    this.#changes = [{ fromUs: 0, status, ...availabilityOf(status, shape) }];
  }

  get stretches(): readonly Stretch[] {
    return this.#spans.all;
  }
  get availability(): readonly AvailabilityChange[] {
    return this.#changes;
  }
  get epochs(): readonly EpochMark[] {
    return this.#epochs;
  }
  get unread(): readonly Unread[] {
    return this.#unread;
  }

  read(event: AuroraEvent): void {
    const { timeUs, notes } = event;
    if (keyEventKindOf(event) !== null) this.beats.add(timeUs);
    for (const note of notes) this.#note(note, timeUs);
    this.#stand(event);
  }

  /** Events of a stretch are gone: what they did is not guessed, and what they led to is looked at. */
  skip(gap: Unread, after: ClusterView): void {
    this.#unread = [...this.#unread, gap];
    const status = volumeStatusFromView(after, this.#shape);
    const { toUs: fromUs } = gap;
    this.#changes.push({ fromUs, status, ...availabilityOf(status, this.#shape) });
    for (const node of [...after.hosts, ...after.instances]) this.#trackNode(node.id, node, fromUs);
    for (const { az } of after.zones) this.#zone(az, isZoneDown(after, az), fromUs);
  }

  forget(fromUs: Micros): void {
    this.commits.forget(fromUs);
    this.beats.forget(fromUs);
    this.#spans.forget(fromUs);
    this.#epochs = this.#epochs.filter(({ atUs }) => atUs < fromUs);
    this.#unread = this.#unread.filter((gap) => gap.fromUs < fromUs);
    const retained = this.#changes.filter((change) => change.fromUs < fromUs);
    // The first is how every run begins.
    this.#changes = retained.length > 0 ? retained : this.#changes.slice(0, 1);
  }

  #stand(event: AuroraEvent): void {
    const last = this.#changes.at(-1);
    if (last === undefined) return;
    const status = volumeStatusAfterEvent(last.status, event, this.#shape);
    if (status === last.status) return;
    const fromUs = event.timeUs;
    const change = { fromUs, status, ...availabilityOf(status, this.#shape) };
    // What comes about within one microsecond is one change.
    if (last.fromUs === fromUs && this.#changes.length > 1) this.#changes.pop();
    this.#changes.push(change);
    if (this.#changes.length > MAX_ENTRIES) this.#thin();
  }

  #thin(): void {
    const [first] = this.#changes;
    const rest = this.#changes.slice(-MAX_ENTRIES / 2);
    const toUs = rest[0]?.fromUs;
    if (first === undefined || toUs === undefined) return;
    this.#changes = [first, ...rest];
    this.#unread = [{ fromUs: 0, toUs }, ...this.#unread.filter((gap) => gap.toUs > toUs)];
  }

  #note(note: AuroraNote, timeUs: Micros): void {
    switch (note.type) {
      case 'commit-returned':
        this.commits.add(timeUs);
        break;
      case 'node':
        this.#trackNode(note.host, note, timeUs);
        break;
      case 'instance':
        this.#trackNode(note.instance, note, timeUs);
        this.#spans.end('recovery', note.instance, timeUs);
        break;
      case 'zone':
        this.#zone(note.az, isOff(note), timeUs);
        break;
      default:
        this.#recovery(note, timeUs);
    }
  }

  #trackNode(id: string, node: WithNodeState, timeUs: Micros): void {
    if (isOff(node)) this.#spans.begin('machine', id, timeUs);
    if (isUp(node)) this.#spans.end('machine', id, timeUs);
  }

  #zone(az: string, isDown: boolean, timeUs: Micros): void {
    if (isDown) this.#spans.begin('zone', az, timeUs);
    else this.#spans.end('zone', az, timeUs);
  }

  #recovery(note: AuroraNote, timeUs: Micros): void {
    switch (note.type) {
      case 'recovery':
        this.#spans.begin('recovery', note.instance, timeUs);
        break;
      case 'volume-opened':
        this.#spans.end('recovery', note.instance, timeUs);
        this.#spans.end('machine', note.instance, timeUs);
        this.#epochs = [
          ...this.#epochs,
          { epoch: note.epoch, atUs: timeUs, writer: note.instance },
        ].slice(-MAX_ENTRIES);
        break;
      case 'failover':
        this.#failover(note, timeUs);
    }
  }

  #failover({ step, from }: NoteOf<'failover'>, timeUs: Micros): void {
    if (step === 'done' || step === 'cancelled') this.#spans.end('failover', from, timeUs);
    else this.#spans.begin('failover', from, timeUs);
  }
}

import { describe, expect, it } from 'vitest';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { IncrementalRunReader } from './run-reader.ts';

/** Returns a fake player positioned at event `count`, whose event cache starts at `firstCached`. */
function playerAt(count: number, firstCached: number) {
  const run = {};
  const player = {
    run: () => run,
    count: () => count,
    cachedRange: () => ({ from: firstCached, to: 100_000 }),
    eventAt: (n: number) => ({ count: n }) as AuroraEvent,
  };
  return player as unknown as RunPlayer;
}

/** Reads up to the playhead and returns the numbers of the first and last events read. */
function rangeRead(
  reader: IncrementalRunReader<EventRecorder>,
  player: RunPlayer,
): readonly (number | undefined)[] {
  const { counts } = reader.readToPlayhead(player);
  return [counts[0], counts.at(-1)];
}

class EventRecorder {
  readonly counts: number[] = [];
  read({ count }: AuroraEvent): void {
    this.counts.push(count);
  }
}

describe('IncrementalRunReader.readToPlayhead', () => {
  it('reads from the oldest cached event to the playhead', () => {
    const reader = new IncrementalRunReader(() => new EventRecorder());
    expect(rangeRead(reader, playerAt(50_000, 40_000))).toEqual([40_000, 50_000]);
  });

  it('honors the maximum lookback, and reads at most 1,500 events when the playhead is before the cache', () => {
    expect(
      rangeRead(new IncrementalRunReader(() => new EventRecorder(), 100), playerAt(50_000, 40_000)),
    ).toEqual([49_901, 50_000]);
    expect(
      rangeRead(new IncrementalRunReader(() => new EventRecorder()), playerAt(9_000, 40_000)),
    ).toEqual([7_501, 9_000]);
    expect(
      rangeRead(new IncrementalRunReader(() => new EventRecorder()), playerAt(20, 40_000)),
    ).toEqual([1, 20]);
  });
});

it('reads through a short jump, but starts over after one that would block the page', () => {
  const player = playerAt(50, 1);
  const reader = new IncrementalRunReader(() => new EventRecorder());
  const jumpTo = (count: number) => {
    const cached = { from: Math.max(1, count - 9_999), to: count };
    return rangeRead(reader, { ...player, count: () => count, cachedRange: () => cached });
  };
  expect(jumpTo(50)).toEqual([1, 50]);
  expect(jumpTo(60_000)).toEqual([1, 60_000]);
  expect(jumpTo(600_000)).toEqual([590_001, 600_000]);
});

describe('an interrupted IncrementalRunReader', () => {
  it('reads the same events in slices as in one call', () => {
    const player = playerAt(1_000, 1);
    const reader = new IncrementalRunReader(() => new EventRecorder());
    let slices = 0;
    do {
      reader.readToPlayhead(player, () => true);
      slices++;
    } while (!reader.isCaughtUp);
    expect(slices).toBe(8);
    expect(reader.readToPlayhead(player)).toEqual(
      new IncrementalRunReader(() => new EventRecorder()).readToPlayhead(player),
    );
  });

  it('continues after a short absence, and starts over after one longer than its lookback', () => {
    const player = playerAt(50, 1);
    const reader = new IncrementalRunReader(() => new EventRecorder(), 100);
    const resumeAt = (count: number) => {
      const later = { ...player, count: () => count };
      reader.resetIfFarBehind(later);
      return rangeRead(reader, later);
    };
    expect(resumeAt(50)).toEqual([1, 50]);
    expect(resumeAt(140)).toEqual([1, 140]);
    expect(resumeAt(900)).toEqual([801, 900]);
  });
});

import { describe, expect, it } from 'vitest';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';

import { crashAct, createToyPlayer, positionAt } from '../player/player.testkit.ts';
import { IncrementalRunReader } from './run-reader.ts';

/** Records the number of every event that it reads. */
class EventRecorder {
  readonly counts: number[] = [];
  read({ count }: AuroraEvent): void {
    this.counts.push(count);
  }
}

function createReader() {
  const { player } = createToyPlayer();
  const consumers: EventRecorder[] = [];
  const reader = new IncrementalRunReader(() => {
    const counts = new EventRecorder();
    consumers.push(counts);
    return counts;
  });
  return { player, made: consumers, read: () => reader.readToEdge(player).counts };
}

describe('IncrementalRunReader.readToEdge', () => {
  it('reads each event exactly once', () => {
    const { player, made: consumers, read } = createReader();
    player.seek(positionAt(1_000));
    const first = [...read()];
    expect(first).toEqual(first.map((_, i) => i + 1));
    player.seek(positionAt(2_000));
    expect(read().length).toBeGreaterThan(first.length);
    expect(read()).toEqual(read().map((_, i) => i + 1));
    expect(consumers).toHaveLength(1);
  });

  it('keeps later events after a backward seek', () => {
    const { player, made: consumers, read } = createReader();
    player.seek(positionAt(2_000));
    const all = [...read()];
    player.seek(positionAt(500));
    expect(read()).toEqual(all);
    expect(consumers).toHaveLength(1);
  });

  it('starts over after an intervention in the past', () => {
    const { player, made: consumers, read } = createReader();
    player.seek(positionAt(2_000));
    const before = read().length;
    player.seek(positionAt(500));
    player.intervene(crashAct('B2'));
    expect(read().length).toBeLessThan(before);
    expect(read().length).toBe(player.count());
    expect(consumers).toHaveLength(2);
  });
});

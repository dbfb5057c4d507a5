import { describe, expect, it } from 'vitest';
import type { DisplayItem, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { bottom, right } from '../../../graphics/scene/drawing/geometry.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../player/create-player.ts';
import { FakeFrames } from '../../player/player.testkit.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import { findRowUncachedOnReplica } from '../../selectors/uncached-row.ts';
import { pictureOf as draw, viewportInWindow } from '../picture.testkit.ts';
import { deriveSandboxState } from '../sandbox-state.ts';

const SIZES = [
  [1_440, 900],
  [1_280, 720],
  [390, 844],
] as const;

/**
 * Returns a player at `timeUs` in the default sandbox run, with `acts` applied in order starting at
 * `fromMs`.
 */
function runAt(timeUs: Micros, acts: readonly Act[] = [], fromMs = 3): RunPlayer {
  const interventions = acts.map(
    (act, k): Intervention => ({ at: { timeUs: millis(fromMs) + k, n: 0 }, act }),
  );
  const { player } = createPlayer(
    new FakeFrames(),
    { ...createSixCopiesRun(), interventions },
    DEFAULT_PLAYER_HOOKS,
  );
  player.seek({ timeUs, n: 0 });
  return player;
}

const pictureOf = (player: RunPlayer, [widthPx, heightPx]: readonly [number, number]) =>
  draw(deriveSandboxState(player), viewportInWindow(widthPx, heightPx));

/** Returns the bounding box of the text and icons with the given IDs. */
function boundingBox(items: readonly DisplayItem[], ids: readonly string[]): Rect {
  const boxes = items.flatMap((item): readonly Rect[] => {
    if (!ids.includes(item.id)) return [];
    if (item.kind === 'path') return [{ x: item.x, y: item.y, w: 13, h: 13 }];
    if (item.kind !== 'text') return [];
    const w = estimateTextWidth(item.text, item.font);
    return [{ x: item.x - (item.align === 'right' ? w : 0), y: item.y - 10, w, h: 12 }];
  });
  expect(boxes).toHaveLength(ids.length);
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  return { x, y, w: Math.max(...boxes.map(right)) - x, h: Math.max(...boxes.map(bottom)) - y };
}

const isInside = (small: Rect, large: Rect | undefined): boolean =>
  large !== undefined &&
  small.x >= large.x &&
  small.y >= large.y &&
  right(small) <= right(large) &&
  bottom(small) <= bottom(large);

const WRITERS: readonly (readonly [label: string, id: string, player: () => RunPlayer])[] = [
  ['Writer', 'W', () => runAt(millis(3.5))],
  ['Writer down', 'W', () => runAt(millis(5), [{ op: 'crash', target: 'W' }])],
  ['Writer partitioned', 'W', () => runAt(millis(5), [{ op: 'isolate', target: 'W', on: true }])],
  ['Writer was R1', 'R1', () => runAt(seconds(20), [{ op: 'crash', target: 'W' }])],
];

describe.each(WRITERS)('the label “%s”', (label, id, player) => {
  it.each(SIZES.map((size) => [size]))('fits inside its hit target at %j', (size) => {
    const { items, hitTargets, text } = pictureOf(player(), size);
    const parts = ['name', 'alias', 'state'].map((part) => text(`${id}.${part}`));
    expect(parts.filter(Boolean).join(' ').replace(/[()]/g, '')).toBe(label);
    const name = boundingBox(items, [`${id}.name`, `${id}.icon-power`]);
    expect(
      isInside(
        name,
        hitTargets.find((target) => target.id === id),
      ),
    ).toBe(true);
  });
});

it.each(SIZES.map((size) => [size]))(
  'fits each zone’s name and power icon inside its hit target at %j',
  (size) => {
    const { items, hitTargets } = pictureOf(runAt(millis(3.5)), size);
    for (const az of ['A', 'B', 'C']) {
      const name = boundingBox(
        items,
        ['word', 'name', 'icon-power'].map((part) => `zone:${az}.${part}`),
      );
      expect(
        isInside(
          name,
          hitTargets.find(({ id }) => id === az),
        ),
      ).toBe(true);
    }
  },
);

it('draws the replica that reads a page', () => {
  const player = runAt(millis(12));
  const readAct = findRowUncachedOnReplica(player)?.readAct;
  if (!readAct) throw new Error('every page is already cached on the replica');
  player.intervene(readAct);
  player.seek({ timeUs: millis(13), n: 0 });
  const { text, items } = pictureOf(player, [1_280, 720]);
  expect(text('R1.name')).toBe('Read replica R1');
  expect(items.map(({ id }) => id)).toContainEqual(expect.stringMatching(/^(read|wire):R1/));
});

describe('the writer’s count', () => {
  const HOSTS = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
  const count = (downCount: number) => {
    const acts = HOSTS.slice(0, downCount).map((target): Act => ({ op: 'crash', target }));
    // By 6 ms, all six nodes have the latest write.
    const { text } = pictureOf(runAt(millis(6.5), acts, 6), [1_280, 720]);
    return `${text('seat:.count')} ${text('seat:.needed')}`;
  };

  it.each([
    [0, '4 acks'],
    [1, '4 acks'],
    [2, '4 acks'],
    [3, '3 nodes up'],
    [6, '0 nodes up'],
  ])('keeps the acks of nodes that fail, until writes stop (%d down)', (downCount, label) =>
    expect(count(downCount)).toBe(label),
  );
});

it('keeps the labels of wires out of the layer that every frame repaints', () => {
  const { actors, front } = pictureOf(runAt(0), SIZES[0]).scene;
  const isLabel = ({ id }: DisplayItem) => /^wire:.*\.label$/.test(id);
  expect([actors.some(isLabel), front.some(isLabel)]).toEqual([true, false]);
});

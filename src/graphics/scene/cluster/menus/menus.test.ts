import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster-model/cluster-model.ts';
import type { ClusterOptions } from '../../../../analysis/cluster-model/options.ts';
import { RunSource } from '../../../../analysis/cluster-model/run-source.testkit.ts';
import { center, contains } from '../../drawing/geometry.ts';
import { hitTargetAt, type PictureSize } from '../../drawing/picture.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { clusterViewportIn } from '../viewport.ts';

const LAPTOP = { widthPx: 1_030, heightPx: 530 };
const SIZES = [
  LAPTOP,
  { widthPx: 393, heightPx: 380 },
  { widthPx: 393, heightPx: 224 },
  { widthPx: 320, heightPx: 300 },
  { widthPx: 440, heightPx: 250 },
];
const source = RunSource.preset('writes-and-reads').after(10_000).source();

const draw = (size: PictureSize, options: ClusterOptions = {}, hasMenus = true) =>
  createClusterRenderer(estimateTextWidth)(
    deriveClusterModel(source, options),
    clusterViewportIn(size),
    {
      theme: 'light',
      shownUs: source.view.timeUs,
      rateUs: 500,
      reducedMotion: true,
      hasMenus,
      offersReplica: true,
    },
  );

describe.each(SIZES)('at $widthPx × $heightPx', (size) => {
  it('each machine and zone has a menu, and none has moved for it', () => {
    const { hitTargets, boxes } = draw(size);
    expect(hitTargets.flatMap(({ menuOf }) => menuOf?.id ?? []).join(' ')).toBe(
      'A W A1 A2 B R1 B1 B2 C C1 C2',
    );
    expect(boxes).toEqual(draw(size, {}, false).boxes);
  });

  it.each<ClusterOptions>([
    {},
    { show: ['segments'] },
    { opened: { id: 'C1' } },
    { opened: { id: 'W' } },
  ])('the middle of each button is its own, and the labels are legible, with %j', (options) => {
    const picture = draw(size, options);
    const covered = picture.hitTargets.filter((target) => {
      const { x, y } = center(target);
      return hitTargetAt(picture, x, y) !== target;
    });
    expect(covered.map(({ id }) => id)).toEqual([]);
    expect(findIllegibleTexts(picture.scene)).toEqual([]);
  });
});

it('a page and its magnifier are one button', () => {
  const { hitTargets, layout } = draw(LAPTOP);
  for (const { id, page, magnifier } of [...layout.nodes.values(), ...layout.instances.values()]) {
    const openers = hitTargets.filter(({ opens }) => opens?.id === id);
    expect(openers.map((box) => contains(box, center(page!)) && contains(box, magnifier!))).toEqual(
      [true],
    );
  }
});

it('only the empty zone of the sandbox offers a replica', () => {
  const offers = (hasMenus: boolean) =>
    draw(LAPTOP, {}, hasMenus).hitTargets.flatMap(({ action }) =>
      action?.act?.op === 'add-instance' ? action.act.az : [],
    );
  expect([true, false].map(offers)).toEqual([['C'], []]);
});

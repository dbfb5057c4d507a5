import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import type { ClusterOptions } from '../../../../analysis/cluster/options.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { center } from '../../drawing/geometry.ts';
import { hitTargetAt, type PictureSize } from '../../drawing/picture.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, sceneItems } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { clusterViewportIn } from '../viewport.ts';
import { elementBox, menuIdUnder } from './machine-buttons.ts';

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
      const { x, y } = center(elementBox(target, picture.hitTargets));
      return !target.isPointerOnly && hitTargetAt(picture, x, y) !== target;
    });
    expect(covered.map(({ id }) => id)).toEqual([]);
    expect(findIllegibleTexts(picture.scene)).toEqual([]);
  });
});

it.each([true, false])(
  'each machine has one magnifier, which a menu replaces for a finger (menus: %s)',
  (hasMenus) => {
    const openers = draw(LAPTOP, {}, hasMenus).hitTargets.filter(({ opens }) => opens);
    expect(openers.map(({ opens }) => opens?.id).join(' ')).toBe('W A1 A2 R1 B1 B2 C1 C2');
    expect(openers.filter(({ ignoresTouch }) => ignoresTouch)).toEqual(hasMenus ? openers : []);
  },
);

it.each<ClusterOptions>([{}, { opened: { id: 'C1' } }])(
  'each of a machine’s buttons reveals its menu, which the canvas does not draw, with %j',
  (options) => {
    const { hitTargets, scene } = draw(LAPTOP, options);
    const own = hitTargets.filter(({ id }) => /^(\w+:)?C1$/.test(id));
    expect(own.length).toBeGreaterThan(2);
    expect(new Set(own.map((each) => menuIdUnder(each, hitTargets)))).toEqual(new Set(['menu:C1']));
    expect(sceneItems(scene).filter(({ id }) => id.includes('menu'))).toEqual([]);
  },
);

it('only the sandbox offers a replica, at first in its empty zone', () => {
  const offers = (hasMenus: boolean) =>
    draw(LAPTOP, {}, hasMenus).hitTargets.flatMap(({ action }) =>
      action?.act?.op === 'add-instance' ? action.act.az : [],
    );
  expect([true, false].map(offers)).toEqual([['C'], []]);
});

it('a narrow card without a menu still has a magnifier', () => {
  const { hitTargets } = draw({ widthPx: 300, heightPx: 340 }, {}, false);
  expect(hitTargets.flatMap(({ opens }) => opens?.id ?? []).join(' ')).toBe(
    'W A1 A2 R1 B1 B2 C1 C2',
  );
});

import { describe, expect, it } from 'vitest';
import type { TextItem } from '../drawing/display-list.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import { findIllegibleTexts, testViewport, textBounds } from '../texts.testkit.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { drawSeriesLabels, drawXLabels, drawYAxis } from './axes.ts';
import { createPlotArea } from './plot-area.ts';
import { axisFromZero, type Tick } from './ticks.ts';

const areaOfHeight = (h: number) => createPlotArea(rect(60, 40, 200, h), [0, 100], [0, 1.5]);

/** Returns the texts that `draw` adds, none of which may overlap. */
function drawnTexts(draw: (pen: Pen) => void): readonly TextItem[] {
  const { actors, scene } = createSceneLayers(testViewport());
  draw(actors);
  expect(findIllegibleTexts(scene)).toEqual([]);
  return scene.actors.filter((item) => item.kind === 'text');
}

describe('ticks', () => {
  it('are round, and cover the values', () => {
    expect(axisFromZero([1.21], 0.5, 4)).toEqual({ domain: [0, 1.5], ticks: [0, 0.5, 1, 1.5] });
    expect(axisFromZero([], 4, 2)).toEqual({ domain: [0, 4], ticks: [0, 2, 4] });
  });
});

describe('axes', () => {
  it.each([
    [100, ['0.0', '0.5', '1.0', '1.5 ms']],
    [30, ['0.0', '1.5 ms']],
  ])('label the values that fit in %i px', (h, labels) => {
    const ticks = ['0.0', '0.5', '1.0', '1.5 ms'].map((label, k): Tick => [k / 2, label]);
    const texts = drawnTexts((pen) => drawYAxis(pen, areaOfHeight(h), ticks));
    expect(texts.map(({ text }) => text)).toEqual(labels);
  });

  it('keep the labels at both ends within the bounds', () => {
    const area = areaOfHeight(100);
    const ticks: Tick[] = [
      [0, '0'],
      [100, '100 s'],
    ];
    const texts = drawnTexts((pen) => drawXLabels(pen, area, area.xOf, ticks));
    const [first, last] = texts.map(textBounds);
    expect(first!.x).toBeCloseTo(area.x);
    expect(right(last!)).toBeCloseTo(right(area));
  });

  it.each([-50, 90, 500])('spread the names of series that end near y = %i, in order', (y) => {
    const area = areaOfHeight(100);
    const labels = [2, 0, 1].map((i) => ({ text: `R${i}`, y: y + i, fill: '' }));
    const texts = drawnTexts((pen) =>
      drawSeriesLabels(pen, area, labels, { face: canvasFonts.dense }),
    );
    expect(texts.toSorted((a, b) => a.y - b.y).map(({ text }) => text)).toEqual(['R0', 'R1', 'R2']);
    expect(texts.filter((text) => text.y < area.y || text.y > bottom(area))).toEqual([]);
  });
});

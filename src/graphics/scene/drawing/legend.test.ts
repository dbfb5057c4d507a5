import { describe, expect, it } from 'vitest';
import { renderSceneSvg } from '../../render/svg-painter.ts';
import { CLUSTER_LOG_LEGEND } from '../cluster/legend.ts';
import { boundsOf } from '../cluster/subject/bounds.ts';
import { LOG_LEGEND } from '../log/legend.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { SPACETIME_LEGEND } from '../spacetime/legend.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { buildLegendSymbolScene } from './legend.ts';
import { Pen } from './pen.ts';

describe.each([
  ['the cluster', CLUSTER_LOG_LEGEND],
  ['the log', LOG_LEGEND],
  ['the space-time diagram', SPACETIME_LEGEND],
])('the legend of %s', (_, entries) => {
  it('draws a distinct symbol for each entry', () => {
    for (const theme of ['dark', 'light'] as const) {
      const pictures = entries.map((entry) =>
        renderSceneSvg(buildLegendSymbolScene(entry, theme, estimateTextWidth)),
      );
      expect(new Set(pictures).size).toBe(entries.length);
    }
  });

  it('draws a symbol alike wherever an exported picture places it', () => {
    for (const entry of entries) {
      const boundsAround = (at: number) => {
        const pen = new Pen(sceneColors('dark'), estimateTextWidth);
        entry.draw(pen, { x: at, y: at });
        return pen.items.map(boundsOf).flatMap(({ x, y, w, h }) => [x - at, y - at, w, h]);
      };
      expect(boundsAround(500), entry.name).toEqual(
        boundsAround(20).map((px) => expect.closeTo(px)),
      );
    }
  });

  it('has a unique name and a description for each entry', () => {
    expect(new Set(entries.map(({ name }) => name)).size).toBe(entries.length);
    for (const { description } of entries) expect(description.length).toBeGreaterThan(8);
  });
});

import { describe, expect, it } from 'vitest';
import { renderSceneSvg } from '../../render/svg-painter.ts';
import { FLEET_LEGEND } from '../fleet/legend.ts';
import { LOG_LEGEND } from '../log/legend.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { SPACETIME_LEGEND } from '../spacetime/legend.ts';
import { buildLegendSymbolScene } from './legend.ts';

describe.each([
  ['the log', LOG_LEGEND],
  ['the space-time diagram', SPACETIME_LEGEND],
  ['the fleet', FLEET_LEGEND],
])('the legend of %s', (_, entries) => {
  it('draws a distinct symbol for each entry', () => {
    for (const theme of ['dark', 'light'] as const) {
      const pictures = entries.map((entry) =>
        renderSceneSvg(buildLegendSymbolScene(entry, theme, estimateTextWidth)),
      );
      expect(new Set(pictures).size).toBe(entries.length);
    }
  });

  it('has a unique name and a description for each entry', () => {
    expect(new Set(entries.map(({ name }) => name)).size).toBe(entries.length);
    for (const { description } of entries) expect(description.length).toBeGreaterThan(8);
  });
});

import { describe, expect, it } from 'vitest';
import { estimateTextWidth } from '../measure.testkit.ts';
import type { Scene, TextItem } from './display-list.ts';
import { buildExportFigure, type ExportFigure, type FigureText } from './export-figure.ts';
import { wrapText } from './wrap-text.ts';

const PICTURE: Scene = {
  width: 600,
  height: 300,
  background: '#123456',
  actors: [],
  front: [],
  ground: [{ kind: 'circle', id: 'a', role: 'mark', x: -5, y: 5, r: 3, fill: '#fff' }],
};
const FIGURE_TEXT: FigureText = {
  title: 'First write: Cluster',
  caption: 'Three zones.',
  facts: ['12.850 ms, simulated', 'seed 41'],
  link: `https://example.test/#v1.d.${'x'.repeat(4_000)}`,
  legend: [
    {
      draw: (pen, { x, y }) => pen.path('redo', 'icon', 'M0 0h1', [x, y, 1], { fill: '#f00' }),
      name: 'Redo',
      description: 'a solid line',
    },
    {
      name: '',
      description: 'several words that have to be wrapped on more than one line',
    },
  ],
};

const buildFigure = (transparent = false): ExportFigure =>
  buildExportFigure(PICTURE, FIGURE_TEXT, { theme: 'dark', transparent }, estimateTextWidth);

const textsOf = ({ parts }: ExportFigure): readonly TextItem[] =>
  parts.flatMap(({ items }) => items.filter((item) => item.kind === 'text'));

describe('an exported figure', () => {
  it('includes the title, caption, facts, legend and link', () => {
    const texts = textsOf(buildFigure()).map(({ text }) => text);
    for (const part of ['First write: Cluster', 'Three zones.', 'Redo', 'a solid line'])
      expect(texts).toContain(part);
    expect(texts).toContain('12.850 ms, simulated  ·  seed 41');
    expect(texts.some((text) => text.startsWith('https://example.test/#v1.d.'))).toBe(true);
  });

  it('stacks its parts vertically within its bounds', () => {
    const { parts, width, height } = buildFigure();
    for (const [i, part] of parts.entries()) {
      const next = parts[i + 1];
      if (next) expect(part.y + part.h).toBeLessThanOrEqual(next.y);
      expect(part.x + part.w).toBeLessThanOrEqual(width);
      expect(part.y + part.h).toBeLessThanOrEqual(height);
    }
  });

  it('keeps each text within the width of its part', () => {
    for (const { w, items } of buildFigure().parts) {
      for (const item of items) {
        if (item.kind === 'text') expect(item.x + item.w).toBeLessThanOrEqual(w);
      }
    }
  });

  it('truncates a long link with an ellipsis', () => {
    const last = textsOf(buildFigure()).at(-1);
    expect(last?.text).toMatch(/…$/);
  });

  it('has no background when transparent', () => {
    expect(buildFigure().background).not.toBeNull();
    const transparentFigure = buildFigure(true);
    expect(transparentFigure.background).toBeNull();
    expect(transparentFigure.parts[1]?.items).toEqual(PICTURE.ground);
  });
});

describe('wrapText', () => {
  it('keeps all words in order', () => {
    const text = 'one two three four five six seven';
    const lines = wrapText(text, '12px X', 80, estimateTextWidth);
    expect(lines.length).toBeGreaterThan(1);
    expect(lines.join(' ')).toBe(text);
  });
});

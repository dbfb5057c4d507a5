import type { ViewTab } from '../../../app/store/views.ts';
import type { PaintStyle } from '../../../graphics/scene/drawing/display.ts';
import type { LegendRow } from '../../../graphics/scene/drawing/plate.ts';
import { mixColors } from '../../../graphics/scene/theme/colour.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { sceneColors } from '../../../graphics/scene/theme/shades.ts';
import { glyphShape } from '../kit/glyphs/glyph.tsx';
import { DRAWN, MARKS, NOTES } from '../stage/legend-rows.ts';

type Looks = Readonly<Record<string, PaintStyle>>;

/** The looks of the page's marks where there is no style sheet. */
function looksOf(theme: Theme): Looks {
  const p = sceneColors(theme);
  return {
    redo: { fill: p.redo, stroke: p.redoStroke, width: 1.5 },
    stream: { stroke: p.redoStroke, width: 2, dash: [2, 1.5] },
    ack: { stroke: p.ackStroke, width: 2.25 },
    durable: { fill: mixColors(p.bg, p.ack, 0.3), stroke: p.ackStroke, width: 2 },
    'page-request': { fill: p.page, stroke: p.pageStroke, width: 1.75 },
    page: { stroke: p.pageStroke, width: 1.75 },
    gossip: { fill: p.gossip, stroke: p.gossipStroke, width: 1.75 },
    fail: { stroke: p.failText, width: 2.5 },
    'fail-thin': { stroke: p.failText, width: 1.75 },
    open: { stroke: p.muted, width: 1.75 },
    joining: { stroke: p.pageStroke, width: 1.75, dash: [1.5, 2] },
    suspected: { stroke: p.warnText, width: 1.75, dash: [4, 2] },
  };
}

function marks(theme: Theme, glyphs?: readonly string[]): readonly LegendRow[] {
  const looks = looksOf(theme);
  return MARKS.filter(([glyph]) => glyphs?.includes(glyph) ?? true).map(
    ([glyph, name, description]) => {
      const shape = glyphShape(glyph);
      const style = shape && looks[shape.look];
      return { symbol: shape && style ? { d: shape.d, ...style } : null, name, description };
    },
  );
}

/** What the marks of a view mean, or `only` some of them; empty for a view that says it in its own picture. */
export function legendOf(
  view: ViewTab,
  theme: Theme,
  only?: readonly string[],
): readonly LegendRow[] {
  if (only) return marks(theme, only);
  const rows = view === 'cluster' ? marks(theme) : drawn(view);
  const note = NOTES[view];
  return note === undefined ? rows : [...rows, { symbol: null, name: '', description: note }];
}

const drawn = (view: ViewTab): readonly LegendRow[] =>
  (DRAWN[view] ?? []).map(({ name, description, draw }) => ({
    symbol: null,
    draw,
    name,
    description,
  }));

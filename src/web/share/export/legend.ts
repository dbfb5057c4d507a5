import type { ViewTab } from '../../../app/store/views.ts';
import type { PaintStyle } from '../../../graphics/scene/drawing/display-list.ts';
import type { LegendRow } from '../../../graphics/scene/drawing/export-figure.ts';
import { mixColors } from '../../../graphics/scene/theme/color.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { glyphShape } from '../../kit/glyphs/glyph.tsx';
import {
  CLUSTER_LEGEND_ROWS,
  LEGEND_ENTRIES_BY_VIEW,
  LEGEND_NOTES_BY_VIEW,
} from '../../kit/glyphs/legend-rows.ts';

type MarkStyles = Readonly<Record<string, PaintStyle>>;

/**
 * Returns the paint styles of the legend glyphs, since an exported image cannot use the page's
 * style sheets.
 */
function markStyles(theme: Theme): MarkStyles {
  const colors = sceneColors(theme);
  return {
    redo: { fill: colors.redo, stroke: colors.redoStroke, width: 1.5 },
    stream: { stroke: colors.redoStroke, width: 2, dash: [2, 1.5] },
    ack: { stroke: colors.ackStroke, width: 2.25 },
    durable: { fill: mixColors(colors.bg, colors.ack, 0.3), stroke: colors.ackStroke, width: 2 },
    'page-request': { fill: colors.page, stroke: colors.pageStroke, width: 1.75 },
    page: { stroke: colors.pageStroke, width: 1.75 },
    gossip: { fill: colors.gossip, stroke: colors.gossipStroke, width: 1.75 },
    fail: { stroke: colors.failText, width: 2.5 },
    'fail-thin': { stroke: colors.failText, width: 1.75 },
    open: { stroke: colors.muted, width: 1.75 },
  };
}

function glyphRows(theme: Theme, glyphs?: readonly string[]): readonly LegendRow[] {
  const styles = markStyles(theme);
  return CLUSTER_LEGEND_ROWS.filter(([glyph]) => glyphs?.includes(glyph) ?? true).map(
    ([glyph, name, description]) => {
      const shape = glyphShape(glyph);
      const style = shape && styles[shape.style];
      return { symbol: shape && style ? { d: shape.d, ...style } : null, name, description };
    },
  );
}

/**
 * Returns the legend rows for a view, or only those for `onlyGlyphs` if given. Views that draw
 * their own legend have no rows.
 */
export function buildLegendRows(
  view: ViewTab,
  theme: Theme,
  onlyGlyphs?: readonly string[],
): readonly LegendRow[] {
  if (onlyGlyphs) return glyphRows(theme, onlyGlyphs);
  const rows = [...(view === 'cluster' ? glyphRows(theme) : []), ...customDrawnRows(view)];
  const note = LEGEND_NOTES_BY_VIEW[view];
  return note === undefined ? rows : [...rows, { symbol: null, name: '', description: note }];
}

const customDrawnRows = (view: ViewTab): readonly LegendRow[] =>
  (LEGEND_ENTRIES_BY_VIEW[view] ?? []).map(({ name, description, draw }) => ({
    symbol: null,
    draw,
    name,
    description,
  }));

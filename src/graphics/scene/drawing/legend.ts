import type { Theme } from '../theme/palettes.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { MeasureText, Point, Scene } from './display-list.ts';
import { Pen } from './pen.ts';

/** One entry in a view's legend. Its symbol is drawn by the same code that draws it in the view. */
export interface LegendEntry {
  readonly name: string;
  readonly description: string;
  /** Draws the symbol centered on `center`. */
  draw(pen: Pen, center: Point): void;
}

/** The size of a legend symbol, in CSS pixels. */
export const LEGEND_SYMBOL_SIZE = { width: 36, height: 22 } as const;

export function buildLegendSymbolScene(
  entry: LegendEntry,
  theme: Theme,
  measure: MeasureText,
): Scene {
  const colors = sceneColors(theme);
  const pen = new Pen(colors, measure);
  const { width, height } = LEGEND_SYMBOL_SIZE;
  entry.draw(pen, { x: width / 2, y: height / 2 });
  return { width, height, background: colors.surface, ground: [], actors: pen.items, front: [] };
}

import type { Theme } from '../theme/palettes.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { MeasureText, Scene } from './display-list.ts';
import { Pen } from './pen.ts';

/** One mark of a view: drawn by what draws it in the view, and told in words. */
export interface LegendEntry {
  readonly name: string;
  readonly description: string;
  /** Draws it around the middle of the small picture. */
  draw(pen: Pen, center: { readonly x: number; readonly y: number }): void;
}

/** The room of one mark, in CSS pixels. */
export const LEGEND_SYMBOL_SIZE = { width: 36, height: 22 } as const;

/** A mark as a picture of its own. */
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

import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { renderSceneSvg, type SharedSvgContent } from '../../graphics/render/svg-painter.ts';
import type { Picture } from '../../graphics/scene/drawing/picture.ts';
import type { ColorScheme } from '../../graphics/scene/theme/tokens.ts';
import type { ThemeVariables } from './theme-variables.ts';

/** Narrow enough to be legible on a phone, and wide enough to fill a printed page. */
export const FIGURE_WIDTH_PX = 520;

/** The CSS variables for colors and fonts, and the SVG fragments, that all figures share. */
export interface FigureRenderContext {
  readonly variables: ThemeVariables;
  readonly shared: SharedSvgContent;
}

export type FigurePicture = Pick<Picture, 'scene' | 'description'>;

/** Returns one figure for both themes. Its alternative text is what the app gives a screen reader. */
export function figureHtml(
  draw: (theme: ColorScheme) => FigurePicture,
  captionHtml: string,
  { variables, shared }: FigureRenderContext,
): string {
  const { scene, description } = draw('light');
  if (!description) throw new Error(`A figure has no description: ${captionHtml}`);
  const svg = renderSceneSvg(variables.mergeThemes(scene, draw('dark').scene), { shared });
  return `<figure>
<div class="picture" style="aspect-ratio:${scene.width}/${scene.height}" role="img" aria-label="${escapeXml(description)}">${svg}</div>
<figcaption>${captionHtml}</figcaption>
</figure>`;
}

import { createTextMeasurer } from '../../../graphics/render/measure.ts';
import { renderPng } from '../../../graphics/render/png.ts';
import { renderFigureSvg } from '../../../graphics/render/svg-painter.ts';
import {
  buildExportFigure,
  type ExportFigure,
} from '../../../graphics/scene/drawing/export-figure.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { PageServices } from '../hooks/page.ts';
import { currentExportCaption } from './export-caption.ts';
import { buildLegendRows } from './legend.ts';

interface PictureExportOptions {
  readonly theme: Theme;
  readonly transparent: boolean;
  readonly link: string;
}

/** A picture ready to be made into a file of either kind. */
export interface ExportedPicture {
  readonly title: string;
  /** In pixels, when it is as large as here. */
  readonly width: number;
  readonly height: number;
  svg(): string;
  png(scale: number): Promise<Blob>;
}

/** The view on screen at the present moment, with its words around it; null when it is no picture. */
export function captureCurrentPicture(
  page: PageServices,
  { theme, transparent, link }: PictureExportOptions,
): ExportedPicture | null {
  const scene = page.viewExports.snapshot({ theme, size: null });
  if (!scene) return null;
  const { tab, viewTitle, timeLabel, title, caption, facts } = currentExportCaption(page);
  const annotations = {
    title,
    caption,
    facts,
    link,
    legend: buildLegendRows(tab, theme, page.viewExports.overrides?.marks),
  };
  const figure: ExportFigure = buildExportFigure(
    scene,
    annotations,
    { theme, transparent },
    createTextMeasurer().measure,
  );
  const description = `${caption} ${facts.join(', ')}.`;
  return {
    title: `${viewTitle} view, ${timeLabel}`,
    width: figure.width,
    height: figure.height,
    svg: () => renderFigureSvg(figure, { title, description, source: link }),
    png: (scale) =>
      renderPng(figure, scale, {
        Title: title,
        Description: description,
        Source: link,
        Software: 'Redoscope',
      }),
  };
}

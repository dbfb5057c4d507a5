/**
 * Captures the current view as an annotated image, with a caption from `export-caption.ts` and a
 * legend from `legend-rows.ts`. `all-views.ts` repeats this for every view.
 *
 * This folder also builds the other exports: tables of events, commits and costs (each an
 * `ExportedTable`, serialized by `table-formats.ts`), sequence diagrams, trace files and the
 * standalone web page. `download.ts` saves them as files.
 */

import type { ViewTab } from '../../../app/store/views.ts';
import { createTextMeasurer } from '../../../graphics/render/measure.ts';
import { renderPng } from '../../../graphics/render/png.ts';
import { renderFigureSvg } from '../../../graphics/render/svg-painter.ts';
import {
  buildExportFigure,
  type LegendRow,
} from '../../../graphics/scene/drawing/export-figure.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { createRedactor } from '../../../scenario/redaction/redactor.ts';
import {
  LEGEND_ENTRIES_BY_VIEW,
  LEGEND_NOTES_BY_VIEW,
  LESSON_LEGEND,
} from '../../kit/glyphs/legend-rows.ts';
import type { PageServices } from '../../kit/hooks/page.ts';
import { currentExportCaption } from './export-caption.ts';

interface PictureExportOptions {
  readonly theme: Theme;
  readonly transparent: boolean;
  /** Null leaves out the link, the caption's values, and all text that the picture does not show. */
  readonly link: string | null;
}

/** A captured image that can be encoded as SVG or PNG. */
export interface ExportedPicture {
  readonly title: string;
  /** The size in pixels at scale 1. */
  readonly width: number;
  readonly height: number;
  svg(): string;
  png(scale: number): Promise<Blob>;
}

function viewLegend(view: ViewTab, names?: readonly string[]): readonly LegendRow[] {
  if (names?.length === 0) return [];
  const [all = [], note] = [LEGEND_ENTRIES_BY_VIEW[view], LEGEND_NOTES_BY_VIEW[view]];
  const entries = all.filter(({ name }) => names?.includes(name) ?? true);
  return note ? [...entries, { name: '', description: note }] : entries;
}

/** Returns null if the view has no image to export. */
export function captureCurrentPicture(
  page: PageServices,
  { theme, transparent, link }: PictureExportOptions,
): ExportedPicture | null {
  const scene = page.viewExports.snapshot(theme);
  if (!scene) return null;
  const shown = currentExportCaption(page);
  const { tab, label, title, facts, factsText = `${facts.join(', ')}.` } = shown;
  const caption = createRedactor(page.player.run(), link !== null).caption(shown.caption);
  const legend = page.viewExports.overrides ? LESSON_LEGEND : viewLegend(tab, scene.legendNames);
  const figure = buildExportFigure(
    scene,
    { title, caption, facts, link, legend },
    { theme, transparent },
    createTextMeasurer().measure,
  );
  // The scene's description can name values that are not drawn.
  const description = [...new Set([caption, link !== null && scene.description]), factsText]
    .filter(Boolean)
    .join(' ');
  return {
    title: label,
    width: figure.width,
    height: figure.height,
    svg: () => renderFigureSvg(figure, { title, description, ...(link && { source: link }) }),
    png: (scale) =>
      renderPng(figure, scale, {
        Title: title,
        Description: description,
        ...(link && { Source: link }),
        Software: 'Redoscope',
      }),
  };
}

import { range } from 'd3-array';
import { type CanvasFontName, canvasFonts } from '../theme/fonts.ts';
import type { Theme } from '../theme/palettes.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { DisplayItem, MeasureText, Rect, Scene } from './display-list.ts';
import { ALIGN_SHARES, rect } from './geometry.ts';
import { LEGEND_SYMBOL_SIZE, type LegendEntry } from './legend.ts';
import { Pen } from './pen.ts';
import { wrapText } from './wrap-text.ts';

/** One row of a legend: an optional symbol, a name and a description. */
export interface LegendRow {
  /** Draws the symbol as it appears in its view. */
  readonly draw?: LegendEntry['draw'];
  readonly name: string;
  readonly description: string;
}

/** The text that makes an exported picture understandable outside the app. */
export interface FigureText {
  readonly title: string;
  /** How to read the picture. */
  readonly caption: string;
  /** Short facts shown in one line, such as the scenario, simulated time and seed. */
  readonly facts: readonly string[];
  readonly link: string | null;
  readonly legend: readonly LegendRow[];
}

/** A picture with its header and footer, as a set of positioned display lists. */
export interface ExportFigure {
  readonly width: number;
  readonly height: number;
  /** The background color, or null for a transparent figure. */
  readonly background: string | null;
  /** Each part's items are clipped to its rectangle. */
  readonly parts: readonly (Rect & { readonly items: readonly DisplayItem[] })[];
}

const MARGIN_PX = 24;
const GAP_PX = 12;
const COLUMN_GAP_PX = 24;
const MIN_COLUMN_WIDTH_PX = 240;
/**
 * The link below the picture is truncated after this many lines. The file's metadata holds the full
 * link.
 */
const MAX_LINK_LINES = 4;

interface TextBlock {
  readonly pen: Pen;
  readonly width: number;
  /** The top of the next line. */
  y: number;
}

/**
 * Lays out a picture for export, with the title, caption and facts above it and the legend and link
 * below it.
 */
export function buildExportFigure(
  picture: Scene,
  text: FigureText,
  { theme, transparent }: { readonly theme: Theme; readonly transparent: boolean },
  measure: MeasureText,
): ExportFigure {
  const w = picture.width;
  const width = w + 2 * MARGIN_PX;
  const header = createTextBlock(theme, measure, w);
  drawHeader(header, text);
  const footer = createTextBlock(theme, measure, w);
  drawLegend(footer, text.legend);
  if (text.link) drawLink(footer, text.link);
  const top = MARGIN_PX + header.y + GAP_PX;
  const below = top + picture.height + GAP_PX;
  const ground = new Pen(header.pen.colors, measure);
  ground.rect('ground', 'frame', rect(0, 0, w, picture.height), 4, { fill: picture.background });
  const { actors, front } = picture;
  const drawn = [...picture.ground, ...actors, ...front].filter((item) => !isHidden(item, picture));
  const items = transparent ? drawn : [...ground.items, ...drawn];
  return {
    width,
    height: Math.ceil(below + footer.y + MARGIN_PX),
    background: transparent ? null : header.pen.colors.bg,
    parts: [
      { x: MARGIN_PX, y: MARGIN_PX, w, h: header.y, items: header.pen.items },
      { x: MARGIN_PX, y: top, w, h: picture.height, items },
      { x: MARGIN_PX, y: below, w, h: footer.y, items: footer.pen.items },
    ],
  };
}

/** True for text that is transparent or outside the picture, which an SVG file would still hold. */
function isHidden(item: DisplayItem, { width, height }: Scene): boolean {
  if (item.kind !== 'text') return false;
  const { y, w, size, alpha } = item;
  const left = item.x - w * ALIGN_SHARES[item.align];
  return alpha === 0 || left > width || left + w < 0 || y - size > height || y + size < 0;
}

const createTextBlock = (theme: Theme, measure: MeasureText, width: number): TextBlock => ({
  pen: new Pen(sceneColors(theme), measure),
  width,
  y: 0,
});

function drawHeader(block: TextBlock, { title, caption, facts }: FigureText): void {
  const { text, muted } = block.pen.colors;
  writeParagraph(block, title, { face: 'count', fill: text, lineHeight: 30 });
  writeParagraph(block, caption, { face: 'dense', fill: muted, lineHeight: 20 });
  writeParagraph(block, facts.join('  ·  '), { face: 'figure', fill: muted, lineHeight: 18 });
}

function drawLink(block: TextBlock, link: string): void {
  const { faint } = block.pen.colors;
  // The font is monospaced, so the link breaks into lines of equal length.
  const length = Math.max(
    8,
    Math.floor(block.width / Math.max(1, block.pen.widthOf('0', 'microMono'))),
  );
  const lines = range(0, link.length, length).map((at) => link.slice(at, at + length));
  const visibleLines = lines.slice(0, MAX_LINK_LINES);
  if (lines.length > MAX_LINK_LINES) {
    visibleLines[MAX_LINK_LINES - 1] = `${(visibleLines.at(-1) ?? '').slice(0, -1)}…`;
  }
  block.y += GAP_PX;
  writeLines(block, visibleLines, { face: 'microMono', fill: faint, lineHeight: 15 });
}

interface LineStyle {
  readonly face: CanvasFontName;
  readonly fill: string;
  readonly lineHeight: number;
  readonly x?: number;
  readonly maxWidth?: number;
}

function writeParagraph(block: TextBlock, text: string, style: LineStyle): void {
  const maxWidth = style.maxWidth ?? block.width;
  const lines = wrapText(text, canvasFonts[style.face].font, maxWidth, block.pen.measure);
  writeLines(block, lines, style);
}

function writeLines(block: TextBlock, lines: readonly string[], style: LineStyle): void {
  const { pen } = block;
  const { face, fill, lineHeight, x = 0 } = style;
  for (const line of lines) {
    pen.text(`line ${pen.items.length}`, line, x, block.y + lineHeight * 0.75, { face, fill });
    block.y += lineHeight;
  }
}

/** Draws the legend in as many columns as fit the width, filling one column after another. */
function drawLegend(block: TextBlock, legend: readonly LegendRow[]): void {
  const { pen, width } = block;
  const columns = Math.max(
    1,
    Math.floor((width + COLUMN_GAP_PX) / (MIN_COLUMN_WIDTH_PX + COLUMN_GAP_PX)),
  );
  const columnWidth = (width - COLUMN_GAP_PX * (columns - 1)) / columns;
  const rows = Math.ceil(legend.length / columns);
  const top = block.y;
  let bottom = top;
  for (let column = 0; column < columns; column++) {
    block.y = top;
    const x = column * (columnWidth + COLUMN_GAP_PX);
    for (const row of legend.slice(column * rows, (column + 1) * rows))
      drawLegendRow(block, row, x, columnWidth);
    bottom = Math.max(bottom, block.y);
  }
  block.y = bottom;
  pen.owner = '';
}

function drawLegendRow(block: TextBlock, row: LegendRow, x: number, maxWidth: number): void {
  const { draw, name, description } = row;
  const { pen } = block;
  const { text, muted } = pen.colors;
  const indent = draw ? LEGEND_SYMBOL_SIZE.width + 8 : 0;
  const center = {
    x: x + LEGEND_SYMBOL_SIZE.width / 2,
    y: block.y + LEGEND_SYMBOL_SIZE.height / 2 - 1,
  };
  if (draw) pen.withOwner(`mark ${name}`, 1, () => draw(pen, center));
  const at = { x: x + indent, maxWidth: maxWidth - indent };
  if (name) writeParagraph(block, name, { face: 'name', fill: text, lineHeight: 18, ...at });
  writeParagraph(block, description, { face: 'caption', fill: muted, lineHeight: 16, ...at });
  block.y += 6;
}

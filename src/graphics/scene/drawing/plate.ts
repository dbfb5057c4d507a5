import { type FaceName, faces } from '../theme/fonts.ts';
import type { Theme } from '../theme/palettes.ts';
import { shades } from '../theme/shades.ts';
import type { DisplayItem, Measure, PaintStyle, Rect, Scene } from './display.ts';
import { LEGEND_PX, type LegendEntry } from './legend.ts';
import { Pen } from './pen.ts';

/** One line of a legend: a mark, if it has one, its name and what it means. */
export interface LegendRow {
  /** A shape of sixteen units a side. */
  readonly mark: (PaintStyle & { readonly d: string }) | null;
  /** What draws the mark as its view does. */
  readonly draw?: LegendEntry['draw'];
  readonly name: string;
  readonly description: string;
}

/** Everything a picture has to say about itself once it is alone in the world. */
export interface FigureText {
  readonly title: string;
  /** How to read the picture. */
  readonly caption: string;
  /** Scenario, simulated time, seed: one after another. */
  readonly facts: readonly string[];
  readonly link: string;
  readonly legend: readonly LegendRow[];
}

/** A picture with its words around it: display lists, each at its place. */
export interface ExportFigure {
  readonly width: number;
  readonly height: number;
  /** Null for none: whatever it is laid upon shows through. */
  readonly background: string | null;
  /** Nothing of a part is drawn outside of it. */
  readonly parts: readonly (Rect & { readonly items: readonly DisplayItem[] })[];
}

const EDGE = 24;
const GAP = 12;
const COLUMN_GAP = 24;
const MIN_COLUMN_WIDTH_PX = 240;
const MARK = 16;
/** Long links are whole in what the file says of itself; under the picture this much of them stands. */
const MAX_LINK_LINES = 4;

interface Paper {
  readonly pen: Pen;
  readonly width: number;
  /** Where the next line begins. */
  y: number;
}

/** Puts a picture between its title and its legend. */
export function buildExportFigure(
  picture: Scene,
  text: FigureText,
  { theme, transparent }: { readonly theme: Theme; readonly transparent: boolean },
  measure: Measure,
): ExportFigure {
  const w = picture.width;
  const width = w + 2 * EDGE;
  const head = paperOf(theme, measure, w);
  drawHead(head, text);
  const foot = paperOf(theme, measure, w);
  drawLegend(foot, text.legend);
  drawLink(foot, text.link);
  const top = EDGE + head.y + GAP;
  const below = top + picture.height + GAP;
  const backgroundRect: DisplayItem = {
    kind: 'rect',
    id: 'ground',
    role: 'frame',
    x: 0,
    y: 0,
    r: 4,
    w,
    h: picture.height,
    fill: picture.background,
  };
  const { actors, front } = picture;
  const items = [...(transparent ? [] : [backgroundRect]), ...picture.ground, ...actors, ...front];
  return {
    width,
    height: Math.ceil(below + foot.y + EDGE),
    background: transparent ? null : head.pen.colors.bg,
    parts: [
      { x: EDGE, y: EDGE, w, h: head.y, items: head.pen.items },
      { x: EDGE, y: top, w, h: picture.height, items },
      { x: EDGE, y: below, w, h: foot.y, items: foot.pen.items },
    ],
  };
}

const paperOf = (theme: Theme, measure: Measure, width: number): Paper => ({
  pen: new Pen(shades(theme), measure),
  width,
  y: 0,
});

function drawHead(paper: Paper, { title, caption, facts }: FigureText): void {
  const { text, muted } = paper.pen.colors;
  write(paper, title, { face: 'count', fill: text, line: 30 });
  write(paper, caption, { face: 'dense', fill: muted, line: 20 });
  write(paper, facts.join('  ·  '), { face: 'figure', fill: muted, line: 18 });
}

function drawLink(paper: Paper, link: string): void {
  const { faint } = paper.pen.colors;
  const { font } = faces.microMono;
  const lines = cut(link, font, paper.width, paper.pen.measure);
  const shown = lines.slice(0, MAX_LINK_LINES);
  if (lines.length > MAX_LINK_LINES) {
    shown[MAX_LINK_LINES - 1] = `${(shown.at(-1) ?? '').slice(0, -1)}…`;
  }
  paper.y += GAP;
  for (const line of shown) writeLine(paper, line, { face: 'microMono', fill: faint, line: 15 });
}

interface Lettering {
  readonly face: FaceName;
  readonly fill: string;
  readonly line: number;
  readonly x?: number;
  readonly maxWidth?: number;
}

/** Writes a text over as many lines as it takes. */
function write(paper: Paper, text: string, how: Lettering): void {
  const maxWidth = how.maxWidth ?? paper.width;
  const lines = wrapped(text, faces[how.face].font, maxWidth, paper.pen.measure);
  for (const line of lines) writeLine(paper, line, how);
}

function writeLine(paper: Paper, text: string, { face, fill, line, x = 0 }: Lettering): void {
  const { pen } = paper;
  pen.text(`line ${pen.items.length}`, text, x, paper.y + line * 0.75, { face, fill });
  paper.y += line;
}

/** In as many columns as there is room for, each as high as the others or a row higher. */
function drawLegend(paper: Paper, legend: readonly LegendRow[]): void {
  const { pen, width } = paper;
  const columns = Math.max(
    1,
    Math.floor((width + COLUMN_GAP) / (MIN_COLUMN_WIDTH_PX + COLUMN_GAP)),
  );
  const columnWidth = (width - COLUMN_GAP * (columns - 1)) / columns;
  const rows = Math.ceil(legend.length / columns);
  const top = paper.y;
  let bottom = top;
  for (let column = 0; column < columns; column++) {
    paper.y = top;
    const x = column * (columnWidth + COLUMN_GAP);
    for (const row of legend.slice(column * rows, (column + 1) * rows))
      drawRow(paper, row, x, columnWidth);
    bottom = Math.max(bottom, paper.y);
  }
  paper.y = bottom;
  pen.owner = '';
}

function drawRow(paper: Paper, row: LegendRow, x: number, maxWidth: number): void {
  const { mark, draw, name, description } = row;
  const { pen } = paper;
  const { text, muted } = pen.colors;
  const indent = draw ? LEGEND_PX.width + 8 : mark ? MARK + 8 : 0;
  const middle = { x: x + LEGEND_PX.width / 2, y: paper.y + LEGEND_PX.height / 2 - 1 };
  if (draw) pen.for(`mark ${name}`, 1, () => draw(pen, middle));
  if (mark) {
    const { d, ...style } = mark;
    pen.path(`mark ${name}`, 'icon', d, [x, paper.y + 1, 1], style);
  }
  const at = { x: x + indent, maxWidth: maxWidth - indent };
  if (name) write(paper, name, { face: 'name', fill: text, line: 18, ...at });
  write(paper, description, { face: 'caption', fill: muted, line: 16, ...at });
  paper.y += 6;
}

/** A text in lines of no more than so many pixels, broken between words. */
export function wrapped(
  text: string,
  font: string,
  maxWidth: number,
  measure: Measure,
): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const line = lines.at(-1);
    const longer = line === undefined ? word : `${line} ${word}`;
    if (line === undefined || measure(longer, font) > maxWidth) lines.push(word);
    else lines[lines.length - 1] = longer;
  }
  return lines;
}

/** A text without words, cut wherever a line is full. Its font has letters of one width. */
function cut(text: string, font: string, maxWidth: number, measure: Measure): string[] {
  const letters = Math.max(8, Math.floor(maxWidth / Math.max(1, measure('0', font))));
  const lines: string[] = [];
  for (let at = 0; at < text.length; at += letters) lines.push(text.slice(at, at + letters));
  return lines;
}

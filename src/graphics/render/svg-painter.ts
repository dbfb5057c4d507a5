import type {
  DisplayItem,
  HatchItem,
  LinesItem,
  PaintStyle,
  PathItem,
  PatternItem,
  PolyItem,
  Rect,
  Scene,
  TextItem,
  TrailItem,
} from '../scene/drawing/display-list.ts';
import type { ExportFigure } from '../scene/drawing/export-figure.ts';
import { escapeXml } from './escape-xml.ts';
import { numberAt, TRAIL_TAPERS, taperedOutline } from './taper.ts';

const formatNumber = (value: number): string => String(Math.round(value * 100) / 100);

type Attributes = Readonly<Record<string, string | number | undefined>>;

function xmlElement(name: string, attributes: Attributes, content = ''): string {
  const attributeText = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(
      ([key, value]) =>
        ` ${key}="${typeof value === 'number' ? formatNumber(value) : escapeXml(value ?? '')}"`,
    )
    .join('');
  return content ? `<${name}${attributeText}>${content}</${name}>` : `<${name}${attributeText}/>`;
}

type Paint = PaintStyle & { readonly alpha?: number | undefined };

const paintAttributes = ({ fill, stroke, width, dash, alpha }: Paint): Attributes => ({
  fill: fill ?? 'none',
  stroke,
  'stroke-width': stroke ? (width ?? 1) : undefined,
  'stroke-dasharray': stroke && dash ? dash.join(' ') : undefined,
  opacity: alpha,
});

const boxAttributes = ({ x, y, w, h }: Rect): Attributes => ({ x, y, width: w, height: h });

function pathSvg(item: PathItem): string {
  const transform = `translate(${formatNumber(item.x)} ${formatNumber(item.y)}) scale(${formatNumber(item.scale)})`;
  const width = item.width === undefined ? {} : { width: item.width / item.scale };
  const path = xmlElement('path', {
    d: item.d,
    transform,
    ...paintAttributes({ ...item, ...width }),
  });
  if (!item.clip) return path;
  // A nested `<svg>` element clips its content to its own bounds.
  const { x, y, w, h } = item.clip;
  return xmlElement('svg', { x, y, width: w, height: h, viewBox: [x, y, w, h].join(' ') }, path);
}

function linesSvg(item: LinesItem): string {
  const { points } = item;
  let d = '';
  for (let k = 0; k < points.length; k += 4) {
    const [x1, y1, x2, y2] = [0, 1, 2, 3].map((step) => formatNumber(numberAt(points, k + step)));
    d += `M${x1} ${y1}L${x2} ${y2}`;
  }
  return xmlElement('path', { d, 'stroke-linecap': item.cap, ...paintAttributes(item) });
}

/** With relative coordinates, equal shapes have equal text wherever they stand, and compress well. */
function outlinePath(points: readonly number[]): string {
  const [x, y, ...steps] = points.map((value, k) => formatNumber(value - (points[k - 2] ?? 0)));
  return `m${x} ${y} ${steps.join(' ')}z`;
}

function polySvg(item: PolyItem, definitions: SvgDefinitions): string {
  const { fill, fade } = item;
  const stop = (color: string, offset: number) =>
    xmlElement('stop', { offset, 'stop-color': color });
  const gradient =
    fill && fade && definitions.fill('linearGradient', {}, stop(fill, 0) + stop(fade, 1));
  const paint = paintAttributes(gradient ? { fill: gradient, alpha: item.alpha } : item);
  return item.closed
    ? xmlElement('path', { d: outlinePath(item.points), ...paint })
    : xmlElement('polyline', { points: item.points.map(formatNumber).join(' '), ...paint });
}

function trailSvg(item: TrailItem): string {
  return TRAIL_TAPERS.map(({ lengthRatio, opacity }) =>
    xmlElement('polygon', {
      points: taperedOutline(item.points, item.width, lengthRatio).map(formatNumber).join(' '),
      fill: item.stroke,
      opacity: (item.alpha ?? 1) * opacity,
    }),
  ).join('');
}

function hatchSvg(item: HatchItem, definitions: SvgDefinitions): string {
  const { r, pitch, stroke, width } = item;
  const line = xmlElement('line', {
    x1: 0,
    y1: 0,
    x2: 0,
    y2: pitch,
    stroke,
    'stroke-width': width,
  });
  const tile = { width: pitch, height: pitch, patternTransform: 'rotate(45)' };
  const fill = definitions.fill('pattern', tile, line);
  return xmlElement('rect', { ...boxAttributes(item), rx: r, fill, opacity: item.alpha });
}

function patternSvg(item: PatternItem, definitions: SvgDefinitions): string {
  const { at, tileW, tileH, parts } = item;
  const markup = parts
    .map(({ d, ...style }) => xmlElement('path', { d, ...paintAttributes(style) }))
    .join('');
  const tile = { x: at.x, y: at.y, width: tileW, height: tileH };
  const fill = definitions.fill('pattern', tile, markup);
  return xmlElement('rect', { ...boxAttributes(item), fill, opacity: item.alpha });
}

const TEXT_ANCHORS = { left: 'start', center: 'middle', right: 'end' } as const;

function textSvg(item: TextItem): string {
  return xmlElement(
    'text',
    {
      x: item.x,
      y: item.y,
      fill: item.fill,
      style: `font:${item.font};white-space:pre`,
      // Force the width used in layout, because the viewer may have different fonts.
      textLength: item.w,
      lengthAdjust: 'spacingAndGlyphs',
      'text-anchor': TEXT_ANCHORS[item.align],
      opacity: item.alpha,
    },
    escapeXml(item.text),
  );
}

/** Collects the gradients and patterns for an SVG's `<defs>`, and gives each distinct one an ID. */
export class SvgDefinitions {
  /** Maps each definition's markup, without its ID, to that ID. */
  readonly #ids = new Map<string, string>();
  readonly #prefix: string;

  constructor(prefix: string) {
    this.#prefix = prefix;
  }

  /** Returns the value of a `fill` attribute that refers to the definition. */
  fill(name: 'pattern' | 'linearGradient', attributes: Attributes, content: string): string {
    const units = name === 'pattern' ? 'userSpaceOnUse' : undefined;
    const markup = xmlElement(name, { ...attributes, patternUnits: units }, content);
    const id = this.#ids.get(markup) ?? `${this.#prefix}p${this.#ids.size + 1}`;
    this.#ids.set(markup, id);
    return `url(#${id})`;
  }

  toString(): string {
    const all = [...this.#ids].map(([markup, id]) => markup.replace(/^<\w+/, `$& id="${id}"`));
    return all.length > 0 ? `<defs>${all.join('')}</defs>` : '';
  }
}

function itemSvg(item: DisplayItem, definitions: SvgDefinitions): string {
  switch (item.kind) {
    case 'rect':
      return xmlElement('rect', { ...boxAttributes(item), rx: item.r, ...paintAttributes(item) });
    case 'circle':
      return xmlElement('circle', { cx: item.x, cy: item.y, r: item.r, ...paintAttributes(item) });
    case 'path':
      return pathSvg(item);
    case 'lines':
      return linesSvg(item);
    case 'poly':
      return polySvg(item, definitions);
    case 'tail':
      return trailSvg(item);
    case 'hatch':
      return hatchSvg(item, definitions);
    case 'weave':
      return patternSvg(item, definitions);
    case 'sprite':
      return xmlElement(
        'g',
        { transform: `translate(${formatNumber(item.x)})` },
        item.items.map((each) => itemSvg(each, definitions)).join(''),
      );
    case 'text':
      return textSvg(item);
  }
}

interface SvgOptions {
  readonly title?: string;
  readonly description?: string;
  /** The URL from which the image was exported. */
  readonly source?: string;
  /**
   * A prefix for generated IDs, which keeps them unique when one document contains several SVGs.
   */
  readonly prefix?: string;
  /**
   * Content shared with other SVGs in the same document. If set, the caller must emit the
   * definitions.
   */
  readonly shared?: SharedSvgContent;
}

/** Lets the SVGs in one document share their definitions and identical fragments. */
export interface SharedSvgContent {
  readonly definitions: SvgDefinitions;
  /** Takes the markup for one entity's items, and returns the markup to emit in its place. */
  addFragment(markup: string): string;
}

export function renderFigureSvg(
  figure: ExportFigure,
  { title, description, source, prefix = '', shared }: SvgOptions = {},
): string {
  const { width, height, background } = figure;
  const definitions = shared?.definitions ?? new SvgDefinitions(prefix);
  const parts = figure.parts.map(({ x, y, w, h, items }) => {
    const body = shared
      ? sharedFragmentsSvg(items, shared)
      : items.map((item) => itemSvg(item, definitions)).join('');
    const fillsFigure = w === width && h === height;
    return fillsFigure ? body : xmlElement('svg', { x, y, width: w, height: h }, body);
  });
  const content = [
    title && xmlElement('title', {}, escapeXml(title)),
    description && xmlElement('desc', {}, escapeXml(description)),
    source && xmlElement('metadata', {}, sourceXml(source)),
    !shared && String(definitions),
    background && xmlElement('rect', { width, height, fill: background }),
    ...parts,
  ];
  const attributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
    'stroke-linecap': 'round',
    'stroke-linejoin': 'round',
  };
  return xmlElement('svg', attributes, content.filter(Boolean).join(''));
}

/**
 * Renders each series of consecutive items that belong to the same entity as one shared fragment.
 */
function sharedFragmentsSvg(items: readonly DisplayItem[], shared: SharedSvgContent): string {
  let body = '';
  let markup = '';
  items.forEach((item, k) => {
    markup += itemSvg(item, shared.definitions);
    const next = items[k + 1];
    if (next && next.of === item.of) return;
    body += shared.addFragment(markup);
    markup = '';
  });
  return body;
}

/**
 * Formats the source as Dublin Core metadata, which drawing programs show in the document's
 * properties.
 */
const sourceXml = (source: string): string =>
  xmlElement('dc:source', { 'xmlns:dc': 'http://purl.org/dc/elements/1.1/' }, escapeXml(source));

export function renderSceneSvg(
  { width, height, background, ...scene }: Scene,
  options: Pick<SvgOptions, 'title' | 'prefix' | 'shared'> = {},
): string {
  const items = [...scene.ground, ...scene.actors, ...scene.front];
  return renderFigureSvg(
    { width, height, background, parts: [{ x: 0, y: 0, w: width, h: height, items }] },
    options,
  );
}

/**
 * The display list: a `Scene` is three layers of drawing primitives (`DisplayItem`), stored as
 * plain data in CSS pixels. The canvas painter, the SVG export, hit testing and the tests all read
 * the same list, and none of them depends on Aurora concepts.
 *
 * The rest of this folder helps to build scenes. A `Pen` appends items to a layer, a `Picture` adds
 * hit targets to a scene, and the other files provide shared geometry, glyphs, labels and legends.
 */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Rect extends Point {
  readonly w: number;
  readonly h: number;
}

/** The meaning of an item. Tests and hit testing use the role, and painters ignore it. */
export type ItemRole =
  | 'band'
  | 'frame'
  | 'state'
  | 'chip'
  | 'ruler'
  | 'pip'
  | 'slot'
  | 'icon'
  | 'edge'
  | 'port'
  | 'sector'
  | 'seal'
  | 'tail'
  | 'flight'
  | 'mark'
  | 'light'
  | 'label'
  | 'detail';

interface BaseItem {
  /** Unique within its layer. */
  readonly id: string;
  readonly role: ItemRole;
  /**
   * The ID of the item's owner: a host, instance, segment or AZ. While the user follows a
   * transaction or a read, items whose owner is not involved are dimmed.
   */
  readonly of?: string;
  readonly alpha?: number;
}

export interface StrokeStyle {
  readonly stroke?: string;
  readonly width?: number;
  readonly dash?: readonly number[];
}

export interface PaintStyle extends StrokeStyle {
  readonly fill?: string;
}

export interface RectItem extends BaseItem, PaintStyle, Rect {
  readonly kind: 'rect';
  readonly r?: number;
}

export interface CircleItem extends BaseItem, PaintStyle, Point {
  readonly kind: 'circle';
  readonly r: number;
}

/**
 * An SVG path, translated to `x`, `y` and scaled. Parsing has a cost, so this is best for a `d`
 * that is drawn repeatedly.
 */
export interface PathItem extends BaseItem, PaintStyle, Point {
  readonly kind: 'path';
  readonly d: string;
  readonly scale: number;
  /** The clip rectangle, in scene coordinates. */
  readonly clip?: Rect;
}

/**
 * A batch of separate lines, such as the ticks of a ruler. `points` holds x1, y1, x2, y2 for each
 * line.
 */
export interface LinesItem extends BaseItem, StrokeStyle {
  readonly kind: 'lines';
  readonly points: readonly number[];
  /** Ends are round by default. Without a GPU, butt ends are three times as fast to rasterize. */
  readonly cap?: 'butt';
}

/** A polyline or polygon. `points` holds x, y for each vertex. */
export interface PolyItem extends BaseItem, PaintStyle {
  readonly kind: 'poly';
  readonly points: readonly number[];
  readonly closed?: boolean;
  /**
   * If set, the fill is a left-to-right gradient that ends in this color, and no outline is drawn.
   */
  readonly fade?: string;
}

/** A trail that thins and fades out. `points` starts at the head. */
export interface TrailItem extends BaseItem {
  readonly kind: 'tail';
  readonly points: readonly number[];
  readonly stroke: string;
  readonly width: number;
}

/** A rectangle filled with diagonal hatching. */
export interface HatchItem extends BaseItem, Rect {
  readonly kind: 'hatch';
  readonly r: number;
  readonly stroke: string;
  readonly pitch: number;
  readonly width: number;
}

/**
 * A tile repeated over a rectangle, starting from `at`, so that one item can draw thousands of
 * identical marks. `parts` are SVG paths in tile coordinates.
 */
export interface PatternItem extends BaseItem, Rect {
  readonly kind: 'weave';
  readonly at: Point;
  readonly tileW: number;
  readonly tileH: number;
  readonly parts: readonly (PaintStyle & { readonly d: string })[];
}

/**
 * A line of text. `y` is the baseline. `w` is the measured width, so that text bounds can be
 * compared without a canvas.
 */
export interface TextItem extends BaseItem, Point {
  readonly kind: 'text';
  readonly text: string;
  readonly font: string;
  readonly size: number;
  readonly fill: string;
  readonly align: 'left' | 'center' | 'right';
  readonly w: number;
}

/**
 * A group of items that only moves sideways, by the offset `x`. The canvas painter rasterizes it
 * once, and then copies it to the nearest device pixel. It keeps one bitmap per `id`, so the IDs
 * must come from a small, fixed set.
 */
export interface SpriteItem extends BaseItem {
  readonly kind: 'sprite';
  readonly x: number;
  /** Never empty. */
  readonly items: readonly DisplayItem[];
}

export type DisplayItem =
  | RectItem
  | CircleItem
  | PathItem
  | LinesItem
  | PolyItem
  | TrailItem
  | HatchItem
  | PatternItem
  | SpriteItem
  | TextItem;

/**
 * A display list in three layers, from bottom to top: `ground`, `actors` and `front`. Only `front`
 * is expected to change on every frame.
 */
export interface Scene {
  readonly width: number;
  readonly height: number;
  readonly background: string;
  readonly ground: readonly DisplayItem[];
  readonly actors: readonly DisplayItem[];
  readonly front: readonly DisplayItem[];
  /**
   * The area in which the `ground` and `actors` layers scroll. Those layers are clipped to this
   * area, so the `front` items outside it need no repaint.
   */
  readonly scrollArea?: Rect;
  /** The entries of the view's legend that an export needs. If omitted, it gets them all. */
  readonly legendNames?: readonly string[];
}

type LayerName = 'ground' | 'actors' | 'front';

/** Flags the layers that may have changed since the last paint. */
export type DirtyLayers = Readonly<Record<LayerName, boolean>>;

/** Returns the width of `text` in CSS pixels, given a CSS font. */
export type MeasureText = (text: string, font: string) => number;

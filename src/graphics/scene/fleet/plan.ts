import type { StorageFleet } from '../../../analysis/history/fleet/fleet.ts';
import { rect } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import { mixed } from '../theme/colour.ts';
import type { Theme } from '../theme/palettes.ts';
import { type Shades, shades } from '../theme/shades.ts';
import { fitHexGrid, type HexGrid, seenThrough } from './comb.ts';
import { fitHexGridAroundHole } from './seating.ts';

/** A group, and one of its places when that is meant. */
export interface FleetCursor {
  readonly group: number;
  readonly place: number | null;
}

/** How the fleet is looked at. */
export interface FleetDisplayOptions {
  readonly theme: Theme;
  /** `grid`: hexagons. `matrix`: storage nodes down, groups across. */
  readonly form: 'comb' | 'matrix';
  readonly camera: { readonly k: number; readonly x: number; readonly y: number };
  readonly cursor: FleetCursor | null;
  /** Storage nodes whose segments are outlined. */
  readonly hosts: ReadonlySet<string>;
  readonly selected: { readonly kind: string; readonly id: string } | null;
}

/** How much a hexagon tells, by the room that it has. */
type Detail = 'texture' | 'count' | 'names';

const COUNT_R = 15;
const NAMES_R = 48;
/** Larger is not clearer. */
const MAX_CELL_RADIUS = 190;
const MARGIN = 16;

const detailFor = (r: number): Detail =>
  r < COUNT_R ? 'texture' : r < NAMES_R ? 'count' : 'names';

/** More groups than anybody counts stand around their sum. */
const SUMMARY_THRESHOLD = 256;

/** The honeycomb asked for last: seating thousands takes longer than a frame. */
let last: { readonly key: string; readonly grid: HexGrid } | null = null;

/** The honeycomb of a fleet in a room, before any camera. */
export function fleetHexGrid(size: number, { widthPx, heightPx }: PictureSize): HexGrid {
  const key = `${size} ${widthPx} ${heightPx}`;
  const bounds = rect(
    MARGIN,
    MARGIN,
    Math.max(MARGIN, widthPx - 2 * MARGIN),
    Math.max(MARGIN, heightPx - 2 * MARGIN),
  );
  if (last?.key !== key)
    last = {
      key,
      grid:
        size > SUMMARY_THRESHOLD
          ? fitHexGridAroundHole(size, bounds)
          : fitHexGrid(size, bounds, MAX_CELL_RADIUS),
    };
  return last.grid;
}

/** How close a camera has to come for members to be named, at most. */
export const maxFleetZoom = (size: number, room: PictureSize): number =>
  Math.max(2, 110 / Math.max(1, fleetHexGrid(size, room).r));

export interface FleetPlan {
  readonly fleet: StorageFleet;
  readonly options: FleetDisplayOptions;
  readonly size: PictureSize;
  readonly colors: Shades;
  readonly grid: HexGrid;
  readonly detail: Detail;
  readonly tones: Tones;
}

export function planFor(
  fleet: StorageFleet,
  options: FleetDisplayOptions,
  size: PictureSize,
): FleetPlan {
  const colors = shades(options.theme);
  const grid = seenThrough(fleetHexGrid(fleet.groupCount, size), options.camera);
  return { fleet, options, size, colors, grid, detail: detailFor(grid.r), tones: tonesOf(colors) };
}

/** Fills of sectors that answer, by the health of their group: pale at rest, ink where it lacks a copy, red where it waits. */
export interface Tones {
  /** In the order of `HEALTH_LEVELS`, the worst first. */
  readonly fill: readonly string[];
  /** The same with names upon them. */
  readonly tint: readonly string[];
  readonly outline: readonly string[];
  readonly text: readonly string[];
}

export function tonesOf(colors: Shades): Tones {
  const { fail, failStroke, failText, text, lineStrong, raised, wire, muted } = colors;
  const red = mixed(fail, colors.stage, colors.dark ? 0.55 : 0.72);
  return {
    fill: [fail, fail, text, text, wire],
    tint: [red, red, text, text, raised],
    outline: [failStroke, failStroke, lineStrong, lineStrong, colors.ghost],
    text: [failText, failText, text, text, muted],
  };
}

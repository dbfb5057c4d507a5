import type { StorageFleet } from '../../../analysis/history/fleet/fleet.ts';
import { rect } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import { mixColors } from '../theme/color.ts';
import type { Theme } from '../theme/palettes.ts';
import { type SceneColors, sceneColors } from '../theme/scene-colors.ts';
import { applyCamera, fitHexGrid, type HexGrid } from './hex-grid.ts';
import { fitHexGridAroundHole } from './radial-grid.ts';

/** A protection group and, unless `slotIndex` is null, one of its slots. */
export interface FleetCursor {
  readonly group: number;
  readonly slotIndex: number | null;
}

export interface FleetDisplayOptions {
  readonly theme: Theme;
  /** `comb` is a grid of hexagons. `matrix` has a row per storage node and a column per group. */
  readonly form: 'comb' | 'matrix';
  readonly camera: { readonly k: number; readonly x: number; readonly y: number };
  readonly cursor: FleetCursor | null;
  /** Storage nodes whose segments are outlined. */
  readonly hosts: ReadonlySet<string>;
  readonly selected: { readonly kind: string; readonly id: string } | null;
}

/** The level of detail of a hexagon, which depends on its radius. */
type CellDetail = 'texture' | 'count' | 'names';

const COUNT_MIN_RADIUS = 15;
const NAMES_MIN_RADIUS = 48;
/** Larger hexagons would not be any easier to read. */
const MAX_CELL_RADIUS = 190;
const MARGIN_PX = 16;

const detailForRadius = (r: number): CellDetail =>
  r < COUNT_MIN_RADIUS ? 'texture' : r < NAMES_MIN_RADIUS ? 'count' : 'names';

/** With more groups than this, the grid is arranged around a large summary hexagon. */
const SUMMARY_THRESHOLD = 256;

/**
 * The most recently computed grid. Cached because placing thousands of groups takes longer than a
 * frame.
 */
let cachedGrid: { readonly key: string; readonly grid: HexGrid } | null = null;

/** Returns the hex grid that fits the fleet into the picture, before the camera transform. */
export function fleetHexGrid(groupCount: number, { widthPx, heightPx }: PictureSize): HexGrid {
  const key = `${groupCount} ${widthPx} ${heightPx}`;
  const bounds = rect(
    MARGIN_PX,
    MARGIN_PX,
    Math.max(MARGIN_PX, widthPx - 2 * MARGIN_PX),
    Math.max(MARGIN_PX, heightPx - 2 * MARGIN_PX),
  );
  if (cachedGrid?.key !== key)
    cachedGrid = {
      key,
      grid:
        groupCount > SUMMARY_THRESHOLD
          ? fitHexGridAroundHole(groupCount, bounds)
          : fitHexGrid(groupCount, bounds, MAX_CELL_RADIUS),
    };
  return cachedGrid.grid;
}

/**
 * Returns the maximum zoom factor, which is large enough for the hexagons to show their host names.
 */
export const maxFleetZoom = (groupCount: number, size: PictureSize): number =>
  Math.max(2, 110 / Math.max(1, fleetHexGrid(groupCount, size).r));

export interface FleetLayout {
  readonly fleet: StorageFleet;
  readonly options: FleetDisplayOptions;
  readonly size: PictureSize;
  readonly colors: SceneColors;
  readonly grid: HexGrid;
  readonly detail: CellDetail;
  readonly healthColors: HealthColors;
}

export function layoutFleet(
  fleet: StorageFleet,
  options: FleetDisplayOptions,
  size: PictureSize,
): FleetLayout {
  const colors = sceneColors(options.theme);
  const grid = applyCamera(fleetHexGrid(fleet.groupCount, size), options.camera);
  return {
    fleet,
    options,
    size,
    colors,
    grid,
    detail: detailForRadius(grid.r),
    healthColors: healthColorsOf(colors),
  };
}

/**
 * A group's colors by health level: pale if it is healthy, the text color if it lacks a segment,
 * and red if its writes are blocked.
 */
export interface HealthColors {
  /** The fill of reachable sectors. Each array is in the order of `HEALTH_LEVELS`, worst first. */
  readonly fill: readonly string[];
  /** The fill of sectors that are labeled with host names. */
  readonly labeledFill: readonly string[];
  readonly outline: readonly string[];
  readonly text: readonly string[];
}

export function healthColorsOf(colors: SceneColors): HealthColors {
  const { fail, failStroke, failText, text, lineStrong, raised, wire, muted } = colors;
  const red = mixColors(fail, colors.stage, colors.dark ? 0.55 : 0.72);
  return {
    fill: [fail, fail, text, text, wire],
    labeledFill: [red, red, text, text, raised],
    outline: [failStroke, failStroke, lineStrong, lineStrong, colors.ghost],
    text: [failText, failText, text, text, muted],
  };
}

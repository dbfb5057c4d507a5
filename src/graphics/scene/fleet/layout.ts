import type { StorageFleet } from '../../../analysis/fleet/fleet.ts';
import { rect } from '../drawing/geometry.ts';
import { createMemo } from '../drawing/memo.ts';
import type { PictureSize } from '../drawing/picture.ts';
import { PAGE_KEY_HEIGHT_PX } from '../lesson-diagrams/group-pages.ts';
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
  readonly camera: { readonly k: number; readonly x: number; readonly y: number };
  readonly cursor: FleetCursor | null;
  /** Storage nodes whose segments are outlined. */
  readonly hosts: ReadonlySet<string>;
  readonly selected: { readonly kind: string; readonly id: string } | null;
}

/** Smaller cells are drawn as a texture, without sectors. */
const MIN_SECTORS_RADIUS = 15;
/** Larger hexagons would not be any easier to read. */
const MAX_CELL_RADIUS = 190;
const MARGIN_PX = 16;

/** With more groups than this, the grid is arranged around a large summary hexagon. */
const SUMMARY_THRESHOLD = 256;

/** Placing thousands of groups takes longer than a frame. */
const cachedGrid = createMemo<HexGrid>();

/** Returns the hex grid that fits the fleet into the picture, before the camera transform. */
export const fleetHexGrid = (groupCount: number, { widthPx, heightPx }: PictureSize): HexGrid =>
  cachedGrid([groupCount, widthPx, heightPx], () => {
    const [w, h] = [widthPx - 2 * MARGIN_PX, heightPx - PAGE_KEY_HEIGHT_PX - MARGIN_PX / 2];
    const bounds = rect(MARGIN_PX, MARGIN_PX / 2, Math.max(MARGIN_PX, w), Math.max(MARGIN_PX, h));
    return groupCount > SUMMARY_THRESHOLD
      ? fitHexGridAroundHole(groupCount, bounds)
      : fitHexGrid(groupCount, bounds, MAX_CELL_RADIUS);
  });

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
  readonly isTexture: boolean;
}

export function layoutFleet(
  fleet: StorageFleet,
  options: FleetDisplayOptions,
  size: PictureSize,
): FleetLayout {
  const colors = sceneColors(options.theme);
  const grid = applyCamera(fleetHexGrid(fleet.groupCount, size), options.camera);
  return { fleet, options, size, colors, grid, isTexture: grid.r < MIN_SECTORS_RADIUS };
}

/** The index of `complete` in `HEALTH_LEVELS`. */
const FULL_HEALTH = 4;

/** True if the group lacks a segment. */
export const isDegraded = ({ health }: StorageFleet, group: number): boolean =>
  health[group] !== FULL_HEALTH;

/**
 * The fleet view, which shows how the whole volume is spread over the storage nodes (SIGMOD'17
 * §2.2). It draws a `StorageFleet`, which `use-fleet.ts` either reads from the run or extrapolates
 * to a larger volume. A `LossTarget` (`loss-targets.ts`) is a set of nodes, such as an AZ, whose
 * hypothetical failure the view evaluates without changing the run. `fleet-panel.tsx` holds the
 * statistics and controls, and `fleet-table.tsx` is the table version.
 */
import { type KeyboardEvent, type RefObject, useRef, useState } from 'react';
import { extrapolationProblem } from '../../../../analysis/fleet/extrapolate-fleet.ts';
import type { StorageFleet } from '../../../../analysis/fleet/fleet.ts';
import type { EntityRef, FleetScale } from '../../../../app/store/app-store.ts';
import type { Camera } from '../../../../graphics/render/camera.ts';
import {
  buildFleetPicture,
  entityAtCursor,
  type FleetPicture,
  parseFleetCursor,
} from '../../../../graphics/scene/fleet/fleet-picture.ts';
import { describeCursor } from '../../../../graphics/scene/fleet/fleet-text.ts';
import { cellOfGroup } from '../../../../graphics/scene/fleet/hex-grid.ts';
import {
  type FleetCursor,
  type FleetLayout,
  fleetHexGrid,
  maxFleetZoom,
} from '../../../../graphics/scene/fleet/layout.ts';
import { formatPageCounts } from '../../../../graphics/scene/fleet/page-owner-text.ts';
import { parseSegmentId, type SegmentId } from '../../../../sim/aurora/volume/topology.ts';
import { useAppState, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { useRegisterZoomTarget } from '../../hooks/use-zoom-target.ts';
import { LessonFigures } from '../frame/lesson-figures.tsx';
import { ViewCanvas } from '../frame/view-canvas.tsx';
import { FleetPanel } from './fleet-panel.tsx';
import { FleetTable } from './fleet-table.tsx';
import { moveFleetCursor } from './keyboard-navigation.ts';
import { describeLossTarget, hostLossTarget, searchFleet } from './loss-targets.ts';
import { useFleet } from './use-fleet.ts';
import { useLossSelection } from './use-loss-selection.ts';

const KEYBOARD_HINT = 'Arrow keys move between protection groups, or between copies with Shift';

/** Draws the volume as a hex grid of protection groups, and previews the effect of losing nodes. */
function FleetView() {
  const { store } = usePage();
  const chosenScale = useAppState((state) => state.fleetScale);
  const isLiveOnly = useRunSummary(
    ({ view }) => view !== null && extrapolationProblem(view) !== null,
  );
  const scale = isLiveOnly ? 'live' : chosenScale;
  const liveSize = useRunSummary(({ view }) => view?.groups.length ?? 0);
  const size = scale === 'live' ? liveSize : scale;
  const [cursor, setCursor] = useState<FleetCursor | null>(null);
  const [hovered, setHovered] = useState<FleetCursor | null>(null);
  const camera = useRef<Camera | null>(null);
  const lastPicture = useRef<FleetPicture | null>(null);
  const getFleet = useFleet(scale);
  const lossSelection = useLossSelection();
  const selected = useAppState((state) => state.selection);
  const { active } = lossSelection;
  const activeCursor = cursor ?? (scale === 'live' ? cursorForSelection(selected, size) : null);
  // Recompute the readout whenever the run summary changes. The picture has its own subscription.
  const readout = useRunSummary(() =>
    active
      ? describeLossTarget(getFleet(), active)
      : activeCursor && describeCursor(getFleet(), activeCursor),
  );

  const onScaleChange = (next: FleetScale): void => {
    store.getState().setFleetScale(next);
    setCursor(null);
    lossSelection.select(null);
  };
  const onSearch = (text: string): boolean => {
    const found = searchFleet(getFleet(), text);
    if (found === null) return false;
    const { group } = found;
    lossSelection.select(group === null ? hostLossTarget(found.host) : null);
    if (group === null) return true;
    setCursor({ group, slotIndex: null });
    if (lastPicture.current)
      camera.current?.zoomTo(groupZoomBounds(lastPicture.current.layout, group));
    return true;
  };
  useFleetZoom(camera, lastPicture);
  const onKey = (event: KeyboardEvent, { layout }: FleetPicture): boolean => {
    const moved = moveFleetCursor(event, layout, cursor);
    if (moved || event.key === 'Escape') {
      setCursor(moved);
      lossSelection.select(null);
    }
    const isEnter = event.key === 'Enter' && cursor !== null;
    const entity = isEnter ? entityAtCursor(layout.fleet, cursor) : null;
    if (entity) store.getState().select(entity);
    return moved !== null || isEnter;
  };
  return (
    <ViewCanvas<FleetPicture>
      label="Fleet: one hexagon per protection group"
      {...{
        hint: scale === 'live' ? `${KEYBOARD_HINT}. Enter selects one.` : `${KEYBOARD_HINT}.`,
        readout,
        onKey,
        camera,
      }}
      revision={getFleet}
      onHover={(hitTarget) => setHovered(hitTarget ? parseFleetCursor(hitTarget.id) : null)}
      maxZoom={(viewport) => maxFleetZoom(size, viewport)}
      draw={(viewport, transform) => {
        const hosts = active?.hosts ?? hostsAtCursor(getFleet(), hovered ?? cursor);
        const display = { theme: viewport.theme, camera: transform, cursor, hosts, selected };
        lastPicture.current = buildFleetPicture(getFleet(), display, viewport, viewport.measure);
        return lastPicture.current;
      }}
    >
      {(picture) => <FleetPanel {...{ picture, scale, lossSelection, onScaleChange, onSearch }} />}
    </ViewCanvas>
  );
}

/** Lists each protection group's pages by owner, if the volume has several databases. */
function PageOwners() {
  const getFleet = useFleet('live');
  // The pages change owners as the run advances.
  useRunSummary(({ count }) => count);
  const fleet = getFleet();
  const groups = Array.from({ length: fleet.groupCount }, (_, id) => fleet.pages(id));
  const isShared = groups.some((pages) => pages?.databases.some(({ index }) => index > 0));
  const rows = groups.flatMap((pages, id) =>
    pages && isShared ? [[`Pages in group ${id}`, formatPageCounts(pages)] as const] : [],
  );
  return <LessonFigures rows={rows} />;
}

function FleetPictureView() {
  const isInChapter = useAppState((state) => state.screen.kind === 'chapter');
  return (
    <>
      <FleetView />
      {isInChapter ? <PageOwners /> : null}
    </>
  );
}

export const components = { Picture: FleetPictureView, Table: FleetTable };

const NO_HOSTS: ReadonlySet<string> = new Set();

/**
 * Returns the storage node that hosts the segment under the cursor, or an empty set if the cursor
 * is not on a segment.
 */
function hostsAtCursor(fleet: StorageFleet, cursor: FleetCursor | null): ReadonlySet<string> {
  const segment =
    cursor === null || cursor.slotIndex === null
      ? null
      : fleet.segmentAt(cursor.group, cursor.slotIndex);
  return segment ? new Set([segment.host.id]) : NO_HOSTS;
}

/** Connects the zoom commands to the camera. */
function useFleetZoom(
  camera: RefObject<Camera | null>,
  lastPicture: RefObject<FleetPicture | null>,
): void {
  useRegisterZoomTarget({
    zoomIn: () => camera.current?.zoomIn(),
    zoomOut: () => camera.current?.zoomOut(),
    fit: () => camera.current?.fit(),
    zoomTo: ({ kind, id }) => {
      const group = groupOfEntity(kind, id);
      if (group === null || !lastPicture.current) return false;
      if (isZoomedIn(camera.current)) camera.current?.fit();
      else camera.current?.zoomTo(groupZoomBounds(lastPicture.current.layout, group));
      return true;
    },
  });
}

/** Returns the protection group of a group or segment entity, or null for other kinds. */
function groupOfEntity(kind: EntityRef['kind'], id: string): number | null {
  if (kind === 'group') return Number(id);
  return kind === 'segment' ? parseSegmentId(id as SegmentId).group : null;
}

/**
 * Returns a cursor on the selected group, or on the selected segment's group. Returns null if there
 * is none or it is out of range.
 */
function cursorForSelection(selected: EntityRef | null, groupCount: number): FleetCursor | null {
  const group = selected && groupOfEntity(selected.kind, selected.id);
  return group === null || group >= groupCount ? null : { group, slotIndex: null };
}

const isZoomedIn = (camera: Camera | null): boolean => (camera?.transform.k ?? 1) > 1;

/** Returns the bounds of a group and its immediate surroundings, in unzoomed coordinates. */
function groupZoomBounds({ fleet, size }: FleetLayout, group: number) {
  const grid = fleetHexGrid(fleet.groupCount, size);
  const { x, y } = cellOfGroup(grid, group);
  const r = grid.r * 1.7;
  return { x: x - r, y: y - r, w: 2 * r, h: 2 * r };
}

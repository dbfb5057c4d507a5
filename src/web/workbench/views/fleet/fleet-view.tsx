import { type KeyboardEvent, type RefObject, useRef, useState } from 'react';
import type { StorageFleet } from '../../../../analysis/history/fleet/fleet.ts';
import { extrapolationProblem } from '../../../../analysis/history/fleet/fleet-at-scale.ts';
import type { EntityRef, FleetLayoutMode, FleetScale } from '../../../../app/store/app-store.ts';
import type { Camera } from '../../../../graphics/render/camera.ts';
import { cellOfGroup } from '../../../../graphics/scene/fleet/comb.ts';
import {
  buildFleetPicture,
  entityAtCursor,
  type FleetPicture,
  parseFleetCursor,
} from '../../../../graphics/scene/fleet/fleet-sketch.ts';
import { describeGroup, describeSegment } from '../../../../graphics/scene/fleet/fleet-words.ts';
import { MAX_MATRIX_GROUPS } from '../../../../graphics/scene/fleet/matrix.ts';
import {
  type FleetCursor,
  type FleetLayout,
  fleetHexGrid,
  maxFleetZoom,
} from '../../../../graphics/scene/fleet/plan.ts';
import { parseSegmentId, type SegmentId } from '../../../../sim/aurora/volume/topology.ts';
import { useApp, usePage, useSummary } from '../../hooks/page.ts';
import { useZoomable } from '../../hooks/use-zoomable.ts';
import { ViewPicture } from '../frame/view-picture.tsx';
import { FleetPanel } from './fleet-telling.tsx';
import { movedCursor } from './moves.ts';
import { describeLossTarget, hostTarget, soughtIn } from './targets.ts';
import { useFleet } from './use-fleet.ts';
import { useTarget } from './use-target.ts';

const HINT = 'Arrow keys move between protection groups, or between segments with Shift';

const describeCursor = (fleet: StorageFleet, { group, slotIndex }: FleetCursor): string => {
  const segment = slotIndex === null ? null : fleet.segmentAt(group, slotIndex);
  return segment ? describeSegment(fleet, group, segment) : describeGroup(fleet, group);
};

/** The whole volume: a honeycomb of groups, or nodes against groups, with what losses would leave of it. */
export function FleetView() {
  const { store } = usePage();
  const options = useApp((state) => state.fleet);
  const isFixed = useSummary(({ view }) => view !== null && extrapolationProblem(view) !== null);
  const scale = isFixed ? 'live' : options.scale;
  const liveSize = useSummary(({ view }) => view?.groups.length ?? 0);
  const size = scale === 'live' ? liveSize : scale;
  const form = size > MAX_MATRIX_GROUPS ? 'comb' : options.form;
  const [cursor, setCursor] = useState<FleetCursor | null>(null);
  const [under, setUnder] = useState<FleetCursor | null>(null);
  const camera = useRef<Camera | null>(null);
  const drawn = useRef<FleetPicture | null>(null);
  const fleetNow = useFleet(scale);
  const target = useTarget();
  const selected = useApp((state) => state.selection);
  const { shown } = target;
  const activeCursor = cursor ?? (scale === 'live' ? cursorAt(selected, size) : null);
  // What is read follows the run; the picture does by itself.
  const reading = useSummary(() =>
    shown
      ? describeLossTarget(fleetNow(), shown)
      : activeCursor && describeCursor(fleetNow(), activeCursor),
  );

  const onScale = (next: FleetScale): void => {
    store.getState().setFleet({ scale: next });
    setCursor(null);
    target.choose(null);
  };
  const onSeek = (text: string): boolean => {
    const found = soughtIn(fleetNow(), text);
    if (found === null) return false;
    const { group } = found;
    target.choose(group === null ? hostTarget(found.host) : null);
    if (group === null) return true;
    setCursor({ group, slotIndex: null });
    if (drawn.current && form === 'comb')
      camera.current?.zoomTo(areaOf(drawn.current.layout, group));
    return true;
  };
  useCloser(camera, drawn, form);
  const onKey = (event: KeyboardEvent, { layout }: FleetPicture): boolean => {
    const moved = movedCursor(event, layout, cursor);
    if (moved || event.key === 'Escape') {
      setCursor(moved);
      target.choose(null);
    }
    const enters = event.key === 'Enter' && cursor !== null;
    const entity = enters ? entityAtCursor(layout.fleet, cursor) : null;
    if (entity) store.getState().select(entity);
    return moved !== null || enters;
  };
  return (
    <ViewPicture<FleetPicture>
      label={
        form === 'comb'
          ? 'Fleet: one hexagon per protection group'
          : 'Fleet: placement of segments on storage nodes'
      }
      {...{
        hint: scale === 'live' ? `${HINT}. Enter selects one.` : `${HINT}.`,
        reading,
        onKey,
        camera,
      }}
      stamp={fleetNow}
      onPoint={(hitTarget) => setUnder(hitTarget ? parseFleetCursor(hitTarget.id) : null)}
      maxZoom={(viewport) => (form === 'matrix' ? 1 : maxFleetZoom(size, viewport))}
      draw={(viewport, transform) => {
        const hosts = shown?.hosts ?? hostsAt(fleetNow(), under ?? cursor);
        const display = { theme: viewport.theme, form, camera: transform, cursor, hosts, selected };
        drawn.current = buildFleetPicture(fleetNow(), display, viewport, viewport.measure);
        return drawn.current;
      }}
    >
      {(sketch) => <FleetPanel {...{ sketch, scale, target, onScale, onSeek }} />}
    </ViewPicture>
  );
}

const NONE: ReadonlySet<string> = new Set();

/** The node that carries a sector, if it is one that is meant. */
function hostsAt(fleet: StorageFleet, at: FleetCursor | null): ReadonlySet<string> {
  const segment =
    at === null || at.slotIndex === null ? null : fleet.segmentAt(at.group, at.slotIndex);
  return segment ? new Set([segment.host.id]) : NONE;
}

/** Looks closer through the camera, which the honeycomb has. */
function useCloser(
  camera: RefObject<Camera | null>,
  drawn: RefObject<FleetPicture | null>,
  form: FleetLayoutMode,
): void {
  useZoomable({
    zoomIn: () => camera.current?.zoomIn(),
    zoomOut: () => camera.current?.zoomOut(),
    fit: () => camera.current?.fit(),
    zoomTo: ({ kind, id }) => {
      const group = groupOf(kind, id);
      if (group === null || !drawn.current || form !== 'comb') return false;
      if (isZoomedIn(camera.current)) camera.current?.fit();
      else camera.current?.zoomTo(areaOf(drawn.current.layout, group));
      return true;
    },
  });
}

/** The group that a selection is or belongs to. */
function groupOf(kind: EntityRef['kind'], id: string): number | null {
  if (kind === 'group') return Number(id);
  return kind === 'segment' ? parseSegmentId(id as SegmentId).group : null;
}

/** The group that is selected, or a copy of which is, if it is among so many. */
function cursorAt(selected: EntityRef | null, groups: number): FleetCursor | null {
  const group = selected && groupOf(selected.kind, selected.id);
  return group === null || group >= groups ? null : { group, slotIndex: null };
}

const isZoomedIn = (camera: Camera | null): boolean => (camera?.transform.k ?? 1) > 1;

/** A group and those around it, before any camera. */
function areaOf({ fleet, size }: FleetLayout, group: number) {
  const grid = fleetHexGrid(fleet.groupCount, size);
  const { x, y } = cellOfGroup(grid, group);
  const r = grid.r * 1.7;
  return { x: x - r, y: y - r, w: 2 * r, h: 2 * r };
}

/**
 * Draws a protection group with its writer, replicas and clients.
 *
 * This folder holds the parts from which the lesson questions compose their pictures: a group's
 * hexagon (`segments.ts`), the inside of a storage node (`storage-node-layout.ts`, `log-ruler.ts`,
 * `page-rows.ts`) and a whole volume (`volume.ts`). Positions are given in fixed design
 * coordinates, which a `QuestionViewport` scales to the screen. `transition.ts` animates from one
 * diagram to the next.
 */
import type {
  ClusterView,
  FlightView,
  GroupView,
  InstanceView,
} from '../../../sim/aurora/view/view.ts';
import { isDownOrDestroyed, isNodeReachable } from '../../../status/components/nodes.ts';
import type { DisplayItem, Rect } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Route } from '../drawing/route.ts';
import { type DirectedRoute, drawFlight } from '../landing/flights.ts';
import { volumeOwner } from '../landing/instances.ts';
import type { LandingDisplayOptions } from '../landing/landing-moment.ts';
import { drawInstance } from './instance.ts';
import { centeredRect, type QuestionViewport } from './question-viewport.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  type HexagonCenterLabel,
  hexagonRect,
  type SegmentSector,
  segmentSectorRect,
} from './segments.ts';
import { writerWireRoutes } from './writer-wires.ts';

/**
 * The layout of a diagram that shows a protection group below the writer, with the other instances
 * beside the writer and the clients above it.
 */
export interface GroupDiagramLayout {
  readonly hexagon: Hexagon;
  /** The instances and their bounds, starting with the writer. */
  readonly instances: readonly { readonly instance: InstanceView; readonly box: Rect }[];
  /** The routes from the writer to the segments, in slot order. */
  readonly wires: readonly Route[];
  readonly clientsY: number;
}

export function layoutGroupDiagram(
  view: ClusterView,
  viewport: QuestionViewport,
): GroupDiagramLayout {
  const { narrow, scale, toScreen } = viewport;
  const [cy, r] = narrow ? [352, 92] : [434, 152];
  const size = (px: number): number => px * scale;
  const [cx, ownerY] = narrow ? [195, 162] : [720, 186];
  const hexagon = { ...toScreen(cx, cy), r: size(r) };
  const owner = volumeOwner(view);
  const others = view.instances.filter((each) => each !== owner);
  const positions = narrow
    ? [[cx + 130, 124] as const, [cx - 130, 124] as const]
    : [[cx + 300, 150] as const, [cx - 300, 150] as const];
  const box = (x: number, y: number, isLong: boolean): Rect => {
    const [w, h] = narrow ? [isLong ? 104 : 76, 36] : [isLong ? 148 : 112, 52];
    return centeredRect(toScreen(x, y), Math.max(isLong ? 96 : 60, size(w)), Math.max(28, size(h)));
  };
  const instances = [
    ...(owner ? [{ instance: owner, box: box(cx, ownerY, true) }] : []),
    ...others.flatMap((instance, i) => {
      const position = positions[i];
      return position
        ? [{ instance, box: box(position[0], position[1], instance.id === 'W') }]
        : [];
    }),
  ];
  const from = toScreen(cx, ownerY + (narrow ? 18 : 26));
  const wires = writerWireRoutes(hexagon, from, narrow ? scale * 0.56 : scale);
  return { hexagon, instances, wires, clientsY: toScreen(0, narrow ? 88 : 102).y };
}

/**
 * Returns the bounds of the group, its segments and the instances, for animating transitions
 * between diagrams.
 */
export const groupDiagramBoxes = (
  { hexagon, instances }: GroupDiagramLayout,
  sectors: readonly SegmentSector[],
): Readonly<Record<string, Rect>> => ({
  group: hexagonRect(hexagon),
  ...Object.fromEntries(sectors.map(({ host, slot }) => [host, segmentSectorRect(hexagon, slot)])),
  ...Object.fromEntries(instances.map(({ instance, box }) => [instance.id, box])),
});

function drawClient(
  pen: Pen,
  { instances, clientsY: y }: GroupDiagramLayout,
  viewport: QuestionViewport,
): void {
  const { colors } = pen;
  const [owner] = instances;
  if (!owner) return;
  const { instance, box } = owner;
  const x = box.x + box.w / 2;
  const isServed = isNodeReachable(instance);
  const r = viewport.narrow ? 6 : 8;
  if (isServed)
    pen.lines('client-0.way', 'edge', [x, y + r, x, box.y], { stroke: colors.wire, width: 1.25 });
  const dotStyle = isServed
    ? { fill: colors.lineStrong }
    : { fill: colors.stage, stroke: colors.redoStroke, width: 2.5 };
  pen.withOwner('client-0', 1, () => pen.circle('dot', 'port', x, y, r, dotStyle));
}

/**
 * Returns an instance's label. The original writer is named by its role, so its label changes after
 * a failover.
 */
export function instanceLabel({ id }: Pick<InstanceView, 'id'>, isWriter: boolean): string {
  if (id !== 'W') return id;
  return isWriter ? 'Writer' : 'Old writer';
}

interface GroupDiagramContent {
  readonly sectors: readonly SegmentSector[];
  readonly centerLabel: HexagonCenterLabel;
}

/** Draws the instances, clients, wires and segments, and returns the pen's items. */
export function drawGroupDiagram(
  pen: Pen,
  group: GroupDiagramLayout,
  viewport: QuestionViewport,
  { sectors, centerLabel }: GroupDiagramContent,
): readonly DisplayItem[] {
  const { colors } = pen;
  const { instances, wires, hexagon } = group;
  const [owner] = instances;
  if (owner && !isDownOrDestroyed(owner.instance)) {
    sectors.forEach(({ appearance, host }, i) => {
      const samples = wires[i]?.samples ?? [];
      const stroke =
        appearance === 'acked'
          ? { stroke: colors.ackStroke, width: 2 }
          : appearance === 'dead'
            ? { stroke: colors.ghost, width: 1.25, dash: [2, 5] }
            : { stroke: colors.lineStrong, width: 1.25 };
      pen.withOwner(host, 1, () => pen.poly('string', 'edge', samples, stroke));
    });
  }
  drawClient(pen, group, viewport);
  instances.forEach(({ instance, box }, i) => {
    const appearance = {
      name: instanceLabel(instance, i === 0),
      isWriter: i === 0,
      dead: isDownOrDestroyed(instance),
      isRecovering: instance.state === 'recovering',
    };
    pen.withOwner(instance.id, 1, () => drawInstance(pen, box, appearance));
  });
  drawGroupHexagon(pen, hexagon, sectors, centerLabel);
  return pen.items;
}

const TO_STORAGE_KINDS: readonly FlightView['kind'][] = ['redo', 'page-request', 'recovery'];
const FROM_STORAGE_KINDS: readonly FlightView['kind'][] = [
  'ack',
  'page',
  'refusal',
  'recovery-answer',
];

/**
 * Returns the wire that a message travels along, or null if the diagram does not show the message.
 */
function flightRouteOf(
  { kind, fromHost, toHost, from, to }: FlightView,
  { wires, instances: [owner] }: GroupDiagramLayout,
  hosts: readonly string[],
): DirectedRoute | null {
  const isToStorage = TO_STORAGE_KINDS.includes(kind) && from === owner?.instance.id;
  const isFromStorage = FROM_STORAGE_KINDS.includes(kind) && to === owner?.instance.id;
  const route = wires[hosts.indexOf(isToStorage ? toHost : fromHost)];
  return route && (isToStorage || isFromStorage) ? { route, isReversed: isFromStorage } : null;
}

/** Draws the messages in flight between the writer and the segments. */
export function drawGroupFlights(
  pen: Pen,
  view: ClusterView,
  group: GroupDiagramLayout,
  hosts: readonly string[],
  display: LandingDisplayOptions,
  scale: number,
): void {
  for (const flight of view.flights) {
    const route = flightRouteOf(flight, group, hosts);
    if (route) drawFlight(pen, flight, route, display, scale);
  }
}

/** Returns the host IDs of the group's six segments, in slot order. */
export const groupHostIds = ({ segments }: GroupView): readonly string[] =>
  segments.slice(0, 6).map(({ host }) => host);

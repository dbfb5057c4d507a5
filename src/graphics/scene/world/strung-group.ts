import type {
  ClusterView,
  FlightView,
  GroupView,
  InstanceView,
} from '../../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findRecoveringInstance,
  isDownOrDestroyed,
  isNodeReachable,
} from '../../../status/components/machines.ts';
import type { DisplayItem, Rect } from '../drawing/display.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawThirds } from '../landing/ground.ts';
import type { LandingDisplayOptions } from '../landing/simple-moment.ts';
import { type DirectedRoute, drawFlight } from '../landing/travellers.ts';
import type { Route } from '../travel/route.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  type Middle,
  type SegmentSector,
  segmentSectorRect,
} from './copies.ts';
import { drawInstance } from './instance.ts';
import { boxAround, type QuestionViewport } from './question-room.ts';
import { stringsOf } from './strings.ts';

/** A group that hangs from whoever writes, the other instances beside it, and clients above. */
export interface StrungGroup {
  readonly hexagon: Hexagon;
  /** Whoever the group hangs from, and the others, each with its place. */
  readonly seats: readonly { readonly instance: InstanceView; readonly box: Rect }[];
  /** The ways from the first seat to the copies, in slot order. */
  readonly strings: readonly Route[];
  readonly clientsY: number;
}

/** Whoever opens the volume has it from the first step; until somebody does, it is still the old writer's. */
const leadOf = (view: ClusterView): InstanceView | undefined =>
  findRecoveringInstance(view) ?? currentWriter(view);

/** Middle and radius of the hexagon, as it was drawn. */
interface Drawn {
  readonly cy: number;
  readonly r: number;
  /** Where the other instances stand on phones. */
  readonly besideY?: number;
}

/** Gives everything its place. */
export function strungGroup(
  view: ClusterView,
  viewport: QuestionViewport,
  { cy, r, besideY = 124 }: Drawn = viewport.narrow ? { cy: 352, r: 92 } : { cy: 434, r: 152 },
): StrungGroup {
  const { narrow, k, at } = viewport;
  const size = (px: number): number => px * k;
  const [cx, leadY] = narrow ? [195, 162] : [720, 186];
  const hexagon = { ...at(cx, cy), r: size(r) };
  const lead = leadOf(view);
  const others = view.instances.filter((each) => each !== lead);
  const places = narrow
    ? [[cx + 130, besideY] as const, [cx - 130, besideY] as const]
    : [[cx + 300, 150] as const, [cx - 300, 150] as const];
  const box = (x: number, y: number, isLong: boolean): Rect => {
    const [w, h] = narrow ? [isLong ? 104 : 76, 36] : [isLong ? 148 : 112, 52];
    return boxAround(at(x, y), Math.max(isLong ? 96 : 60, size(w)), Math.max(28, size(h)));
  };
  const seats = [
    ...(lead ? [{ instance: lead, box: box(cx, leadY, true) }] : []),
    ...others.flatMap((instance, i) => {
      const place = places[i];
      return place ? [{ instance, box: box(place[0], place[1], instance.id === 'W') }] : [];
    }),
  ];
  const from = at(cx, leadY + (narrow ? 18 : 26));
  const strings = stringsOf(hexagon, from, narrow ? k * 0.56 : k);
  return { hexagon, seats, strings, clientsY: at(0, narrow ? 88 : 102).y };
}

/** Where its parts stand, for whoever moves between pictures. */
export const placesOf = (
  { hexagon, seats }: StrungGroup,
  sectors: readonly SegmentSector[],
): Readonly<Record<string, Rect>> => ({
  group: hexagonRect(hexagon),
  ...Object.fromEntries(sectors.map(({ host, slot }) => [host, segmentSectorRect(hexagon, slot)])),
  ...Object.fromEntries(seats.map(({ instance, box }) => [instance.id, box])),
});

/** Zones lie around the group. */
export function drawZoneBackground(
  pen: Pen,
  { hexagon }: StrungGroup,
  { narrow }: QuestionViewport,
): void {
  drawThirds(pen, { center: hexagon, narrow, zones: [], short: true });
}

function drawClients(
  pen: Pen,
  { seats, clientsY: y }: StrungGroup,
  viewport: QuestionViewport,
  types: boolean,
): void {
  const { colors } = pen;
  const [lead] = seats;
  if (!lead) return;
  const { instance, box } = lead;
  const x = box.x + box.w / 2;
  const isServed = isNodeReachable(instance);
  const r = viewport.narrow ? 6 : 8;
  const apart = (viewport.narrow ? 26 : 44) * viewport.k;
  for (const i of types ? [0] : [-1, 0, 1]) {
    const at = x + i * apart;
    if (isServed) {
      const wire = [at, y + r, x + i * apart * 0.3, box.y];
      pen.lines(`client-${i}.way`, 'edge', wire, { stroke: colors.wire, width: 1.25 });
    }
    const dotStyle = isServed
      ? { fill: colors.lineStrong }
      : { fill: colors.stage, stroke: colors.redoStroke, width: 2.5 };
    pen.for(`client-${i}`, 1, () => pen.circle('dot', 'port', at, y, r, dotStyle));
  }
  if (types) return;
  const label = isServed ? 'clients' : 'clients waiting';
  const how = { face: 'client', fill: colors.muted, align: 'right' } as const;
  pen.text('clients', label, x - apart - r - 10, y + 5, how);
}

/** The label of an instance. The original writer is named by its role, so its label changes after a failover. */
export function instanceName({ id }: Pick<InstanceView, 'id'>, writes: boolean): string {
  if (id !== 'W') return id;
  return writes ? 'Writer' : 'Old writer';
}

/** What is to be seen of a group and its instances. */
interface Strung {
  readonly sectors: readonly SegmentSector[];
  readonly middle: Middle;
  /** All that can be switched off has the sign of it. */
  readonly power?: boolean;
  /** The only client is the reader. */
  readonly types?: boolean;
}

/** Instances, clients, strings and copies as they are at one moment. */
export function actorsOf(
  pen: Pen,
  group: StrungGroup,
  viewport: QuestionViewport,
  { sectors, middle, power = false, types = false }: Strung,
): readonly DisplayItem[] {
  const { colors } = pen;
  const { seats, strings, hexagon } = group;
  const [lead] = seats;
  if (lead && !isDownOrDestroyed(lead.instance)) {
    sectors.forEach(({ appearance, host }, i) => {
      const samples = strings[i]?.samples ?? [];
      const stroke =
        appearance === 'safe'
          ? { stroke: colors.ackStroke, width: 2 }
          : appearance === 'dead'
            ? { stroke: colors.ghost, width: 1.25, dash: [2, 5] }
            : { stroke: colors.lineStrong, width: 1.25 };
      pen.for(host, 1, () => pen.poly('string', 'edge', samples, stroke));
    });
  }
  drawClients(pen, group, viewport, types);
  seats.forEach(({ instance, box }, i) => {
    const appearance = {
      name: instanceName(instance, i === 0),
      writes: i === 0,
      dead: isDownOrDestroyed(instance),
      opens: instance.state === 'recovering',
      power,
    };
    pen.for(instance.id, 1, () => drawInstance(pen, box, appearance));
  });
  drawGroupHexagon(pen, hexagon, sectors, { ...middle, power });
  return pen.items;
}

const DOWN: readonly FlightView['kind'][] = ['redo', 'page-request', 'recovery'];
const UP: readonly FlightView['kind'][] = ['ack', 'page', 'refusal', 'recovery-answer'];

/** By which string a message goes; null for those that are not shown. */
function flightRouteOf(
  { kind, fromHost, toHost, from, to }: FlightView,
  { strings, seats: [lead] }: StrungGroup,
  hosts: readonly string[],
): DirectedRoute | null {
  const isDown = DOWN.includes(kind) && from === lead?.instance.id;
  const isUp = UP.includes(kind) && to === lead?.instance.id;
  const route = strings[hosts.indexOf(isDown ? toHost : fromHost)];
  return route && (isDown || isUp) ? { route, back: isUp } : null;
}

/** What travels between whoever writes and the copies. */
export function drawStrung(
  pen: Pen,
  view: ClusterView,
  group: StrungGroup,
  hosts: readonly string[],
  display: LandingDisplayOptions,
  scale: number,
): void {
  for (const flight of view.flights) {
    const route = flightRouteOf(flight, group, hosts);
    if (route) drawFlight(pen, flight, route, display, scale);
  }
}

/** Who has each of the six places, in slot order. */
export const hostsOf = ({ segments }: GroupView): readonly string[] =>
  segments.slice(0, 6).map(({ host }) => host);

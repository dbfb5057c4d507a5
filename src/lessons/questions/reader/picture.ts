import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { right } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { Route } from '../../../graphics/scene/drawing/route.ts';
import { type DirectedRoute, drawFlight } from '../../../graphics/scene/landing/flights.ts';
import type { LandingDisplayOptions } from '../../../graphics/scene/landing/landing-moment.ts';
import { instanceLabel } from '../../../graphics/scene/lesson-diagrams/group-diagram.ts';
import { drawInstance } from '../../../graphics/scene/lesson-diagrams/instance.ts';
import type { QuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  drawGroupHexagon,
  hexagonRect,
  segmentSectorRect,
  segmentSectorsOf,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import type { EntityBox } from '../../../graphics/scene/lesson-diagrams/transition.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import type { FlightView, InstanceView } from '../../../sim/aurora/view/view.ts';
import { currentWriter, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { plural } from '../../../text/format.ts';
import { describeNodeStatuses } from '../describe-nodes.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { clusterStatusInputs } from '../status-inputs.ts';
import {
  animatedReplicaLagUs,
  formatUsAsMs,
  type ReplicaLagHistory,
  replicaLagHistory,
  replicaLagUs,
} from './lag-history.ts';
import {
  instanceBoxAt,
  layoutReplicaLag,
  logAgeScale,
  type ReplicaLagLayout,
  type ReplicaRoutes,
  replicaRoutes,
} from './layout.ts';

/** Caps the playback rate used to size message trails. */
const MAX_TRAIL_RATE_US = 500;

interface ReplicaLagScene {
  readonly layout: ReplicaLagLayout;
  readonly history: ReplicaLagHistory | null;
  readonly writer: InstanceView | undefined;
  readonly widthPx: number;
}

/**
 * The log's scale and the replica's position at one instant. The log scrolls left beneath the
 * instances.
 */
interface LogScrollState {
  readonly nowUs: number;
  readonly replicaX: number;
  xAtAge(ageUs: number): number;
}

function logScrollAt({ layout, history }: ReplicaLagScene, nowUs: number): LogScrollState {
  const lagUs = history ? animatedReplicaLagUs(history, nowUs) : 0;
  const xAtAge = logAgeScale(layout, lagUs);
  return { nowUs, xAtAge, replicaX: Math.min(layout.endX - layout.minGapPx, xAtAge(lagUs)) };
}

const instanceAppearance = (instance: InstanceView, isWriter: boolean) => ({
  name: instanceLabel(instance, isWriter),
  isWriter,
  dead: isDownOrDestroyed(instance),
  isRecovering: instance.state === 'recovering',
});

function storageBoxes(
  { layout }: ReplicaLagScene,
  moment: QuestionMoment,
): Readonly<Record<string, Rect>> {
  return {
    group: hexagonRect(layout.hexagon),
    ...Object.fromEntries(
      segmentSectorsOf(moment).map(({ host, slot }) => [
        host,
        segmentSectorRect(layout.hexagon, slot),
      ]),
    ),
  };
}

function instanceEntities(scene: ReplicaLagScene, { view }: QuestionMoment) {
  const { layout, history, writer } = scene;
  const { replicaX } = logScrollAt(scene, view.timeUs);
  const boxes: Record<string, EntityBox> = {};
  if (history)
    boxes[history.replica.id] = { ...instanceBoxAt(layout, replicaX, 'reads'), isAnimated: true };
  if (writer) boxes[writer.id] = instanceBoxAt(layout, layout.endX, 'writes');
  return { boxes, hitTargets: powerHitTargets(view, boxes) };
}

/** Draws the line from an instance to storage, labeled "writes" or "reads". */
function drawStorageLink(
  pen: Pen,
  layout: ReplicaLagLayout,
  { samples }: Route,
  role: 'writes' | 'reads',
): void {
  const x = samples[0] ?? 0;
  const { colors } = pen;
  const { instanceY, rulerY, labelFontPx } = layout;
  const isWriter = role === 'writes';
  const stroke = isWriter
    ? { stroke: colors.text, width: 2 }
    : { stroke: colors.lineStrong, width: 1.5 };
  pen.poly(role, 'edge', samples, stroke);
  const labelDx = labelFontPx * (isWriter ? 0.7 : -0.7);
  pen.text(`${role}.word`, role, x + labelDx, (instanceY + rulerY) / 2 + labelFontPx * 0.35, {
    face: createCanvasFont('ui', labelFontPx, 600),
    fill: colors.muted,
    align: isWriter ? 'left' : 'right',
  });
}

/** Draws the parts that never move: the writer and the shared storage. */
function drawActors(pen: Pen, { layout, writer }: ReplicaLagScene, moment: QuestionMoment): void {
  if (writer) {
    if (!isDownOrDestroyed(writer)) drawStorageLink(pen, layout, layout.writerRoute, 'writes');
    const box = instanceBoxAt(layout, layout.endX, 'writes');
    pen.withOwner(writer.id, 1, () => drawInstance(pen, box, instanceAppearance(writer, true)));
  }
  const { healthy } = moment.group;
  const centerLabel = { value: String(healthy), caption: plural(healthy, 'copy', 'copies') };
  drawGroupHexagon(pen, layout.hexagon, segmentSectorsOf(moment), centerLabel);
  const { x, y, r } = layout.hexagon;
  const textStyle = { face: createCanvasFont('ui', 13, 600), fill: pen.colors.muted };
  pen.text('storage', 'shared storage', x + r * 0.87 + 10, y + 5, textStyle);
  pen.text('log', 'redo log', layout.endX + 14, layout.rulerY + 20, textStyle);
}

/**
 * Draws the log with a tick for each commit. Commits above the replica's read point are highlighted
 * as bars.
 */
function drawLog(pen: Pen, scene: ReplicaLagScene, { nowUs, xAtAge }: LogScrollState): void {
  const { colors } = pen;
  const { layout, history, widthPx } = scene;
  const { endX, rulerY: y, commitBar } = layout;
  pen.lines('log', 'ruler', [0, y, endX, y], { stroke: colors.text, width: 2 });
  pen.lines('ahead', 'ruler', [endX, y, widthPx, y], { stroke: colors.lineStrong, width: 1 }, 0.6);
  const appliedTicks: number[] = [];
  const { w, h } = commitBar;
  for (const { lsn, atUs } of history?.commits ?? []) {
    const x = xAtAge(nowUs - atUs);
    if (x < -w) break;
    if (lsn > (history?.replica.readPoint ?? 0)) {
      const box = { x: x - w / 2, y: y - h, w, h };
      pen.rect(`change-${lsn}`, 'pip', box, 2.5, {
        fill: colors.redo,
        stroke: colors.redoStroke,
        width: 1.5,
      });
    } else appliedTicks.push(x, y, x, y - h * 0.45);
  }
  pen.lines('known', 'ruler', appliedTicks, { stroke: colors.muted, width: 1.5 });
}

/** Draws a double-headed arrow between the replica and the writer, labeled with the replica lag. */
function drawLagArrow(
  pen: Pen,
  layout: ReplicaLagLayout,
  history: ReplicaLagHistory,
  scroll: LogScrollState,
): void {
  const { colors } = pen;
  const { endX, instanceY, rulerY, lagFontPx: size } = layout;
  const { nowUs, replicaX } = scroll;
  const y = (instanceY + rulerY) / 2;
  const middle = (replicaX + endX) / 2;
  const textWidth = pen.text(
    'behind',
    formatUsAsMs(replicaLagUs(history, nowUs)),
    middle,
    y + size * 0.35,
    {
      face: createCanvasFont('ui', size, 700),
      fill: colors.redoText,
      align: 'center',
    },
  );
  pen.text('behind.name', 'replica lag', middle, y - size * 0.6, {
    face: createCanvasFont('ui', 13, 600),
    fill: colors.redoText,
    align: 'center',
  });
  const gap = size * 0.28;
  const stroke = { stroke: colors.redoStroke, width: 1.75 };
  for (const side of [-1, 1]) {
    const from = middle + side * (textWidth / 2 + gap);
    const to = (side < 0 ? replicaX : endX) - side * gap;
    if ((to - from) * side < 12) continue;
    const headBaseX = to - side * 8;
    pen.lines(
      `arrow-${side}`,
      'edge',
      [from, y, to, y, headBaseX, y - 6, to, y, headBaseX, y + 6, to, y],
      stroke,
    );
  }
}

const TO_STORAGE_KINDS: readonly FlightView['kind'][] = ['redo', 'page-request'];
const FROM_STORAGE_KINDS: readonly FlightView['kind'][] = ['ack', 'page'];

/**
 * Returns the route along which a message is drawn, or null if the picture does not show that
 * message.
 */
function flightRouteOf(
  { kind, from, to }: FlightView,
  scene: ReplicaLagScene,
  routes: ReplicaRoutes,
): DirectedRoute | null {
  const { layout, writer, history } = scene;
  if (kind === 'stream') return { route: routes.stream, isReversed: false };
  const instanceId = TO_STORAGE_KINDS.includes(kind)
    ? from
    : FROM_STORAGE_KINDS.includes(kind)
      ? to
      : null;
  const route =
    instanceId === writer?.id
      ? layout.writerRoute
      : instanceId === history?.replica.id
        ? routes.storage
        : null;
  return route && { route, isReversed: FROM_STORAGE_KINDS.includes(kind) };
}

/** Draws the replica at its current position, with its links to storage and to the writer. */
function drawReplica(
  pen: Pen,
  scene: ReplicaLagScene,
  scroll: LogScrollState,
  history: ReplicaLagHistory,
  routes: ReplicaRoutes,
): void {
  const { replica } = history;
  const { layout, writer } = scene;
  const box = instanceBoxAt(layout, scroll.replicaX, 'reads');
  if (!isDownOrDestroyed(replica)) {
    drawStorageLink(pen, layout, routes.storage, 'reads');
    if (writer && !isDownOrDestroyed(writer)) {
      const { x } = instanceBoxAt(layout, layout.endX, 'writes');
      const wire = [right(box), layout.instanceY, x, layout.instanceY];
      pen.lines('tells', 'edge', wire, { stroke: pen.colors.lineStrong, width: 1.25 });
      drawLagArrow(pen, layout, history, scroll);
    }
  }
  pen.withOwner(replica.id, 1, () => drawInstance(pen, box, instanceAppearance(replica, false)));
}

function drawFront(
  pen: Pen,
  scene: ReplicaLagScene,
  { view }: QuestionMoment,
  display: LandingDisplayOptions,
): void {
  const scroll = logScrollAt(scene, display.shownUs);
  const routes = replicaRoutes(scene.layout, scroll.replicaX);
  drawLog(pen, scene, scroll);
  if (scene.history) drawReplica(pen, scene, scroll, scene.history, routes);
  // Cap the rate, because at high playback speeds a message's trail would cover its whole route.
  const cappedDisplay = { ...display, rateUs: Math.min(display.rateUs, MAX_TRAIL_RATE_US) };
  for (const flight of view.flights) {
    const route = flightRouteOf(flight, scene, routes);
    if (route) drawFlight(pen, flight, route, cappedDisplay, 1.5);
  }
}

const describePicture = ({ view }: QuestionMoment): string =>
  `The writer and a read replica share six storage nodes. The replica trails the writer on the redo log. ${describeNodeStatuses(view.instances)}`;

const drawBackground = (
  pen: Pen,
  _: ReplicaLagScene,
  { widthPx, heightPx }: QuestionViewport,
): void =>
  pen.rect('band', 'band', { x: 0, y: 0, w: widthPx, h: heightPx }, 0, { fill: pen.colors.band });

/**
 * Creates the replica lag renderer. The replica is drawn behind the writer on a scrolling redo log,
 * at a distance that shows its lag.
 */
export const createReplicaLagRenderer = (measure: MeasureText): QuestionRenderer =>
  createLayeredRenderer<ReplicaLagScene>(measure, {
    layout: (moment, viewport) => ({
      layout: layoutReplicaLag(viewport),
      history: replicaLagHistory(moment),
      writer: currentWriter(moment.view),
      widthPx: viewport.widthPx,
    }),
    drawGround: drawBackground,
    drawActors,
    drawFront,
    boxes: storageBoxes,
    hitTargets: (scene, moment) => powerHitTargets(moment.view, storageBoxes(scene, moment)),
    movingEntities: instanceEntities,
    groundInputs: () => [],
    actorInputs: (_, { view, group }) => [group.id, group.healthy, ...clusterStatusInputs(view)],
    describesOnlyActors: true,
    describe: describePicture,
  });

import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { polar } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import {
  drawGroupDiagram,
  drawGroupFlights,
  type GroupDiagramLayout,
  groupHostIds,
  instanceLabel,
  layoutGroupDiagram,
  groupDiagramBoxes as placesOfGroup,
} from '../../../graphics/scene/lesson-diagrams/group-diagram.ts';
import { drawInstance } from '../../../graphics/scene/lesson-diagrams/instance.ts';
import type { QuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  type SegmentSector,
  segmentSectorsOf,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { currentWriter, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { formatList, plural } from '../../../text/format.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { type ClientReplyKind, drawClientReply } from './client-reply.ts';
import {
  isNetworkPartitioned,
  segmentsHoldingCommit,
  segmentsReachableFrom,
  writeQuorumSizeOf,
} from './group-state.ts';
import {
  drawHalfHexagon,
  layoutPartitionHalves,
  type PartitionHalfLayout,
  partitionHalfBoxes,
} from './halves.ts';

/** Either one intact protection group, or its two halves during a partition. */
interface PartitionLayout {
  readonly intact: GroupDiagramLayout | null;
  readonly halves: readonly PartitionHalfLayout[];
}

const layoutPartition = (moment: QuestionMoment, viewport: QuestionViewport): PartitionLayout =>
  isNetworkPartitioned(moment)
    ? { intact: null, halves: layoutPartitionHalves(moment.view, viewport) }
    : { intact: layoutGroupDiagram(moment.view, viewport), halves: [] };

/** Returns the hexagon's sectors, highlighting the segments that hold the new row. */
function sectorsAt(moment: QuestionMoment): readonly SegmentSector[] {
  const holders = segmentsHoldingCommit(moment);
  return segmentSectorsOf(moment, (segment) => (holders.includes(segment) ? 'acked' : 'empty'));
}

/**
 * Returns the reply that an instance's client receives about the row, or null if the instance has
 * no client. The original writer's client waits for the commit, and a new writer's client reads the
 * row.
 */
function clientReplyAt(id: string, moment: QuestionMoment): ClientReplyKind | null {
  if (id === 'W') return moment.write?.stages.length === 5 ? 'committed' : 'waiting';
  if (currentWriter(moment.view)?.id !== id) return null;
  const reachable = segmentsReachableFrom(id, moment);
  return segmentsHoldingCommit(moment).some((segment) => reachable.includes(segment))
    ? 'found'
    : 'missing';
}

/** Draws the client of the diagram's main instance, and the reply that the client received. */
function drawClient(
  pen: Pen,
  { instances: [owner], clientsY: y }: GroupDiagramLayout,
  moment: QuestionMoment,
  { narrow, scale }: QuestionViewport,
  { side, offsetX }: { readonly side: 1 | -1; readonly offsetX: number },
): void {
  const reply = owner && clientReplyAt(owner.instance.id, moment);
  if (!reply) return;
  const { instance, box } = owner;
  const x = box.x + box.w / 2 + offsetX;
  const sizePx = narrow ? 13 : Math.max(15, Math.round(19 * scale));
  pen.withOwner('client-0', 1, () => {
    if (!isDownOrDestroyed(instance))
      pen.lines('way', 'edge', [x, y + 9, x, box.y], { stroke: pen.colors.wire, width: 1.25 });
    drawClientReply(pen, { x, y }, reply, { side, sizePx });
  });
}

/**
 * Draws one side of the partition: its instance and client, its segments, and the wires to them.
 */
function drawPartitionSide(
  pen: Pen,
  half: PartitionHalfLayout,
  moment: QuestionMoment,
  viewport: QuestionViewport,
): void {
  const { colors } = pen;
  const { instances, wires, side, slots } = half;
  const sectors = sectorsAt(moment);
  for (const { instance, box } of instances) {
    const dead = isDownOrDestroyed(instance);
    sectors.forEach(({ slot, appearance, host }, i) => {
      if (dead || !slots.includes(slot)) return;
      const stroke = appearance === 'acked' ? colors.ackStroke : colors.lineStrong;
      const samples = wires[i]?.samples ?? [];
      pen.withOwner(host, 1, () => pen.poly('string', 'edge', samples, { stroke, width: 1.5 }));
    });
    const isWriter = currentWriter(moment.view) === instance;
    const name = instanceLabel(instance, isWriter);
    const isRecovering = instance.state === 'recovering';
    pen.withOwner(instance.id, 1, () =>
      drawInstance(pen, box, { name, isWriter, dead, isRecovering }),
    );
  }
  // On phones, both reply labels point inward, so that they appear between the two clients.
  const clientPlacement = viewport.narrow
    ? ({ side: side < 0 ? 1 : -1, offsetX: 16 * side } as const)
    : { side, offsetX: 0 };
  drawClient(pen, half, moment, viewport, clientPlacement);
  const sideSectors = sectors.filter(({ slot }) => slots.includes(slot));
  const { length } = segmentsHoldingCommit(moment).filter(({ slot }) => slots.includes(slot));
  pen.withOwner('group', 1, () =>
    drawHalfHexagon(pen, half, sideSectors, moment.isPredicting ? null : length),
  );
}

/** Draws the lost row falling into the gap between the halves. */
function drawLostRow(pen: Pen, { toScreen, narrow, scale }: QuestionViewport): void {
  const { colors } = pen;
  const [cx, top, bottom, r] = narrow ? [195, 232, 338, 10] : [720, 286, 452, 19];
  const [from, to] = [toScreen(cx - 3, top), toScreen(cx + 5, bottom)];
  const points = [to.x, to.y, (from.x + to.x) / 2, (from.y + to.y) / 2, from.x, from.y];
  const tail = { kind: 'tail', id: 'lost.tail', role: 'tail', points } as const;
  pen.items.push({ ...tail, stroke: colors.redo, width: 1.4 * r * scale });
  const corners = [114, 204, 294, 24].flatMap((degrees) => {
    const { x, y } = polar(degrees, r * scale, to);
    return [x, y];
  });
  pen.poly(
    'lost',
    'drama',
    corners,
    { fill: colors.redo, stroke: colors.redoStroke, width: 1.5 },
    true,
  );
}

function drawActors(
  pen: Pen,
  { intact, halves }: PartitionLayout,
  moment: QuestionMoment,
  viewport: QuestionViewport,
): void {
  for (const half of halves) drawPartitionSide(pen, half, moment, viewport);
  if (moment.lostCommitCount > 0) drawLostRow(pen, viewport);
  if (!intact) return;
  const { length } = segmentsHoldingCommit(moment);
  const hasQuorum = length >= writeQuorumSizeOf(moment.group);
  const centerLabel = {
    value: String(length),
    caption: plural(length, 'copy', 'copies'),
    hasQuorum,
  };
  drawGroupDiagram(pen, intact, viewport, {
    sectors: sectorsAt(moment),
    centerLabel,
  });
  drawClient(pen, intact, moment, viewport, { side: viewport.narrow ? -1 : 1, offsetX: 0 });
}

const entityBoxes = (
  { intact, halves }: PartitionLayout,
  moment: QuestionMoment,
): Readonly<Record<string, Rect>> =>
  intact ? placesOfGroup(intact, sectorsAt(moment)) : partitionHalfBoxes(halves, sectorsAt(moment));

function describePicture(moment: QuestionMoment): string {
  const holders = segmentsHoldingCommit(moment).map(({ host }) => host);
  const summary = isNetworkPartitioned(moment)
    ? 'Six storage nodes, partitioned into two halves'
    : 'Six storage nodes';
  return `${summary}. The new row is on ${formatList(holders) || 'none of them'}.`;
}

/**
 * Creates the renderer for this question. During the partition it splits the protection group in
 * two, and shows which segments hold the new row. It draws no AZs, because it arranges the
 * instances by their side of the partition.
 */
export const createQuorumOfThreeRenderer = (measure: MeasureText): QuestionRenderer =>
  createLayeredRenderer(measure, {
    layout: layoutPartition,
    drawActors,
    drawFront: (pen, { intact, halves }, { view, group }, display) => {
      for (const each of intact ? [intact] : halves)
        drawGroupFlights(pen, view, each, groupHostIds(group), display, 1.7);
    },
    boxes: entityBoxes,
    hitTargets: (layout, moment) => powerHitTargets(moment.view, entityBoxes(layout, moment)),
    describe: describePicture,
  });

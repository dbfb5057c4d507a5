import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import { bottom, center } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import {
  drawGroupDiagram,
  drawGroupFlights,
  drawZoneBackground,
  type GroupDiagramLayout,
  groupDiagramBoxes,
  groupHostIds,
  layoutGroupDiagram,
} from '../../../graphics/scene/lesson-diagrams/group-diagram.ts';
import type { QuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  type HexagonCenterLabel,
  type SegmentSector,
  segmentSectorsOf,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findRecoveringInstance,
  isDownOrDestroyed,
} from '../../../status/components/nodes.ts';
import { plural } from '../../../text/format.ts';
import { describeNodeStatuses } from '../describe-nodes.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { segmentsReportedToRecovery } from './recovery-progress.ts';

/**
 * Returns the hexagon's sectors, highlighting the segments that have reported the end of their log
 * to the recovering instance.
 */
function sectorsAt(moment: QuestionMoment): readonly SegmentSector[] {
  const responders = segmentsReportedToRecovery(moment);
  return segmentSectorsOf(moment, ({ id }) => (responders.includes(id) ? 'acked' : 'idle'));
}

function centerLabelOf(moment: QuestionMoment): HexagonCenterLabel {
  const { view, lostCommitCount } = moment;
  const recovery = findRecoveringInstance(view)?.recovery;
  if (recovery) {
    const replies = segmentsReportedToRecovery(moment).length;
    return recovery.vcl === null
      ? { value: String(replies), caption: plural(replies, 'reply', 'replies') }
      : { value: String(recovery.vcl), caption: 'VCL' };
  }
  const { healthy, copies } = moment.group;
  const isBeforeCrash = currentWriter(view)?.id === 'W' && !view.instances.some(isDownOrDestroyed);
  if (isBeforeCrash || healthy < copies)
    return { value: String(healthy), caption: plural(healthy, 'copy', 'copies') };
  return { value: String(lostCommitCount), caption: 'lost' };
}

/** Labels each read replica with its role, and each current or former writer with its epoch. */
function drawRoleLabels(
  pen: Pen,
  { instances }: GroupDiagramLayout,
  { narrow, scale }: QuestionViewport,
): void {
  const textStyle = {
    face: createCanvasFont('ui', narrow ? 13 : 15, 600),
    fill: pen.colors.muted,
  } as const;
  const centered = { ...textStyle, align: 'center' } as const;
  const [owner, ...others] = instances;
  const epochLabel = ({ recovery, epoch }: InstanceView): string =>
    `epoch ${recovery?.epoch ?? epoch}`;
  if (owner) {
    const { instance, box } = owner;
    // On a small phone, the label moves down to clear the left replica's label.
    const y = center(box).y + (narrow && scale < 0.9 ? 17 : 5);
    pen.withOwner(instance.id, 1, () =>
      pen.text('epoch', epochLabel(instance), box.x - 8, y, {
        ...textStyle,
        align: 'right',
      }),
    );
  }
  for (const { instance, box } of others) {
    const { x } = center(box);
    const role = narrow ? 'replica' : 'read replica';
    pen.withOwner(instance.id, 1, () => {
      if (!isDownOrDestroyed(instance)) pen.text('role', role, x, bottom(box) + 17, centered);
      else if (instance.id === 'W') pen.text('epoch', epochLabel(instance), x, box.y - 8, centered);
    });
  }
}

const describePicture = ({ view }: QuestionMoment): string =>
  `A writer and its read replicas above the six storage nodes that they share. ${describeNodeStatuses(view.instances)}`;

/**
 * On phones, the replicas are placed higher than usual so that their labels do not overlap the
 * writer's.
 */
const PHONE_DESIGN = { cy: 352, r: 92, replicasY: 118 };

/**
 * Creates the renderer for this question. Wires connect the writer to the six segments. They
 * disappear when the writer crashes, and the new writer then connects to the same six.
 */
export const createFailoverRenderer = (measure: MeasureText): QuestionRenderer =>
  createLayeredRenderer(measure, {
    layout: ({ view }, viewport) =>
      layoutGroupDiagram(view, viewport, viewport.narrow ? PHONE_DESIGN : undefined),
    drawGround: drawZoneBackground,
    drawActors: (pen, group, moment, viewport) => {
      drawGroupDiagram(pen, group, viewport, {
        sectors: sectorsAt(moment),
        centerLabel: centerLabelOf(moment),
      });
      drawRoleLabels(pen, group, viewport);
    },
    drawFront: (pen, layout, { view, group }, display) =>
      drawGroupFlights(pen, view, layout, groupHostIds(group), display, 1.5),
    boxes: (group, moment) => groupDiagramBoxes(group, sectorsAt(moment)),
    hitTargets: (group, moment) =>
      powerHitTargets(moment.view, groupDiagramBoxes(group, sectorsAt(moment))),
    describe: describePicture,
  });

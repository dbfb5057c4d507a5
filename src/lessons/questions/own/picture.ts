import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import {
  drawGroupDiagram,
  drawGroupFlights,
  drawZoneBackground,
  groupDiagramBoxes,
  groupHostIds,
  layoutGroupDiagram,
} from '../../../graphics/scene/lesson-diagrams/group-diagram.ts';
import { singleClientY } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  type HexagonCenterLabel,
  type SegmentAppearance,
  type SegmentSector,
  segmentSectorsOf,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import {
  drawZoneLabels,
  zoneLabelsAroundHexagon,
} from '../../../graphics/scene/lesson-diagrams/zone-labels.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import { plural } from '../../../text/format.ts';
import { describeNodeStatuses } from '../describe-nodes.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';

/**
 * Returns a segment's appearance. During recovery it shows whether the segment has replied to the
 * recovering instance; otherwise it shows the progress of the latest write.
 */
function segmentAppearance(
  { view, group }: QuestionMoment,
  { id, host }: SegmentView,
): SegmentAppearance {
  const recovering = findRecoveringInstance(view);
  if (recovering) {
    const groupRecovery = recovering.recovery?.groups.find((each) => each.id === group.id);
    return groupRecovery?.answered.includes(id) ? 'acked' : 'idle';
  }
  const meterSlot = group.meter?.slots.find((slot) => slot.host === host);
  const appearanceByState = {
    acked: 'acked',
    stored: 'stored',
    sent: 'sent',
    missing: 'pending',
    down: 'dead',
  } as const;
  return meterSlot ? appearanceByState[meterSlot.state] : 'idle';
}

const currentSectors = (moment: QuestionMoment): readonly SegmentSector[] =>
  segmentSectorsOf(moment, (segment) => segmentAppearance(moment, segment));

function centerLabelOf(moment: QuestionMoment): HexagonCenterLabel {
  const { group, view } = moment;
  const replyCount = currentSectors(moment).filter(
    ({ appearance }) => appearance === 'acked',
  ).length;
  const recovery = findRecoveringInstance(view)?.recovery;
  if (recovery)
    return { value: String(replyCount), caption: plural(replyCount, 'reply', 'replies') };
  const { meter } = group;
  if (meter) {
    const { acked, needed, durable } = meter;
    return {
      value: String(acked),
      caption: durable ? 'durable' : `of ${needed} acks`,
      hasQuorum: durable,
    };
  }
  return { value: String(group.healthy), caption: `${plural(group.healthy, 'node')} up` };
}

const describeSandbox = ({ view, group }: QuestionMoment): string =>
  `${group.healthy} of ${group.copies} segments are available. ${describeNodeStatuses([...view.instances, ...view.hosts])}`;

/**
 * Creates the sandbox renderer: the standard six-segment diagram, with a power icon on every
 * component that can be killed.
 */
export const createSandboxRenderer = (measure: MeasureText): QuestionRenderer =>
  createLayeredRenderer(measure, {
    layout: ({ view }, viewport) => ({
      ...layoutGroupDiagram(
        view,
        viewport,
        viewport.narrow ? { cy: 330, r: 92, replicasY: 150 } : { cy: 408, r: 136 },
      ),
      clientsY: singleClientY(viewport),
    }),
    drawGround: drawZoneBackground,
    drawActors: (pen, group, moment, viewport) => {
      const [sectors, centerLabel] = [currentSectors(moment), centerLabelOf(moment)];
      drawZoneLabels(pen, moment.view.zones, zoneLabelsAroundHexagon(viewport));
      drawGroupDiagram(pen, group, viewport, {
        sectors,
        centerLabel,
        showPower: true,
        singleClient: true,
      });
    },
    drawFront: (pen, diagram, { view, group }, display) =>
      drawGroupFlights(pen, view, diagram, groupHostIds(group), display, 1.5),
    boxes: (group, moment) => groupDiagramBoxes(group, currentSectors(moment)),
    hitTargets: (group, moment, viewport) => {
      const boxes = {
        ...zoneLabelsAroundHexagon(viewport),
        ...groupDiagramBoxes(group, currentSectors(moment)),
      };
      // Hit targets usually get their DOM buttons only on the first interaction. Create them
      // immediately here, because killing components is the point of the sandbox.
      return powerHitTargets(moment.view, boxes).map((target) => ({
        ...target,
        isDeferred: false,
      }));
    },
    describe: describeSandbox,
  });

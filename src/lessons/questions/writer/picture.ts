import type { MeasureText, Scene } from '../../../graphics/scene/drawing/display-list.ts';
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
  segmentSectorsOf,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { currentWriter, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { plural } from '../../../text/format.ts';
import { describeNodeStatuses } from '../describe-nodes.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { createLogsRenderer } from './logs-picture.ts';

function centerLabelOf(moment: QuestionMoment): HexagonCenterLabel {
  const { view, lostCommitCount } = moment;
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
  const epochLabel = ({ epoch }: InstanceView): string => `epoch ${epoch}`;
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

/** Draws a running writer, with wires to the same six segments before and after a failover. */
const createClusterRenderer = (measure: MeasureText): QuestionRenderer =>
  createLayeredRenderer(measure, {
    layout: ({ view }, viewport) =>
      layoutGroupDiagram(view, viewport, viewport.narrow ? PHONE_DESIGN : undefined),
    drawGround: drawZoneBackground,
    drawActors: (pen, group, moment, viewport) => {
      drawGroupDiagram(pen, group, viewport, {
        sectors: segmentSectorsOf(moment),
        centerLabel: centerLabelOf(moment),
      });
      drawRoleLabels(pen, group, viewport);
    },
    drawFront: (pen, layout, { view, group }, display) =>
      drawGroupFlights(pen, view, layout, groupHostIds(group), display, 1.5),
    boxes: (group, moment) => groupDiagramBoxes(group, segmentSectorsOf(moment)),
    hitTargets: (group, moment) =>
      powerHitTargets(moment.view, groupDiagramBoxes(group, segmentSectorsOf(moment))),
    describe: describePicture,
  });

/** Creates this question's renderer, which shows the segments' logs during a failover. */
export function createFailoverRenderer(measure: MeasureText): QuestionRenderer {
  const [drawCluster, drawLogs] = [createClusterRenderer(measure), createLogsRenderer(measure)];
  let previous: Scene | null = null;
  return (moment, viewport, display) => {
    const picture =
      drawLogs(moment, viewport, display.theme) ?? drawCluster(moment, viewport, display);
    const { ground, actors } = picture.scene;
    const dirty = {
      ground: ground !== previous?.ground,
      actors: actors !== previous?.actors,
      front: true,
    };
    previous = picture.scene;
    return { ...picture, dirty };
  };
}

import type { MeasureText } from '../../../graphics/scene/drawing/display.ts';
import {
  type HexagonCenterLabel,
  type SegmentAppearance,
  type SegmentSector,
  segmentSectorsOf,
} from '../../../graphics/scene/world/copies.ts';
import { singleClientY } from '../../../graphics/scene/world/question-room.ts';
import {
  drawGroupDiagram,
  drawGroupFlights,
  drawZoneBackground,
  groupDiagramBoxes,
  groupHostIds,
  layoutGroupDiagram,
} from '../../../graphics/scene/world/strung-group.ts';
import {
  drawZoneLabels,
  zoneLabelsAroundHexagon,
} from '../../../graphics/scene/world/zone-names.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { findRecoveringInstance } from '../../../status/components/machines.ts';
import { plural } from '../../../text/format.ts';
import { describeNodeStatuses } from '../describe-machines.ts';
import { layered } from '../layered.ts';
import { powerHitTargets } from '../machine-spots.ts';
import type { DrawMoment, Moment } from '../question.ts';

/** Who has answered: to whoever opens the volume, else for the newest change. */
function segmentAppearance({ view, group }: Moment, { id, host }: SegmentView): SegmentAppearance {
  const opens = findRecoveringInstance(view);
  if (opens) {
    const groupRecovery = opens.recovery?.groups.find((each) => each.id === group.id);
    return groupRecovery?.answered.includes(id) ? 'safe' : 'rest';
  }
  const seat = group.meter?.slots.find((slot) => slot.host === host);
  const looks = {
    acked: 'safe',
    stored: 'stored',
    sent: 'sent',
    missing: 'waits',
    down: 'dead',
  } as const;
  return seat ? looks[seat.state] : 'rest';
}

const currentSectors = (moment: Moment): readonly SegmentSector[] =>
  segmentSectorsOf(moment, (segment) => segmentAppearance(moment, segment));

function middleOf(moment: Moment): HexagonCenterLabel {
  const { group, view } = moment;
  const safe = currentSectors(moment).filter(({ appearance }) => appearance === 'safe').length;
  const recovery = findRecoveringInstance(view)?.recovery;
  if (recovery) return { value: String(safe), caption: plural(safe, 'reply', 'replies') };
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

const described = ({ view, group }: Moment): string =>
  `${group.healthy} of ${group.copies} segments are available. ${describeNodeStatuses([...view.instances, ...view.hosts])}`;

/** The same six copies as everywhere, and a sign of power on all that can be switched off. */
export const createSandboxRenderer = (measure: MeasureText): DrawMoment =>
  layered(measure, {
    layout: ({ view }, viewport) => ({
      ...layoutGroupDiagram(
        view,
        viewport,
        viewport.narrow ? { cy: 330, r: 92, replicasY: 150 } : { cy: 408, r: 136 },
      ),
      clientsY: singleClientY(viewport),
    }),
    ground: drawZoneBackground,
    actors: (pen, group, moment, viewport) => {
      const [sectors, centerLabel] = [currentSectors(moment), middleOf(moment)];
      drawZoneLabels(pen, moment.view.zones, zoneLabelsAroundHexagon(viewport));
      drawGroupDiagram(pen, group, viewport, {
        sectors,
        centerLabel,
        showPower: true,
        singleClient: true,
      });
    },
    front: (pen, strung, { view, group }, display) =>
      drawGroupFlights(pen, view, strung, groupHostIds(group), display, 1.5),
    places: (group, moment) => groupDiagramBoxes(group, currentSectors(moment)),
    hitTargets: (group, moment, viewport) => {
      const places = {
        ...zoneLabelsAroundHexagon(viewport),
        ...groupDiagramBoxes(group, currentSectors(moment)),
      };
      // All of it is there to be switched off: nobody has to turn to the picture first.
      return powerHitTargets(moment.view, places).map((target) => ({
        ...target,
        isDeferred: false,
      }));
    },
    describe: described,
  });

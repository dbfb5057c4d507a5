import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import type { LandingMoment } from '../../../graphics/scene/landing/landing-moment.ts';
import { singleClientY } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import { describeNodeStatuses } from '../describe-nodes.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { createSixNodeRenderer, toLandingMoment } from '../six-node-picture.ts';

/** The distance from the line under the SQL input to the client. */
const CLIENT_OFFSET_PX = 8;

/**
 * The hexagon counts the replies during a recovery, the running nodes until the user writes, and
 * otherwise the latest write's acks.
 */
function sandboxMoment(moment: QuestionMoment): LandingMoment {
  const { view, group } = moment;
  const base = toLandingMoment(moment);
  const pending = { needed: base.needed, durable: false };
  const recovery = findRecoveringInstance(view)?.recovery;
  if (recovery) {
    const answered = recovery.groups.find(({ id }) => id === group.id)?.answered ?? [];
    const slots = group.segments
      .filter(({ id }) => answered.includes(id))
      .map(({ id, slot, host }) => ({ slot, host, member: id, state: 'acked' as const }));
    return { ...base, tally: { ...pending, slots, acked: slots.length, countsReplies: true } };
  }
  if (group.meter) return base;
  return { ...base, tally: { ...pending, slots: [], acked: group.healthy, countsNodes: true } };
}

const describeSandbox = ({ view, group }: QuestionMoment): string =>
  `${group.healthy} of ${group.copies} segments are available. ${describeNodeStatuses([...view.instances, ...view.hosts])}`;

/** Creates the sandbox renderer: the landing page's picture, below the SQL input. */
export const createSandboxRenderer = (measure: MeasureText): QuestionRenderer =>
  createSixNodeRenderer(measure, {
    mapMoment: sandboxMoment,
    clientY: (viewport) => singleClientY(viewport) + CLIENT_OFFSET_PX,
    describe: describeSandbox,
    // Killing components is the point of the sandbox.
    isDeferred: false,
  });

import { expect, it } from 'vitest';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { dropActFor } from '../../status/components/droppable.ts';
import { decodeLink, encodeLink } from '../links/link.ts';
import { createTimeline } from '../open.ts';
import { createSixCopiesRun } from '../six-copies-run.ts';
import { withActs } from './lesson-action.ts';
import { whyActIsNoOp } from './preconditions.ts';

it.each(['redo', 'ack'])('a dropped %s never arrives, and no other message is lost', (kind) => {
  const base = createSixCopiesRun();
  const scout = createTimeline(base, () => false);
  const find = () => buildClusterView(scout.kernel).flights.find((each) => each.kind === kind);
  while (!find()) scout.stepForward();
  const [flight, at] = [find()!, scout.position];
  const act = dropActFor(flight)!;
  const link = { run: withActs(base, at, [act]), at, play: false, title: '', ui: {} };
  const decoded = decodeLink(encodeLink(link));
  if (!decoded.ok) throw new Error(decoded.problem);
  const timeline = createTimeline(decoded.value.link.run, () => false);
  timeline.seek(endOfInstant(at.timeUs));
  expect(whyActIsNoOp(() => buildClusterView(timeline.kernel), act)).toBe(
    'That message is no longer in flight.',
  );
  const events: AuroraEvent[] = [];
  while (timeline.position.timeUs < flight.dueUs + 2_000) events.push(timeline.stepForward()!);
  expect(events.filter(({ envelope }) => envelope.lost)).toMatchObject([
    { accepted: false, envelope: { order: flight.id, droppedUs: at.timeUs } },
  ]);
  timeline.seek(at);
  expect(buildClusterView(timeline.kernel).flights).toContainEqual(flight);
});

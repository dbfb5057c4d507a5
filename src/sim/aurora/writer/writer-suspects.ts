import type { Vector } from '../../engine/containers/vector.ts';
import { arm, type Effect, NO_EFFECTS, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type {
  SuspectRespondingMessage,
  SuspectSegmentMessage,
} from '../messages/messages-membership.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import type { GroupPoints } from '../volume/points.ts';
import { CONTROL_PLANE_ID, type SegmentId } from '../volume/topology.ts';
import type { WriterRule } from './writer.ts';
import { cloneWriter, cloneWriterGroup, type Writer, type WriterGroup } from './writer.ts';
import { sendConsistencyPoints } from './writer-points.ts';

export interface AskSilentTimer {
  readonly type: 'ASK_SILENT';
  readonly isRepeat?: true;
}

/** This covers a round trip to a slow node. */
const REPLY_TIMEOUT_US = 100_000;

const replyTimeoutUs = ({ settings }: Writer): Micros =>
  Math.min(REPLY_TIMEOUT_US, Math.floor(settings.detection.segmentUs / 2));

/** Schedules the next check for segments that do not acknowledge writes. */
export function scheduleSuspectCheck(writer: Mutable<Writer>, effects: Effect[]): void {
  const { on, segmentUs } = writer.settings.detection;
  if (writer.suspectCheckArmed || !on) return;
  effects.push(arm('watch', segmentUs, signal('WATCH')));
  writer.suspectCheckArmed = true;
}

/**
 * Reports unresponsive segments to the control plane (SIGMOD'18 §4.1). A segment is suspected if it
 * has sent no ack since the previous check, and lacks records that another segment had acknowledged
 * by then. The interval between checks is a protocol choice.
 *
 * A false suspicion is safe, because the resulting membership change can be canceled.
 */
export const reportSuspectSegments: WriterRule<Signal<'WATCH'>> = (writer) => {
  const effects: Effect[] = [];
  const next = cloneWriter(writer);
  next.suspectCheckArmed = false;
  let anyBehind = false;
  for (const group of writer.groups) {
    const maxScl = Math.max(...group.points.scl);
    anyBehind ||= group.points.scl.some((scl) => scl < maxScl);
    for (const segment of unresponsiveMembers(group)) {
      const suspect: SuspectSegmentMessage = { type: 'SUSPECT', segment };
      effects.push(send(CONTROL_PLANE_ID, suspect));
    }
    next.groups = resetSuspectWindow(next.groups, group, maxScl);
  }
  if (anyBehind || writer.volume.pending.length > 0) scheduleSuspectCheck(next, effects);
  const { engine, detection } = writer.settings;
  if (anyBehind && engineHasRule(engine, 'suspects are asked first')) {
    const delayUs = detection.segmentUs - replyTimeoutUs(writer);
    effects.push(arm('ask silent', delayUs, signal('ASK_SILENT')));
  }
  return [next, effects];
};

/**
 * Requests an ack from each segment that the coming check would suspect (protocol choice). In an idle
 * group, silence proves nothing: the segment's last ack may have been lost, or sent to a former writer.
 * This request or its reply can be lost too, so it is repeated while a slow node can still reply in time.
 */
export const askSilentSegments: WriterRule<AskSilentTimer> = (writer, { message }) => {
  const requests = [...writer.groups].flatMap((group) =>
    sendConsistencyPoints(unresponsiveMembers(group), writer, group, { needsAck: true }),
  );
  const repeats = engineHasRule(writer.settings.engine, 'suspects are asked again');
  if (!repeats || message.isRepeat || requests.length === 0) return [writer, requests];
  const repeat: AskSilentTimer = { type: 'ASK_SILENT', isRepeat: true };
  return [writer, [...requests, arm('ask silent', Math.floor(replyTimeoutUs(writer) / 4), repeat)]];
};

/**
 * Returns the members that are behind and have sent no ack in this period. Replacements are skipped
 * because the control plane monitors them.
 */
function unresponsiveMembers({
  membership,
  points,
  ackMask,
  expectedScl,
}: WriterGroup): readonly SegmentId[] {
  return membership.places
    .filter((_, index) => (points.scl[index] ?? 0) < expectedScl && (ackMask & (1 << index)) === 0)
    .map(({ member }) => member);
}

function resetSuspectWindow(
  groups: Vector<WriterGroup>,
  group: WriterGroup,
  maxScl: number,
): Vector<WriterGroup> {
  if (group.expectedScl === maxScl && group.ackMask === 0) return groups;
  const next = cloneWriterGroup(group);
  next.expectedScl = maxScl;
  next.ackMask = 0;
  return groups.with(group.id, next);
}

/**
 * Notifies the control plane if a suspected segment that is being replaced has sent an ack and
 * holds all durable records.
 */
export function reportSuspectRecovered(
  group: WriterGroup,
  memberIndex: number,
  points: GroupPoints,
): readonly Effect[] {
  const assignment = group.membership.places[memberIndex];
  if (assignment === undefined || assignment.replacement?.reason !== 'suspected') return NO_EFFECTS;
  if ((points.scl[memberIndex] ?? 0) < points.pgcl) return NO_EFFECTS;
  const message: SuspectRespondingMessage = {
    type: 'ANSWERS',
    group: group.id,
    segment: assignment.member,
  };
  return [send(CONTROL_PLANE_ID, message)];
}

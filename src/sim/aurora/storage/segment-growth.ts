import { type Effect, send } from '../../engine/effect.ts';
import type { InitSegmentMessage, SegmentHostedMessage } from '../messages/messages-growth.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import type { SegmentRule } from './segment.ts';
import { newSegment, type Segment, segmentStateNote } from './segment.ts';
import { adoptEpochAndTruncations } from './segment-epochs.ts';

/**
 * Initializes a segment of a new protection group. Like its peers, it starts complete, with only
 * free pages and an empty log (SIGMOD'17 §2.2).
 */
export const initializeSegment: SegmentRule<InitSegmentMessage> = (segment, { message }) => {
  const { membership, lsn, pages, epochs, ranges } = message.founding;
  const next = { ...newSegment({ ...segment, membership, pages, lsn }), epochs, ranges };
  return [next, [sendHosted(next), segmentStateNote(segment, 'complete')]];
};

/**
 * Handles a retried initialization by adopting any newer volume epoch and confirming again that the
 * segment exists.
 */
export const onRepeatedSegmentInit: SegmentRule<InitSegmentMessage> = (segment, { message }) => {
  const effects: Effect[] = [];
  const next = adoptEpochAndTruncations(segment, message.founding, effects);
  return [next, [sendHosted(next), ...effects]];
};

function sendHosted({ id, group, epochs }: Segment): Effect {
  const message: SegmentHostedMessage = {
    type: 'HOSTED',
    group,
    segment: id,
    volume: epochs.volume,
  };
  return send(CONTROL_PLANE_ID, message);
}

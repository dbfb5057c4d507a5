import { droppedMessageName } from '../../../analysis/wording/faults.ts';
import { type DropAct, type Intervention, isDropAct } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Caption, Claim } from '../../../text/caption.ts';
import { capitalize } from '../../../text/format.ts';
import type { PartId } from '../../../text/subject.ts';

export const claimDrop = ({ op, target }: DropAct): Claim => ({
  dropped: { kind: op === 'drop-ack' ? 'ack' : 'redo', node: target },
});

export const describeDropRecovery = (act: DropAct): string =>
  act.op === 'drop-ack'
    ? 'The records stay on its disk, and its next ack reports them too.'
    : 'Gossip can fill the gap. The writer resends records only if they lack a write quorum.';

export const droppedPart = ({ op, target }: DropAct): PartId =>
  `${op === 'drop-ack' ? 'machine' : 'log'}:${target}`;

/**
 * Returns the caption for a message that the user has dropped at this very moment, or null. It is
 * for screens that do not step through the message's write.
 */
export function latestDropCaption(
  interventions: readonly Intervention[],
  { timeUs, flights }: ClusterView,
): Caption | null {
  if (!flights.some(({ droppedUs }) => droppedUs === timeUs)) return null;
  const act = interventions.findLast(({ at }) => at.timeUs === timeUs)?.act;
  if (!act || !isDropAct(act)) return null;
  return {
    id: 'drop.lost',
    headline: `${capitalize(droppedMessageName(act))} is lost.`,
    detail: describeDropRecovery(act),
    claim: claimDrop(act),
    subject: {
      parts: [droppedPart(act)],
      label: act.op === 'drop-ack' ? 'its ack is lost' : 'its redo never arrives',
      phrase: 'is lost',
    },
  };
}

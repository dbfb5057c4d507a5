/** The captions of a write that is stuck, or during which the user has acted. */

import { describeHosts } from '../../../../analysis/wording/act-result.ts';
import { spellCopies, spellLeft } from '../../../../analysis/wording/causes.ts';
import { type Act, isDropAct } from '../../../../sim/aurora/intervention.ts';
import { minQuorumSize } from '../../../../sim/aurora/volume/quorum.ts';
import { blocksWrites, findCondition } from '../../../../status/cluster/condition.ts';
import { hasManyNodes } from '../../../../status/components/nodes.ts';
import type { Claim } from '../../../../text/caption.ts';
import {
  capitalize,
  formatList,
  plural,
  spellCount,
  spellNumber,
  spellOrdinal,
} from '../../../../text/format.ts';
import { holdUpCaption } from '../../cluster/condition-caption.ts';
import type { StepCaption } from '../../library/step.ts';
import { actResultCaption, isInstanceAct, stepActKind, stuckSubject } from '../acts.ts';
import { describeDisksLeft, disksWith } from '../disks.ts';
import { delayedCaption, dropCaption, expectedAcks, needsSecondTry } from '../loss-captions.ts';
import {
  copiesOf,
  describeBystander,
  explainAwaitedNode,
  explainOtherGroup,
  isCutOff,
  waitingSubject,
} from '../obstacles.ts';
import type { WriteMoment } from '../step-moment.ts';
import { failedHosts } from '../step-moment.ts';
import {
  countAcks,
  formsWriteQuorum,
  hasSentAck,
  possibleAcks,
  progressInGroup,
} from '../write-acks.ts';
import { describeRule, withDisksLeft } from './clauses.ts';

export function stuckCaption(moment: WriteMoment): StepCaption {
  const { request: write, group } = moment;
  const failed = failedHosts(moment);
  const unreachable = failed.map(({ id }) => id);
  if (
    failed.length === 0 ||
    isCutOff(moment) ||
    findCondition(moment.diagnosis, 'beyond-repair') ||
    (write.commitLsn !== null && progressInGroup(moment)?.hasQuorum !== false)
  )
    return {
      id: 'step.stuck',
      headline: 'This write is stuck.',
      detail:
        explainOtherGroup(moment) ||
        (blocksWrites(moment.diagnosis) && holdUpCaption(moment)?.headline) ||
        'It is waiting for a lock, a page or a COMMIT.',
      claim: { isClientWaiting: true },
      subject: waitingSubject(moment),
    };
  const { needs, here } = describeRule(moment);
  const inGroup = here && `${needs}, but ${describeHosts(failed)}${here}.`;
  if (write.commitLsn === null)
    return {
      id: 'step.stuck-before-commit',
      headline: 'This write is stuck before its commit record.',
      detail: inGroup || `The writer is waiting for storage, but ${describeHosts(failed)}.`,
      claim: { unreachable, isDurable: false },
      subject: stuckSubject(moment, 'client', 'waiting client'),
    };
  const [acks, needed] = [countAcks(moment), minQuorumSize(group.write)];
  const headline = `This write is stuck ${acks > 0 ? `at ${spellCount(acks, 'ack')}` : 'with no acks'}.`;
  if (formsWriteQuorum(moment, possibleAcks(moment)))
    return {
      id: 'step.stuck-on-gaps',
      headline,
      detail: `A node must fill the gaps in its log by gossip before its ack counts, but ${describeHosts(failed)}.`,
      claim: { acks, unreachable },
      subject: stuckSubject(moment, 'count', 'acks from gap-free logs'),
    };
  const missing = needed > acks + 1 ? spellNumber(needed) : `a ${spellOrdinal(acks + 1)}`;
  return {
    id: 'step.stuck-on-acks',
    headline,
    detail:
      inGroup ||
      `It needs ${missing} for a write quorum, but ${describeHosts(failed)}. Waiting loses no committed write.`,
    claim: { acks, unreachable, writeQuorum: needed },
    subject: stuckSubject(moment, 'count', 'acks: too few'),
  };
}

/** Says whether the write can still collect a quorum of acks. */
function prospectsCaption(moment: WriteMoment, act: Act): StepCaption {
  const possible = possibleAcks(moment);
  const writeQuorum = minQuorumSize(moment.group.write);
  const { needs, here } = describeRule(moment);
  const failed = failedHosts(moment).map(({ id }) => id);
  const early = possible
    .filter((segment) => failed.includes(segment.host) && hasSentAck(moment, segment))
    .map(({ host }) => host);
  const counts = early.length > 0 ? ` ${formatList(early)} acknowledged before failing.` : '';
  const supply = ({ length }: readonly unknown[]): string =>
    `${spellNumber(length)} ${plural(length, 'is', 'are')} possible${here}.${counts}`;
  const stalls = (detail: string, claim: Claim): StepCaption =>
    actResultCaption(moment, act, {
      id: 'step.will-stall',
      effect: 'this write will stall',
      detail,
      claim,
    });
  const few = possible.length === 0 ? `no node${here} can send one.` : `only ${supply(possible)}`;
  if (!formsWriteQuorum(moment, possible))
    return stalls(`${needs}, but ${few}`, { missingSegments: { min: 1 } });
  const other = explainOtherGroup(moment);
  if (other) return stalls(other, { isDurable: false });
  if (needsSecondTry(moment)) return delayedCaption(moment, act);
  const verdict = stepActKind(act) === 'fault' ? 'can still commit' : 'can continue';
  // A later act must not seem to give back a dropped ack.
  const acks = expectedAcks(moment);
  return withDisksLeft(
    moment,
    actResultCaption(moment, act, {
      id: 'step.can-commit',
      effect: `this write ${verdict}`,
      detail:
        explainAwaitedNode(moment, act) ??
        `${describeBystander(moment, act)}${needs}, and ${supply(acks)}`,
      claim: { writeQuorum, isCommitted: false },
    }),
  );
}

/** Says what the user's act means for this write. */
export function actCaption(moment: WriteMoment, act: Act): StepCaption {
  const { request: write } = moment;
  if (write.isDurable && write.groups.some(({ id }) => !moment.diagnosis.groups[id]?.isRecoverable))
    return actResultCaption(moment, act, {
      id: 'step.beyond-repair',
      effect: 'too few disks are left for a repair',
      detail: `${describeDisksLeft(moment)} Repair and recovery both need a read quorum.`.trim(),
      claim: { isDurable: true },
    });
  const canCommit = write.isDurable || formsWriteQuorum(moment, possibleAcks(moment));
  if (canCommit && isDropAct(act)) return dropCaption(moment, act);
  if (canCommit && isInstanceAct(moment, act))
    return actResultCaption(moment, act, {
      id: 'step.unaffected',
      effect: `this write ${write.isDurable ? 'stays durable' : 'continues'}`,
      detail:
        'Only storage nodes count toward the write quorum. A commit never waits for a replica.',
      claim: { isCommitted: write.isConfirmed },
    });
  return (write.isDurable ? durableCaption : prospectsCaption)(moment, act);
}

function durableCaption(moment: WriteMoment, act: Act): StepCaption {
  const { request: write, group } = moment;
  const copies = spellCount(
    disksWith(moment, progressInGroup(moment) ?? write.groups[0]).length,
    'disk',
  );
  const stays = `stays ${write.reply ? 'committed' : 'durable'}`;
  const keeps = copiesOf(moment).destroyed.length > 0 ? '' : ' A node that is down keeps its data.';
  const detail = describeDisksLeft(moment) || `Its redo records are already on ${copies}.${keeps}`;
  if (group.writesOk || stepActKind(act) === 'repair')
    return actResultCaption(moment, act, {
      id: 'step.stays-durable',
      effect: `this write ${stays}`,
      detail,
      claim: { isDurable: true },
    });
  const left = capitalize(spellLeft({ ...copiesOf(moment), left: group.healthy }));
  return {
    id: 'step.last-durable',
    headline: hasManyNodes(moment.view)
      ? `Group ${group.id} has ${spellCopies(group.healthy)} left, but this write ${stays}.`
      : `${left} left: writes stop, but this one ${stays}.`,
    detail,
    claim: { isDurable: true, liveSegments: group.healthy, canWrite: false },
    subject: stuckSubject(moment, 'records', 'its records: still on disk'),
  };
}

import { segmentsWithPage } from '../../../analysis/history/row/coalescing.ts';
import { rowChangeOf } from '../../../analysis/history/row/row-change.ts';
import {
  hasLostWriter,
  isLossStep,
  type WriteLifecycle,
} from '../../../analysis/history/write-lifecycle.ts';
import { awaitsGossip, writeOutcome } from '../../../analysis/history/write-outcome.ts';
import { spellCopies } from '../../../analysis/wording/causes.ts';
import { type Act, isDropAct } from '../../../sim/aurora/intervention.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { blocksWrites, findCondition } from '../../../status/cluster/condition.ts';
import { hostOf } from '../../../status/components/groups.ts';
import { hasManyNodes } from '../../../status/components/nodes.ts';
import {
  capitalize,
  formatList,
  plural,
  spellCount,
  spellNumber,
  spellOrdinal,
} from '../../../text/format.ts';
import { holdUpCaption } from '../cluster/condition-caption.ts';
import type { StepCaption } from '../library/step.ts';
import { COMMITTED, IN_MEMORY, QUORUM, REDO_SENT, STORED } from '../library/write.ts';
import {
  actSubject,
  afterActResult,
  describeActResult,
  isInstanceAct,
  stepActKind,
  stuckSubject,
  withActClaim,
  withActResult,
} from './acts.ts';
import { describeDisksLeft, disksWith } from './disks.ts';
import { failoverCaption } from './failover-captions.ts';
import {
  delayedCaption,
  describeGaps,
  dropCaption,
  expectedAcks,
  lossStepCaption,
  needsSecondTry,
  openGapCaption,
} from './loss-captions.ts';
import {
  copiesOf,
  describeBystander,
  explainAwaitedNode,
  explainOtherGroup,
  hasNoWriter,
  isCutOff,
  waitingSubject,
} from './obstacles.ts';
import { describeHosts, failedHosts, type WriteMoment } from './step-moment.ts';
import { wordOf } from './value-text.ts';
import {
  countAcks,
  formsWriteQuorum,
  hasSentAck,
  possibleAcks,
  progressInGroup,
} from './write-acks.ts';

function statementKindText({ statement }: WriteLifecycle): string {
  const verb = statement.kind.toUpperCase();
  return `${/^[IU]/.test(verb) ? 'an' : 'a'} ${verb}`;
}

/** True if the write has records outside the protection group on screen. */
const spansGroups = ({ request, group }: WriteMoment): boolean =>
  request.groups.some(({ id }) => id !== group.id);

/** Says what the commit needs of storage, and returns the words that place a count in the picture. */
function describeRule(moment: WriteMoment): { readonly needs: string; readonly here: string } {
  const { request: write, group } = moment;
  const acks = spellCount(minQuorumSize(group.write), 'ack');
  if (!spansGroups(moment)) return { needs: `The write quorum needs ${acks}`, here: '' };
  // The VDL cannot pass another write's record either.
  const isOwn = write.commitLsn === null || progressInGroup(moment);
  return {
    needs: `Every protection group ${isOwn ? 'of this write' : 'with earlier redo'} needs ${acks}`,
    here: ` in group ${group.id}`,
  };
}

/** Among many nodes, it matters most which of them get the records. */
function sentCaption(moment: WriteMoment): StepCaption {
  const { request: write, view, group } = moment;
  const caption = REDO_SENT.caption({ word: wordOf(write) });
  if (!hasManyNodes(view) || spansGroups(moment)) return caption;
  const nodes = group.segments.map(({ host }) => host);
  return {
    ...caption,
    detail: `Small redo records go to the nodes of group ${group.id}: ${formatList(nodes)}. The other ${view.hosts.length - nodes.length} get nothing.`,
    claim: { ...caption.claim, recipients: nodes.length, writtenGroup: group.id },
  };
}

function quorumCaption(moment: WriteMoment): StepCaption {
  const { group } = moment;
  const { acked = [], quorumAcks = acked, gossiped = [] } = progressInGroup(moment) ?? {};
  const caption = QUORUM.caption({
    acked: quorumAcks.map((id) => hostOf(group, id)),
    copies: group.copies,
  });
  if (spansGroups(moment)) {
    const writtenGroups = moment.request.groups.length;
    return {
      ...caption,
      detail: `Each of its ${spellCount(writtenGroups, 'protection group')} has a write quorum. The hexagon shows group ${group.id}’s.`,
      claim: { acks: { min: quorumAcks.length }, isDurable: true, writtenGroups },
    };
  }
  // Its later acks arrived while the VDL was waiting for another group.
  if (hasManyNodes(moment.view) && acked.length > quorumAcks.length)
    return {
      ...caption,
      headline: 'The write is durable.',
      detail: 'It had its own write quorum, and now every earlier record in the log has one too.',
      claim: { acks: acked.length, isDurable: true },
      subject: { ...caption.subject, phrase: 'write quorum' },
    };
  const last = quorumAcks.at(-1);
  return last && gossiped.includes(last)
    ? { ...caption, detail: `${hostOf(group, last)} caught up by gossip. ${caption.detail}` }
    : caption;
}

function inMemoryCaption(write: WriteLifecycle): StepCaption {
  const { instance: writer, text: sql } = write;
  if (rowChangeOf(write)) return { ...IN_MEMORY.caption({ word: wordOf(write), writer }), sql };
  return {
    id: 'step.statement',
    headline: `${isConsoleSession(write.session) ? 'You send' : 'A client sends'} ${statementKindText(write)} to the writer.`,
    detail: 'The writer needs the row in its memory before it can change it.',
    sql,
    claim: { batchesSent: 0 },
    subject: {
      parts: [`machine:${writer}`, 'client'],
      label: 'running the statement',
      phrase: 'the writer',
    },
  };
}

/** False if the followed row is in another group, or became durable while later rows were changed. */
function isRowStoredLast(moment: WriteMoment): boolean {
  const lsn = rowChangeOf(moment.request)?.lsn ?? 0;
  return !!progressInGroup(moment)?.records.includes(lsn) && lsn > moment.group.pgcl;
}

function storedCaption(moment: WriteMoment): StepCaption {
  const { request: write, group } = moment;
  const node = hostOf(group, progressInGroup(moment)?.stored[0] ?? '');
  const stored = STORED.caption({ word: wordOf(write), node });
  const caption = isRowStoredLast(moment)
    ? stored
    : { ...stored, headline: `${node} logs the last records on disk, then acknowledges.` };
  if (spansGroups(moment))
    return {
      ...caption,
      detail: `${describeRule(moment).needs}. The hexagon counts those of group ${group.id}.`,
    };
  const scl = group.segments.find(({ host }) => host === node)?.scl ?? Infinity;
  return scl < (progressInGroup(moment)?.lastLsn ?? 0)
    ? { ...caption, detail: 'Its log has an earlier gap, so this ack does not count yet.' }
    : caption;
}

function commitCaption(moment: WriteMoment): StepCaption {
  const { request: write, view } = moment;
  const change = rowChangeOf(write);
  const isOnlyInLog =
    change && view.groups.every((group) => segmentsWithPage(change, group).length === 0);
  const caption = COMMITTED.caption({
    word: wordOf(write),
    onlyInLog: isOnlyInLog ? change : null,
  });
  return { ...caption, detail: caption.detail + describeGaps(moment) };
}

/** An ack still counts after its disk is destroyed, so the acks alone would overstate the copies. */
function withDisksLeft(moment: WriteMoment, caption: StepCaption): StepCaption {
  return { ...caption, detail: `${caption.detail} ${describeDisksLeft(moment)}`.trim() };
}

function stageCaption(moment: WriteMoment): StepCaption {
  const { request: write } = moment;
  switch (write.steps.at(-1)?.kind) {
    case REDO_SENT.stop:
      return sentCaption(moment);
    case STORED.stop:
      return storedCaption(moment);
    case QUORUM.stop:
      return withDisksLeft(moment, quorumCaption(moment));
    case COMMITTED.stop:
      return withDisksLeft(moment, commitCaption(moment));
    // Aurora replaces a partitioned writer, which has not failed.
    case 'launch':
      return failoverCaption(moment);
    default:
      return inMemoryCaption(write);
  }
}

function stuckCaption(moment: WriteMoment): StepCaption {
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
function prospectsCaption(moment: WriteMoment, result: string, act: Act): StepCaption {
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
  if (!formsWriteQuorum(moment, possible))
    return {
      id: 'step.will-stall',
      headline: `${result}: this write will stall.`,
      detail: `${needs}, but ${possible.length === 0 ? `no node${here} can send one.` : `only ${supply(possible)}`}`,
      claim: { missingSegments: { min: 1 } },
      subject: actSubject(moment, act),
    };
  const other = explainOtherGroup(moment);
  if (other)
    return {
      id: 'step.will-stall',
      headline: `${result}: this write will stall.`,
      detail: other,
      claim: { isDurable: false },
      subject: actSubject(moment, act),
    };
  if (needsSecondTry(moment)) return delayedCaption(moment, act);
  const verdict = stepActKind(act) === 'fault' ? 'can still commit' : 'can continue';
  // A later act must not seem to give back a dropped ack.
  const acks = expectedAcks(moment);
  return withDisksLeft(moment, {
    id: 'step.can-commit',
    headline: `${result}: this write ${verdict}.`,
    detail:
      explainAwaitedNode(moment, act) ??
      `${describeBystander(moment, act)}${needs}, and ${supply(acks)}`,
    claim: { writeQuorum, isCommitted: false },
    subject: actSubject(moment, act),
  });
}

/** Says what the user's act means for this write. */
function actCaption(moment: WriteMoment, act: Act): StepCaption {
  const { request: write } = moment;
  const result = describeActResult(moment, act);
  if (write.isDurable && write.groups.some(({ id }) => !moment.diagnosis.groups[id]?.isRecoverable))
    return {
      id: 'step.beyond-repair',
      headline: `${result}: too few disks are left for a repair.`,
      detail: `${describeDisksLeft(moment)} Repair and recovery both need a read quorum.`.trim(),
      claim: { isDurable: true },
      subject: actSubject(moment, act),
    };
  const canCommit = write.isDurable || formsWriteQuorum(moment, possibleAcks(moment));
  if (canCommit && isDropAct(act)) return dropCaption(moment, act);
  if (canCommit && isInstanceAct(moment, act))
    return {
      id: 'step.unaffected',
      headline: `${result}: this write ${write.isDurable ? 'stays durable' : 'continues'}.`,
      detail:
        'Only storage nodes count toward the write quorum. A commit never waits for a replica.',
      claim: { isCommitted: write.isConfirmed },
      subject: actSubject(moment, act),
    };
  return (write.isDurable ? durableCaption : prospectsCaption)(moment, result, act);
}

function durableCaption(moment: WriteMoment, result: string, act: Act): StepCaption {
  const { request: write, group } = moment;
  const copies = spellCount(
    disksWith(moment, progressInGroup(moment) ?? write.groups[0]).length,
    'disk',
  );
  const stays = `stays ${write.reply ? 'committed' : 'durable'}`;
  const keeps = copiesOf(moment).destroyed.length > 0 ? '' : ' A node that is down keeps its data.';
  const detail = describeDisksLeft(moment) || `Its redo records are already on ${copies}.${keeps}`;
  if (group.writesOk || stepActKind(act) === 'repair')
    return {
      id: 'step.stays-durable',
      headline: `${result}: this write ${stays}.`,
      detail,
      claim: { isDurable: true },
      subject: actSubject(moment, act),
    };
  const left = group.healthy === 0 ? 'No nodes' : capitalize(spellCount(group.healthy, 'node'));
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

/** Returns the caption for the followed write's current step. */
export function writeStepCaption(moment: WriteMoment): StepCaption {
  const { request: write } = moment;
  const outcome = writeOutcome(write);
  if (outcome === 'unchanged')
    return {
      id: 'step.unchanged',
      headline: afterActResult(moment, 'This statement changed no row.'),
      detail: 'There is nothing to commit.',
      claim: { batchesSent: 0 },
      subject: { parts: ['client'], label: 'reply: 0 rows', phrase: 'This statement' },
    };
  if (outcome === 'failed')
    return {
      id: 'step.failed',
      headline: afterActResult(moment, 'This write failed, and changed nothing.'),
      detail: write.reply?.problem ?? '',
      claim: { isCommitted: false },
      subject: { parts: ['client'], label: 'reply: an error', phrase: 'This write' },
    };
  return withActClaim(moment, progressCaption(moment));
}

function progressCaption(moment: WriteMoment): StepCaption {
  const { request: write, act, isStuck } = moment;
  const kind = write.steps.at(-1)?.kind;
  if (isLossStep(kind) && !act && !isStuck) return lossStepCaption(moment, kind);
  if (hasLostWriter(write) || !write.isAccepted || (hasNoWriter(moment) && (act || isStuck)))
    return failoverCaption(moment);
  if (isStuck)
    return withActResult(
      moment,
      (awaitsGossip(write) ? openGapCaption : stuckCaption)(moment),
      !isCutOff(moment),
    );
  return act ? actCaption(moment, act) : stageCaption(moment);
}

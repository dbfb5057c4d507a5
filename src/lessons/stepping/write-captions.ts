import { segmentsWithPage } from '../../analysis/history/row/coalescing.ts';
import { rowChangeOf } from '../../analysis/history/row/row-change.ts';
import {
  awaitsGossip,
  hasLostWriter,
  isLossStep,
  type WriteLifecycle,
  writeOutcome,
} from '../../analysis/history/write-lifecycle.ts';
import { type Act, isDropAct } from '../../sim/aurora/intervention.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import { spellOrdinal } from '../../status/components/ordinals.ts';
import type { Caption } from '../../text/caption.ts';
import { capitalize, formatList, plural, spellCount, spellNumber } from '../../text/format.ts';
import { quoteWord } from '../../text/word.ts';
import {
  describeActResult,
  isInstanceAct,
  stepActKind,
  withActClaim,
  withActResult,
} from './acts.ts';
import { failoverCaption } from './failover-captions.ts';
import {
  delayedCaption,
  describeGaps,
  dropCaption,
  lossStepCaption,
  needsSecondTry,
  openGapCaption,
} from './loss-captions.ts';
import { hasNoWriter } from './remedy.ts';
import { describeHosts, failedHosts, hostOf, type WriteMoment } from './step-moment.ts';
import { nameChange } from './value-text.ts';
import { isReadersWrite } from './word-acts.ts';
import {
  countAcks,
  formsWriteQuorum,
  hasSentAck,
  possibleAcks,
  progressInGroup,
} from './write-acks.ts';

function statementKindText({ text }: WriteLifecycle): string {
  const verb = /^\s*(INSERT|UPDATE|DELETE)\b/i.exec(text)?.[1]?.toUpperCase() ?? 'write';
  return `${/^[IU]/.test(verb) ? 'an' : 'a'} ${verb}`;
}

function quorumCaption(moment: WriteMoment): Caption {
  const { request: write, group } = moment;
  const { acked: all = [], quorumAcks: acked = all, gossiped = [] } = progressInGroup(moment) ?? {};
  const headline = `${capitalize(spellCount(acked.length, 'ack'))}: the write is durable.`;
  const quorum = `${capitalize(spellNumber(acked.length))} of ${spellNumber(group.copies)} nodes have acknowledged ${nameChange(write)}, which makes a write quorum.`;
  const base = { id: 'step.quorum', headline, claim: { acks: acked.length, isDurable: true } };
  const last = acked.at(-1);
  if (last && gossiped.includes(last))
    return { ...base, detail: `${hostOf(group, last)} caught up by gossip. ${quorum}` };
  // A dropped message's ack does not arrive later.
  if (write.losses) return { ...base, detail: quorum };
  const pending = possibleAcks(moment).length - all.length;
  const later = plural(pending, 'ack arrives', `${spellNumber(pending)} acks arrive`);
  const detail = pending > 0 ? `${quorum} The last ${later} later.` : quorum;
  return { ...base, detail, claim: { ...base.claim, laterAcks: pending } };
}

function inMemoryCaption(write: WriteLifecycle): Caption {
  const change = rowChangeOf(write);
  if (!change)
    return {
      id: 'step.statement',
      headline: `${isReadersWrite(write) ? 'You send' : 'A client sends'} ${statementKindText(write)} to the writer.`,
      detail: 'The writer needs the row in its memory before it can change it.',
      claim: { batchesSent: 0 },
    };
  const { before, after } = change;
  const verb = after === null ? 'deleted' : 'replaced';
  const effect = before === null ? 'added the row to' : `${verb} ${quoteWord(before)} in`;
  return {
    id: 'step.in-memory',
    headline: `${capitalize(nameChange(write))} is only in the writer’s memory.`,
    detail: `The writer, a database server, ran ${statementKindText(write)} that ${effect} a page: a 16 KB block of rows.`,
    claim: { writtenValue: after, segmentsWithWrite: 0 },
  };
}

function commitCaption(moment: WriteMoment): Caption {
  const { request: write, view } = moment;
  const change = rowChangeOf(write);
  const isOnlyInLog =
    change && view.groups.every((group) => segmentsWithPage(change, group).length === 0);
  return {
    id: 'step.committed',
    headline: `${capitalize(nameChange(write))} is committed${isOnlyInLog ? ', but no page on disk has it' : ''}.`,
    detail: `The logs have it, and the client waited only for a write quorum.${describeGaps(moment)}`,
    claim: {
      isCommitted: true,
      ...(isOnlyInLog && { pagesWithChange: { page: change.page, lsn: change.lsn, disks: 0 } }),
    },
  };
}

function stageCaption(moment: WriteMoment): Caption {
  const { request: write, group } = moment;
  switch (write.steps.at(-1)?.kind) {
    case 'asked':
      return inMemoryCaption(write);
    case 'sent':
      return {
        id: 'step.sent',
        headline: 'Only the change leaves the writer.',
        detail: `${capitalize(spellCount(write.records.length, 'redo record'))} carry ${nameChange(write)}, how to undo it, and the commit. The page is never sent.`,
        claim: { batchesSent: { min: 1 } },
      };
    case 'stored': {
      const scl = group.segments.find(({ host }) => host === write.storedBy)?.scl ?? Infinity;
      return {
        id: 'step.stored',
        headline: `${write.storedBy} writes the records to disk, then acknowledges.`,
        detail:
          scl < (progressInGroup(moment)?.lastLsn ?? 0)
            ? 'Its log has an earlier gap, so this ack does not count yet.'
            : `This ack promises that ${nameChange(write)} is in its log, and will survive a power failure.`,
        claim: { persistedBy: write.storedBy ?? undefined },
      };
    }
    case 'durable':
      return quorumCaption(moment);
    default:
      return commitCaption(moment);
  }
}

function stuckCaption(moment: WriteMoment): Caption {
  const { request: write, group, status } = moment;
  const failed = failedHosts(moment);
  if (
    failed.length === 0 ||
    (write.commitLsn !== null && progressInGroup(moment)?.hasQuorum !== false)
  )
    return {
      id: 'step.stuck',
      headline: 'This write is stuck.',
      detail: status?.blocksWrites
        ? status.headline
        : 'It is waiting for a lock, a page or a COMMIT.',
      claim: { isClientWaiting: true },
    };
  const unreachable = failed.map(({ id }) => id);
  if (write.commitLsn === null)
    return {
      id: 'step.stuck-before-commit',
      headline: 'This write is stuck before its commit record.',
      detail: `The writer is waiting for storage, but ${describeHosts(failed)}.`,
      claim: { unreachable, isDurable: false },
    };
  const [acks, needed] = [countAcks(moment), minQuorumSize(group.write)];
  const headline = `This write is stuck ${acks > 0 ? `at ${spellCount(acks, 'ack')}` : 'with no acks'}.`;
  if (formsWriteQuorum(moment, possibleAcks(moment)))
    return {
      id: 'step.stuck-on-gaps',
      headline,
      detail: `A node must fill the gaps in its log by gossip before its ack counts, but ${describeHosts(failed)}.`,
      claim: { acks, unreachable },
    };
  const missing = needed > acks + 1 ? spellNumber(needed) : `a ${spellOrdinal(acks + 1)}`;
  return {
    id: 'step.stuck-on-acks',
    headline,
    detail: `It needs ${missing} for a write quorum, but ${describeHosts(failed)}. Waiting loses no committed write.`,
    claim: { acks, unreachable, writeQuorum: needed },
  };
}

/** Says whether the write can still collect a quorum of acks. */
function prospectsCaption(moment: WriteMoment, result: string, act: Act): Caption {
  const possible = possibleAcks(moment);
  const writeQuorum = minQuorumSize(moment.group.write);
  const needs = `The write quorum needs ${spellCount(writeQuorum, 'ack')}`;
  const failed = failedHosts(moment).map(({ id }) => id);
  const early = possible
    .filter((segment) => failed.includes(segment.host) && hasSentAck(moment, segment))
    .map(({ host }) => host);
  const counts = early.length > 0 ? ` ${formatList(early)} acknowledged before failing.` : '';
  const count = possible.length;
  const supply = `${spellNumber(count)} ${plural(count, 'is', 'are')} possible.${counts}`;
  if (!formsWriteQuorum(moment, possible))
    return {
      id: 'step.will-stall',
      headline: `${result}: this write will stall.`,
      detail: `${needs}, but ${count === 0 ? 'no node can send one.' : `only ${supply}`}`,
      claim: { missingSegments: { min: 1 } },
    };
  if (needsSecondTry(moment)) return delayedCaption(moment, result);
  const verdict = stepActKind(act) === 'fault' ? 'can still commit' : 'can continue';
  return {
    id: 'step.can-commit',
    headline: `${result}: this write ${verdict}.`,
    detail: `${needs}, and ${supply}`,
    claim: { writeQuorum, isCommitted: false },
  };
}

/** Says what the user's act means for this write. */
function actCaption(moment: WriteMoment, act: Act): Caption {
  const { request: write } = moment;
  const result = describeActResult(moment, act);
  const canCommit = write.isDurable || formsWriteQuorum(moment, possibleAcks(moment));
  if (canCommit && isDropAct(act)) return dropCaption(moment, act);
  if (canCommit && isInstanceAct(moment, act))
    return {
      id: 'step.unaffected',
      headline: `${result}: this write ${write.isDurable ? 'stays durable' : 'continues'}.`,
      detail:
        'Only storage nodes count toward the write quorum. A commit never waits for a replica.',
      claim: { isCommitted: write.isConfirmed },
    };
  return (write.isDurable ? durableCaption : prospectsCaption)(moment, result, act);
}

function durableCaption(moment: WriteMoment, result: string, act: Act): Caption {
  const { request: write, group } = moment;
  const copies = spellCount(progressInGroup(moment)?.stored.length ?? 0, 'disk');
  const stays = `stays ${write.reply ? 'committed' : 'durable'}`;
  const detail = `Its redo records are already on ${copies}. A node that is down keeps its data.`;
  if (group.writesOk || stepActKind(act) === 'repair')
    return {
      id: 'step.stays-durable',
      headline: `${result}: this write ${stays}.`,
      detail,
      claim: { isDurable: true },
    };
  const left = group.healthy === 0 ? 'No nodes' : capitalize(spellCount(group.healthy, 'node'));
  return {
    id: 'step.last-durable',
    headline: `${left} left: writes stop, but this one ${stays}.`,
    detail,
    claim: { isDurable: true, liveSegments: group.healthy, canWrite: false },
  };
}

/** Returns the caption for the followed write's current step. */
export function writeStepCaption(moment: WriteMoment): Caption {
  const { request: write, act } = moment;
  const outcome = writeOutcome(write);
  const prefix = act ? `${describeActResult(moment, act)}. ` : '';
  if (outcome === 'unchanged')
    return {
      id: 'step.unchanged',
      headline: `${prefix}This statement changed no row.`,
      detail: 'There is nothing to commit.',
      claim: { batchesSent: 0 },
    };
  if (outcome === 'failed')
    return {
      id: 'step.failed',
      headline: `${prefix}This write failed, and changed nothing.`,
      detail: write.reply?.problem ?? '',
      claim: { isCommitted: false },
    };
  return withActClaim(moment, progressCaption(moment));
}

function progressCaption(moment: WriteMoment): Caption {
  const { request: write, act, isStuck } = moment;
  const kind = write.steps.at(-1)?.kind;
  if (isLossStep(kind) && !act && !isStuck) return lossStepCaption(moment, kind);
  if (hasLostWriter(write) || !write.isAccepted || (hasNoWriter(moment) && (act || isStuck)))
    return failoverCaption(moment);
  if (isStuck)
    return withActResult(moment, (awaitsGossip(write) ? openGapCaption : stuckCaption)(moment));
  return act ? actCaption(moment, act) : stageCaption(moment);
}

/** The captions of a write's stages, from its statement to its commit. */

import { segmentsWithPage } from '../../../../analysis/requests/row/coalescing.ts';
import { rowChangeOf } from '../../../../analysis/requests/row/row-change.ts';
import { writtenValueOf } from '../../../../analysis/requests/row/written-value.ts';
import type { WriteLifecycle } from '../../../../analysis/requests/write/write-lifecycle.ts';
import { isConsoleSession } from '../../../../sim/database/statements/connections.ts';
import { hostOf } from '../../../../status/components/groups.ts';
import { hasManyNodes } from '../../../../status/components/nodes.ts';
import { formatList, spellCount } from '../../../../text/format.ts';
import type { StepCaption } from '../../library/step.ts';
import { COMMITTED, IN_MEMORY, QUORUM, REDO_SENT, STORED } from '../../library/write.ts';
import { failoverCaption } from '../failover-captions.ts';
import { describeGaps } from '../loss-captions.ts';
import type { WriteMoment } from '../step-moment.ts';
import { progressInGroup } from '../write-acks.ts';
import { describeRule, spansGroups, withDisksLeft } from './clauses.ts';

function statementKindText({ statement }: WriteLifecycle): string {
  const verb = statement.kind.toUpperCase();
  return `${/^[IU]/.test(verb) ? 'an' : 'a'} ${verb}`;
}

/** Among many nodes, it matters most which of them get the records. */
function sentCaption(moment: WriteMoment): StepCaption {
  const { request: write, view, group } = moment;
  const caption = REDO_SENT.caption({ word: writtenValueOf(write) });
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
  if (rowChangeOf(write))
    return { ...IN_MEMORY.caption({ word: writtenValueOf(write), writer }), sql };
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
  const stored = STORED.caption({ word: writtenValueOf(write), node });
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
    word: writtenValueOf(write),
    onlyInLog: isOnlyInLog ? change : null,
  });
  return { ...caption, detail: caption.detail + describeGaps(moment) };
}

export function stageCaption(moment: WriteMoment): StepCaption {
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

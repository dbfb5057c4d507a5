import { findPageOwners } from '../../../analysis/cluster-model/pages/page-owners.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { findInstanceView, isNodeReachable } from '../../../status/components/nodes.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { capitalize, formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import type { CaptionText, QuestionMoment } from '../../kit/question.ts';
import { type ChosenPage, findChosenPage } from './chosen-page.ts';
import {
  groupList,
  groupName,
  groupsOn,
  hostsOf,
  justKilled,
  nodeList,
  pageName,
  recipientsText,
  secondRowText,
} from './recipients.ts';
import { locateLastWrittenRow, readPages, type WrittenRow } from './row-location.ts';
import { BLOG, type RowUpdate } from './run.ts';

const parts = ['nodes'] as const;

export const updateLine = ({ table, word }: RowUpdate): ActionLine => ({
  id: 'row.updating',
  headline:
    table === BLOG
      ? 'Same cluster, second database. Where does its write go?'
      : `Which storage nodes get ${quoteWord(word)}?`,
  claim: { canWrite: true, databases: 2 },
  subject: { parts },
});

export function killLine(act: Act, { view }: QuestionMoment): ActionLine | undefined {
  if (act.op !== 'crash') return undefined;
  const id = act.target;
  const question = findInstanceView(view, id) ? 'Does any page move?' : 'Which groups lose a copy?';
  return {
    id: 'row.killing',
    headline: `${id === 'W' ? 'The writer' : id} is down. ${question}`,
    claim: { down: [id] },
    subject: { parts: [`machine:${id}`] },
  };
}

const databasesText = (own: WrittenRow, row: WrittenRow): CaptionText => ({
  id: 'row.databases',
  step: 'Databases',
  claim: { databases: 2, writtenGroup: own.group.id, showsText: [own.database, row.database] },
  headline: 'Two databases in one cluster share its groups.',
  detail: `The ${row.database}’s ${pageName(row)} is beside your ${own.database}’s ${pageName(own)}. Another cluster would have its own volume and groups.`,
  subject: { parts, label: 'pages of both databases', phrase: 'share its groups' },
});

function chosenText(moment: QuestionMoment, { page, group }: ChosenPage): CaptionText {
  const hosts = hostsOf(group);
  const owner = readPages(moment, findPageOwners).get(page);
  const nodes = spellCount(hosts.length, 'node');
  return {
    id: 'row.chosen',
    claim: {
      pageLocation: { page, group: group.id, nodes: hosts.length },
      showsWires: hosts.length,
    },
    headline: `Page ${page} is in ${groupName(group)}, on these ${nodes}.`,
    detail: `${owner ? `It is part of ${owner.database}.${owner.table}` : 'No table uses it'}. Its changes go only to ${formatList(hosts)}.`,
    subject: { parts, label: `the copies of page ${page}`, phrase: `these ${nodes}` },
  };
}

function outageText({ view }: QuestionMoment, down: readonly string[]): CaptionText {
  const damaged = groupsOn(view, down);
  const names = capitalize(nodeList(down));
  const affected =
    damaged.length < view.groups.length ? `Only ${groupList(damaged)}` : 'All groups';
  return {
    id: 'row.outage',
    claim: { down, damagedGroups: damaged.map(({ id }) => id), canWrite: true },
    headline: `${names} ${plural(down.length, 'is', 'are')} down, and writes continue.`,
    detail: `${affected} had copies there. Each group still has a write quorum.`,
    subject: {
      parts: partsOf('machine', down),
      label: 'unavailable copies',
      phrase: names,
    },
  };
}

const instanceDownText = (id: string): CaptionText => ({
  id: 'row.instance-down',
  claim: { down: [id], canWrite: true },
  headline: `${id === 'W' ? 'The old writer' : id} is down, and no page has moved.`,
  detail: 'Instances only cache pages. The protection groups stay on their storage nodes.',
  subject: { parts: [`machine:${id}`], label: 'held only a cache', phrase: 'is down' },
});

function writtenText(moment: QuestionMoment, first: WrittenRow | undefined): CaptionText {
  const row = locateLastWrittenRow(moment);
  if (!first || !row)
    return {
      id: 'row.waiting',
      claim: { isClientWaiting: false, hasWriter: true },
      headline: 'The writer is ready for your next UPDATE.',
      detail: 'Which storage nodes will get its redo records?',
    };
  if (row.database === BLOG.database) return databasesText(first, row);
  const count = spellNumber(row.group.segments.length);
  if (row.key !== first.key)
    return {
      ...secondRowText(moment, first, row),
      subject: {
        parts,
        label: `the nodes of ${groupName(row.group)}`,
        phrase: 'This row’s redo',
      },
    };
  const text = recipientsText(moment, row, quoteWord(row.word));
  if (moment.write?.groups.length !== 1) return text;
  const down = hostsOf(row.group).filter((id) =>
    moment.view.hosts.some((host) => host.id === id && !isNodeReachable(host)),
  );
  return {
    ...text,
    detail:
      down.length > 0
        ? `Only they hold its ${pageName(row)}. ${capitalize(nodeList(down))} cannot receive it, but the others make a write quorum.`
        : `Only they hold its ${pageName(row)}. Choose any other page to see its nodes.`,
    subject: {
      parts,
      label: `the nodes with your ${pageName(row)}`,
      phrase: `${count} of the ${moment.view.hosts.length}`,
    },
  };
}

/** Describes what the reader did last: choose a page, kill a node, or write. `first` is their own row. */
export function latestText(moment: QuestionMoment, first: WrittenRow | undefined): CaptionText {
  const written = writtenText(moment, first);
  const step = written.step ? { step: written.step } : {};
  const chosen = findChosenPage(moment);
  if (chosen) return { ...chosenText(moment, chosen), ...step };
  const down = justKilled(moment);
  const [id] = down;
  if (id === undefined) return written;
  return {
    ...(findInstanceView(moment.view, id) ? instanceDownText(id) : outageText(moment, down)),
    ...step,
  };
}

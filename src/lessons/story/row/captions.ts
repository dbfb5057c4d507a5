import type { Act } from '../../../sim/aurora/intervention.ts';
import { findInstanceView, isHostReachable } from '../../../status/components/nodes.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { capitalize, formatCount, plural, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import type { CaptionText, QuestionMoment } from '../../kit/question.ts';
import { grownText, latestGrowth } from './growth.ts';
import {
  groupName,
  groupsOn,
  hostsOf,
  justKilled,
  nodeList,
  pageName,
  recipientsText,
  secondRowText,
} from './recipients.ts';
import { locateLastWrittenRow, type WrittenRow } from './row-location.ts';
import { type RowUpdate, STOCK } from './run.ts';

const parts = ['nodes', 'wires', 'messages:redo', 'messages:ack', 'count', 'page:W'] as const;

export const updateLine = ({ table, word }: RowUpdate): ActionLine => ({
  id: 'row.updating',
  headline:
    table === STOCK
      ? 'Same cluster, second database. Where does its write go?'
      : `Which storage nodes get ${quoteWord(word)}?`,
  claim: { canWrite: true, databases: { min: 2 } },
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
  claim: {
    databases: { min: 2 },
    writtenGroup: own.group.id,
    showsText: [own.database, row.database],
  },
  headline: 'A cluster’s databases share its groups.',
  detail: `This ${row.database} row is in ${groupName(row.group)} too. A group holds only 10\u00a0GB, so more data needs more groups.`,
  more: ['The same six nodes get both rows’ redo. Another cluster would have its own volume.'],
  subject: { parts, phrase: 'share its groups' },
});

function outageText({ view }: QuestionMoment, down: readonly string[]): CaptionText {
  const damaged = groupsOn(view, down);
  const names = capitalize(nodeList(down));
  const affected =
    damaged.length < view.groups.length
      ? `Only ${formatCount(damaged.length, 'group')}`
      : 'All groups';
  return {
    id: 'row.outage',
    claim: { down, damagedGroups: damaged.map(({ id }) => id), canWrite: true },
    headline: `${names} ${plural(down.length, 'is', 'are')} down, and writes continue.`,
    detail: `${affected} had copies there. Each group still has a write quorum.`,
    subject: {
      parts: partsOf('machine', down),
      phrase: names,
    },
  };
}

const instanceDownText = (id: string): CaptionText => ({
  id: 'row.instance-down',
  claim: { down: [id], canWrite: true },
  headline: `${id === 'W' ? 'The old writer' : id} is down, and no page has moved.`,
  detail: 'Instances only cache pages. The protection groups stay on their storage nodes.',
  subject: { parts: [`machine:${id}`], phrase: 'is down' },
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
  if (row.database === STOCK.database) return databasesText(first, row);
  const count = spellNumber(row.group.segments.length);
  if (row.key !== first.key)
    return {
      ...secondRowText(moment, first, row),
      subject: {
        parts,
        phrase: 'This row’s redo',
      },
    };
  const text = recipientsText(moment, row, quoteWord(row.word));
  if (moment.write?.groups.length !== 1) return text;
  const down = hostsOf(row.group).filter((id) => !isHostReachable(moment.view, id));
  return {
    ...text,
    detail:
      down.length > 0
        ? `Only they hold its ${pageName(row)}. ${capitalize(nodeList(down))} cannot receive it, but the others make a write quorum.`
        : `Only they hold ${groupName(row.group)}, which has its ${pageName(row)}. The other ${moment.view.hosts.length - row.group.segments.length} are sent nothing.`,
    subject: {
      parts,
      phrase: `${count} of the ${moment.view.hosts.length}`,
    },
  };
}

export function killedText(moment: QuestionMoment): CaptionText | null {
  const down = justKilled(moment);
  const [id] = down;
  if (id === undefined) return null;
  return findInstanceView(moment.view, id) ? instanceDownText(id) : outageText(moment, down);
}

/** Describes what the reader did last: kill a node, or write. `first` is their own row. */
export function latestText(moment: QuestionMoment, first: WrittenRow | undefined): CaptionText {
  const written = writtenText(moment, first);
  const killed = killedText(moment);
  return killed ? { ...killed, ...(written.step && { step: written.step }) } : written;
}

export function afterGrowthText(moment: QuestionMoment): CaptionText {
  const [growth, groups] = [latestGrowth(moment), moment.view.groups.length];
  if (growth) return grownText(moment, growth);
  return (
    killedText(moment) ?? {
      id: 'row.larger',
      claim: { groups },
      headline: `The volume now has ${groups} protection groups.`,
      detail: 'No existing data has moved.',
    }
  );
}

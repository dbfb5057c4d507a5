/** The captions of the twelve-node run, one for each `Stage`. */
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { capitalize, formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import type { CaptionText, QuestionAction, QuestionCaption, QuestionMoment } from '../question.ts';
import { insertControls, insertIntoGroup } from './insert-actions.ts';
import type { InsertedRow } from './row-location.ts';
import { BLOG, SHOP } from './runs.ts';
import { downMembers, hostsOf, nodesSentNothing, type Stage } from './stage.ts';

/** The node to kill, unless the user's own kills have left one of its groups no node to spare. */
export const SUGGESTED_VICTIM = 'A1';
/** More nodes than this are counted instead of named. */
const MAX_NAMED_NODES = 3;

/** A non-breaking space keeps each name and its number on one line. */
const groupName = ({ id }: { readonly id: number }): string => `PG\u00a0${id}`;
const pageName = ({ leaf }: InsertedRow): string => `page\u00a0${leaf.no}`;
const groupList = (groups: readonly GroupView[]): string => formatList(groups.map(groupName));

const nodeList = (ids: readonly string[]): string =>
  ids.length > MAX_NAMED_NODES ? spellCount(ids.length, 'node') : formatList(ids);

const sharesNodes = (a: GroupView, b: GroupView): boolean =>
  hostsOf(a).some((id) => hostsOf(b).includes(id));

export function countRunningSegments(view: ClusterView, group: GroupView): number {
  const down = downMembers(view);
  return hostsOf(group).filter((id) => !down.includes(id)).length;
}

/** Says where the latest write's redo went. */
function recipientsText(moment: QuestionMoment, row: InsertedRow, subject: string): CaptionText {
  const { view, write } = moment;
  const idleCount = nodesSentNothing(moment).length;
  const count = spellNumber(view.hosts.length - idleCount);
  const down = downMembers(view).filter((id) => hostsOf(row.group).includes(id));
  const cause =
    (write?.groups.length ?? 0) > 1
      ? `The row is on ${pageName(row)}, in ${groupName(row.group)}, but the insert also changed pages in other groups.`
      : `They hold ${groupName(row.group)}, which has the row’s ${pageName(row)}.`;
  const sentences = [
    cause,
    idleCount > 0 && `The writer sends the other ${spellNumber(idleCount)} nothing.`,
    down.length > 0 && `${capitalize(nodeList(down))} ${plural(down.length, 'is', 'are')} down.`,
  ];
  return {
    headline: `${subject} goes to ${count} of the ${view.hosts.length} storage nodes.`,
    detail: sentences.filter(Boolean).join(' '),
  };
}

function restartAction(view: ClusterView): QuestionAction {
  const down = downMembers(view);
  return {
    label: `Restart ${nodeList(down)}`,
    acts: down.map((target) => ({ op: 'restore', target })),
  };
}

/** Suggests a kill that leaves every group its write quorum. If there is none, restarts come first. */
function killAction(view: ClusterView): QuestionAction {
  const down = downMembers(view);
  const isSpare = (id: string): boolean => {
    const groups = view.groups.filter((group) => hostsOf(group).includes(id));
    return (
      groups.length > 0 &&
      !down.includes(id) &&
      groups.every((group) => countRunningSegments(view, group) > minQuorumSize(group.write))
    );
  };
  const target = [SUGGESTED_VICTIM, ...view.hosts.map(({ id }) => id)].find(isSpare);
  return target
    ? { label: `Kill ${target}`, acts: [{ op: 'crash', target }] }
    : restartAction(view);
}

function secondRowText(moment: QuestionMoment, first: InsertedRow, row: InsertedRow): CaptionText {
  const text = recipientsText(moment, row, 'This row’s redo');
  if (sharesNodes(first.group, row.group) || moment.write?.groups.length !== 1) return text;
  return {
    ...text,
    headline: `This row’s redo goes to another ${spellNumber(row.group.segments.length)} nodes.`,
  };
}

function nodeDownText(view: ClusterView): CaptionText {
  const down = downMembers(view);
  const isAffected = (group: GroupView): boolean => hostsOf(group).some((id) => down.includes(id));
  const affected = view.groups.filter(isAffected);
  const others = view.groups.filter((group) => !isAffected(group));
  const subject = `${capitalize(nodeList(down))} ${plural(down.length, 'is', 'are')} down.`;
  if (others.length === 0)
    return {
      headline: `${subject} That affects every group.`,
      detail: 'Each group has lost a segment or two, but keeps its write quorum.',
    };
  return {
    headline: `${subject} That affects only ${groupList(affected)}.`,
    detail: `Each of those still has a write quorum. ${groupList(others)} ${plural(others.length, 'has', 'have')} no segment on ${plural(down.length, 'that node', 'those nodes')}, and lost nothing.`,
  };
}

function sharedSegmentsText(previous: InsertedRow, row: InsertedRow): CaptionText {
  const isShared = previous.group.id === row.group.id;
  return {
    headline: isShared
      ? `The write to ${row.database} goes to the same segments.`
      : `The write to ${row.database} goes to ${groupName(row.group)}.`,
    detail: `${isShared ? `Both are in the log of ${groupName(row.group)}. ` : ''}Storage is divided by page, not by database or table.`,
  };
}

const TWO_DATABASES: CaptionText = {
  headline: 'Several databases share the same segments.',
  detail: `This cluster has two, ${SHOP.database} and ${BLOG.database}. A table takes free pages anywhere in the volume, so one segment holds pages of both.`,
};

export function twelveNodeCaption(moment: QuestionMoment, { name, rows }: Stage): QuestionCaption {
  const { view } = moment;
  const row = rows.at(-1);
  if (!row)
    return {
      headline: 'Insert a word as a row.',
      detail: `This volume’s ${spellCount(view.groups.length, 'protection group')} are spread over ${view.hosts.length} storage nodes.`,
      ...insertControls(moment, 'Insert the row'),
    };
  const previous = rows.at(-2) ?? row;
  const answered = () => ({ ...insertControls(moment, 'Insert another row'), isAnswered: true });
  switch (name) {
    case 'second row':
      return { ...secondRowText(moment, previous, row), action: killAction(view) };
    case 'node down':
      return { ...nodeDownText(view), action: restartAction(view) };
    case 'two databases':
      return {
        ...TWO_DATABASES,
        action: insertIntoGroup(moment, `Insert into ${BLOG.database}`, BLOG, () => true),
      };
    case 'blog row': {
      const isSameGroup = ({ id }: GroupView): boolean => id === row.group.id;
      return {
        headline: `The write to ${row.database} goes to ${groupName(row.group)}.`,
        detail: `It changes ${pageName(row)}, so that page’s segments get its redo. A database has no storage nodes of its own.`,
        action: insertIntoGroup(moment, `Insert into ${SHOP.database}`, SHOP, isSameGroup),
      };
    }
    case 'shop row':
      return { ...sharedSegmentsText(previous, row), ...answered() };
    case 'further row':
      return { ...recipientsText(moment, row, 'Your row’s redo'), ...answered() };
    default: {
      const isElsewhere = (group: GroupView): boolean => !sharesNodes(group, row.group);
      return {
        ...recipientsText(moment, row, 'Your row’s redo'),
        action: insertIntoGroup(moment, 'Insert a different row', SHOP, isElsewhere),
      };
    }
  }
}

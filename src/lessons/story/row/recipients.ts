/** Finds and words which storage nodes a write was sent to. */
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { millis } from '../../../sim/engine/time.ts';
import { findInstanceView, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { capitalize, formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import { joinSentences } from '../../captions/cluster/caption-parts.ts';
import { pastInterventions } from '../../kit/observations.ts';
import { untilReplies } from '../../kit/pause-conditions.ts';
import type { CaptionText, PauseCondition, QuestionMoment } from '../../kit/question.ts';
import type { WrittenRow } from './row-location.ts';

/** Plays on after the client's reply, so that the last acks can arrive. */
export const untilCommitted = (): PauseCondition => ({
  ...untilReplies(1, millis(20)),
  lingerUs: 1_000,
});

export const hostsOf = ({ segments }: GroupView): readonly string[] =>
  segments.map(({ host }) => host);

/** Returns the storage nodes that are down and still have a segment in a group. */
const downMembers = ({ hosts, groups }: ClusterView): readonly string[] =>
  hosts
    .filter(isDownOrDestroyed)
    .map(({ id }) => id)
    .filter((id) => groups.some((group) => hostsOf(group).includes(id)));

export const groupsOn = ({ groups }: ClusterView, nodes: readonly string[]): readonly GroupView[] =>
  groups.filter((group) => hostsOf(group).some((id) => nodes.includes(id)));

/**
 * Returns the instance that the latest act has killed, or else the storage nodes that are down. Once
 * the reader writes again, it returns none.
 */
export function justKilled(moment: QuestionMoment): readonly string[] {
  const act = pastInterventions(moment).at(-1)?.act;
  if (act?.op === 'sql') return [];
  const instance = act?.op === 'crash' && findInstanceView(moment.view, act.target);
  return instance && isDownOrDestroyed(instance) ? [instance.id] : downMembers(moment.view);
}

/** Returns the nodes that are in none of the protection groups that the latest write has changed. */
function nodesSentNothing({ view, write }: QuestionMoment): readonly string[] {
  const written = view.groups.filter(({ id }) => write?.groups.some((each) => each.id === id));
  const recipients = written.flatMap(hostsOf);
  if (recipients.length === 0) return [];
  return view.hosts.map(({ id }) => id).filter((id) => !recipients.includes(id));
}

/** More nodes than this are counted instead of named. */
const MAX_NAMED_NODES = 3;

/** A non-breaking space keeps each name and its number on one line. */
export const groupName = ({ id }: { readonly id: number }): string => `group\u00a0${id}`;
export const pageName = ({ leaf }: WrittenRow): string => `page\u00a0${leaf.no}`;

export const nodeList = (ids: readonly string[]): string =>
  ids.length > MAX_NAMED_NODES ? spellCount(ids.length, 'node') : formatList(ids);

export const sharesNodes = (a: GroupView, b: GroupView): boolean =>
  hostsOf(a).some((id) => hostsOf(b).includes(id));

/** Says where the latest write's redo went. */
export function recipientsText(
  moment: QuestionMoment,
  row: WrittenRow,
  subject: string,
): CaptionText {
  const { view, write } = moment;
  const idleCount = nodesSentNothing(moment).length;
  const count = spellNumber(view.hosts.length - idleCount);
  const down = downMembers(view).filter((id) => hostsOf(row.group).includes(id));
  const cause =
    (write?.groups.length ?? 0) > 1
      ? `The row is on ${pageName(row)}, in ${groupName(row.group)}, but the write also changed pages in other groups.`
      : `They hold protection ${groupName(row.group)}, which has the row’s ${pageName(row)}.`;
  const detail = joinSentences(
    cause,
    idleCount > 0 && `The writer sends the other ${spellNumber(idleCount)} nothing.`,
    down.length > 0 && `${capitalize(nodeList(down))} ${plural(down.length, 'is', 'are')} down.`,
  );
  return {
    id: 'row.recipients',
    step: 'Your row',
    claim: { recipients: view.hosts.length - idleCount, storageNodes: view.hosts.length },
    headline: `${subject} goes to ${count} of the ${view.hosts.length} storage nodes.`,
    detail,
  };
}

export function secondRowText(
  moment: QuestionMoment,
  first: WrittenRow,
  row: WrittenRow,
): CaptionText {
  const text = recipientsText(moment, row, 'This row’s redo');
  if (sharesNodes(first.group, row.group) || moment.write?.groups.length !== 1) return text;
  return {
    ...text,
    id: 'row.other-nodes',
    step: 'Another row',
    claim: { recipients: row.group.segments.length },
    headline: `This row’s redo goes to another ${spellNumber(row.group.segments.length)} nodes.`,
  };
}

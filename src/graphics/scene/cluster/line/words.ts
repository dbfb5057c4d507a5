import type { Wordings } from '../../../../analysis/cluster/model.ts';
import type { LineEntry } from '../../../../analysis/cluster/tiles/line-model.ts';
import { formatCount, formatList, plural } from '../../../../text/format.ts';
import { recordWordings } from '../values/word.ts';

export const MAX_CARDS = 4;

/** Returns the first entries. A followed write that is further back takes the last one's card. */
export function shownEntries(line: readonly LineEntry[], count: number): readonly LineEntry[] {
  const followed = count > 1 && line.slice(count).find(({ isFollowed }) => isFollowed);
  return followed ? [...line.slice(0, count - 1), followed] : line.slice(0, count);
}

export function formatAcks({ state, acks, needed }: LineEntry): string {
  if (state === 'acked') return 'has its acks';
  return needed === null ? formatCount(acks, 'ack') : `${acks} of ${needed} acks`;
}

export const entryWordings = ({ value, isCommit }: LineEntry): Wordings =>
  value === undefined ? [isCommit ? 'commit' : 'redo'] : recordWordings(value);

/** Sums up the commits behind the first, where there is no space for their cards. */
export function laterWordings(later: readonly LineEntry[]): Wordings {
  const count = later.length;
  const acked = later.filter(({ state }) => state === 'acked').length;
  const waiting = `${count} more ${plural(count, 'waits', 'wait')}`;
  if (acked < count) return [`${waiting}, ${acked} with enough acks`, waiting];
  const fate = (subjects: number) => plural(subjects, 'has acks, but waits', 'have acks, but wait');
  const groups = [...new Set(later.map(({ group }) => group))];
  return [
    `${plural(groups.length, 'group')} ${groups.join(', ')} ${fate(groups.length)}`,
    `${count} later ${plural(count, 'commit')} ${fate(count)}`,
    `${count} more ${fate(count)}`,
    waiting,
  ];
}

export function describeLine(line: readonly LineEntry[]): string {
  const shown = shownEntries(line, MAX_CARDS).map(
    (entry) => `${entryWordings(entry)[0]} in group ${entry.group} (${formatAcks(entry)})`,
  );
  const rest = line.length > shown.length ? [`${line.length - shown.length} more`] : [];
  return `Waiting in log order: ${formatList([...shown, ...rest])}. A commit returns once it and every earlier record have a write quorum.`;
}

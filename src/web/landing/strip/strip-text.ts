import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import { formatSpan } from '../../../analysis/account/words/duration.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';
import { type Piece, piecesOf } from './pieces.ts';

export type Requests = 'writes' | 'reads';

/**
 * Returns a stretch's labels, longest first. A tall lane may break one at its newline. A latency is
 * never a bare number, which could be taken for the length of the stretch.
 */
export function stretchLabels(stretch: Piece, requests: Requests): readonly string[] {
  const { kind, count, medianWaitUs } = stretch;
  if (kind === 'blocked') return ['cannot\ncommit'];
  if (kind === 'stopped') return outageLabels(stretch, requests);
  const noun = requests === 'writes' ? 'commit' : 'read';
  if (kind === 'none')
    return [stretch.waitsForLock ? 'waiting for a lock' : emptyLabel(stretch, noun)];
  const word = kind === 'few' ? formatCount(count, noun) : kind;
  if (medianWaitUs === null) return [word];
  const wait = formatSpan(medianWaitUs);
  if (kind === 'normal') return [`${wait} per ${noun}`, `${wait}\neach`];
  if (kind === 'slower') return [`slower: ${wait} per ${noun}`, `slower:\n${wait} each`, word];
  return [count === 1 ? `${word}, in ${wait}` : `${word}, ${wait} each`, word];
}

/** At the end of the account, a request may still be on its way. */
const emptyLabel = ({ isOpen }: Piece, noun: string): string =>
  isOpen ? 'none yet' : `no\n${noun}`;

function outageLabels(
  { fromUs, toUs, count, isOpen }: Piece,
  requests: Requests,
): readonly string[] {
  const length = formatSpan(toUs - fromUs);
  // Reads can fail at one replica while another one answers.
  const word = requests === 'reads' && count > 0 ? 'some stopped' : 'stopped';
  return [`${word} for ${length}${isOpen ? ' so far' : ''}`, `${word}\n${length}`, length];
}

export const inOneLine = (label: string): string => label.replace('\n', ' ');

export const isLeftOut = ({ action }: AccountEntry): boolean =>
  action !== null && action.status !== 'applied';

export const entryLabel = (entry: AccountEntry): string =>
  `${isLeftOut(entry) ? 'left out: ' : entry.isAhead ? 'scheduled: ' : ''}${entry.label}`;

const MAX_TOOLTIP_ENTRIES = 6;

export function describeEntries(entries: readonly AccountEntry[]): readonly string[] {
  const lines = entries.map((entry) => `${formatClockTime(entry.at.timeUs)}: ${entryLabel(entry)}`);
  const rest = lines.splice(MAX_TOOLTIP_ENTRIES);
  return rest.length > 0 ? [...lines, `and ${rest.length} more`] : lines;
}

/** Says what clients experienced at a time, and which entry came last before it. */
export function describeTime(account: Account | null, us: Micros): readonly string[] {
  if (!account) return [];
  const entry = account.entries.findLast((each) => each.at.timeUs <= us && !isLeftOut(each));
  const lanes = (['writes', 'reads'] as const).flatMap((requests) => {
    const stretch = piecesOf(account[requests]).findLast(({ fromUs }) => fromUs <= us);
    if (!stretch) return [];
    const label = inOneLine(stretchLabels(stretch, requests)[0] ?? '');
    return `${requests}: ${label}`;
  });
  return entry ? [`after “${entry.title}”`, ...lanes] : lanes;
}

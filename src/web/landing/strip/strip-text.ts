import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import type { Stretch } from '../../../analysis/account/clients/experience.ts';
import { formatSpan } from '../../../analysis/account/words/duration.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';

export type Requests = 'writes' | 'reads';

/**
 * Returns a stretch's labels, longest first. A tall lane may break one at its newline. A latency is
 * never a bare number, which could be taken for the length of the stretch.
 */
export function stretchLabels(stretch: Stretch, requests: Requests): readonly string[] {
  const { kind, fromUs, toUs, count, medianWaitUs, isOpen } = stretch;
  if (kind === 'none') return [stretch.waitsForLock ? 'waiting\nfor a lock' : `no\n${requests}`];
  if (kind === 'stopped') {
    const length = formatSpan(toUs - fromUs);
    // Reads can fail at one replica while another one answers.
    const word = requests === 'reads' && count > 0 ? 'some stopped' : 'stopped';
    return [`${word}\nfor ${length}${isOpen ? ' so far' : ''}`, `${word}\n${length}`];
  }
  const noun = requests === 'writes' ? 'commit' : 'read';
  const word = kind === 'few' ? formatCount(count, noun) : kind;
  if (medianWaitUs === null) return [word];
  const wait = formatSpan(medianWaitUs);
  if (kind === 'normal') return [`${wait}\nper ${noun}`, `${wait}\neach`];
  if (kind === 'slower') return [`slower:\n${wait} per ${noun}`, `slower:\n${wait} each`, word];
  return [`${word},\n${count === 1 ? `in ${wait}` : `${wait} each`}`, word.replace(' ', '\n')];
}

export const inOneLine = (label: string): string => label.replace('\n', ' ');

export const isLeftOut = ({ action }: AccountEntry): boolean =>
  action !== null && action.status !== 'applied';

export const entryLabel = (entry: AccountEntry): string =>
  `${isLeftOut(entry) ? 'left out: ' : entry.isAhead ? 'scheduled: ' : ''}${entry.label}`;

/** Says what clients experienced at a time, and which entry came last before it. */
export function describeTime(account: Account | null, us: Micros): readonly string[] {
  if (!account) return [];
  const entry = account.entries.findLast((each) => each.at.timeUs <= us && !isLeftOut(each));
  const lanes = (['writes', 'reads'] as const).flatMap((requests) => {
    const stretch = account[requests].findLast(({ fromUs }) => fromUs <= us);
    if (!stretch) return [];
    const label = inOneLine(stretchLabels(stretch, requests)[0] ?? '');
    return stretch.kind === 'none' ? label : `${requests}: ${label}`;
  });
  return entry ? [`after “${entry.title}”`, ...lanes] : lanes;
}

import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import {
  type Commit,
  type Detour,
  wholeWaitUs,
} from '../../../analysis/account/clients/experience.ts';
import { type Piece, piecesOf } from '../../../analysis/account/clients/pieces.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { listFailures } from '../../../analysis/account/words/read-routes.ts';
import { formatSilence, nameSilentReplicas } from '../../../analysis/account/words/read-stops.ts';
import { describePhase, describePhases } from '../../../analysis/failover/phases.ts';
import type { FirstRequest } from '../../../analysis/metrics/first-requests.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';
import { formatClockTime, formatSpan } from '../../../text/time.ts';

export type Requests = 'writes' | 'reads';

/**
 * Returns a troubled stretch's labels, longest first. A tall lane may break one at its newline. A
 * latency is never a bare number, which could be taken for the length of the stretch.
 */
export function stretchLabels(stretch: Piece, requests: Requests): readonly string[] {
  const { kind, medianWaitUs } = stretch;
  if (kind === 'blocked') return ['cannot\ncommit'];
  if (kind === 'stopped') return outageLabels(stretch, requests);
  if (stretch.detours) return detourLabels(stretch.detours);
  if (stretch.waitsForLock) return ['waiting for a lock'];
  if (stretch.onlyFails) return ['every write failed', 'failed'];
  if (kind !== 'slower' || medianWaitUs === null) return [];
  const wait = formatSpan(medianWaitUs);
  return [`slower: ${wait} per commit`, `slower:\n${wait} each`, `${wait}\neach`];
}

function describeStop({ caveat, phases }: Piece, label: string): string {
  const length = label.replace('*', '') + (caveat ? `, ${caveat}` : '');
  return phases ? `${length}: ${describePhases(phases)}` : length;
}

/** Returns nothing for an idle time. */
function describeStretch(stretch: Piece, requests: Requests): string | undefined {
  const { count, medianWaitUs } = stretch;
  const [label] = stretchLabels(stretch, requests);
  if (label && requests === 'writes' && stretch.kind === 'stopped')
    return describeStop(stretch, label);
  if (label || count === 0) return label && inOneLine(label);
  const total = formatCount(count, requests === 'writes' ? 'commit' : 'read');
  if (medianWaitUs === null) return total;
  return `${total}, ${count > 1 ? 'each in about' : 'in'} ${formatSpan(medianWaitUs)}`;
}

export const describeCommit = (commit: Commit): string =>
  `a write, committed in ${formatSpan(wholeWaitUs(commit))}`;

export function describeBar(requests: readonly FirstRequest[], us: Micros): string {
  const request = requests.find(({ fromUs, toUs }) => fromUs <= us && us <= toUs);
  if (!request) return '';
  const { names, isOpen, isRead, waitUs } = request;
  const ending = `${isRead ? 'answered' : 'committed'} in ${formatSpan(waitUs)}`;
  return `${names[0]}, ${isOpen ? 'under way' : ending}`;
}

function detourLabels(detours: readonly Detour[]): readonly string[] {
  const silence = `${nameSilentReplicas(detours)} silent for ${formatSilence(detours)}`;
  return [`moved to the writer (${silence})`, 'moved to the writer', 'moved'];
}

function outageLabels(
  { fromUs, toUs, count, isOpen, isAbandoned, caveat }: Piece,
  requests: Requests,
): readonly string[] {
  // No read followed, so the stretch ends before the outage may have.
  if (requests === 'reads' && isAbandoned) return ['some failed', 'failed'];
  // The caveat of a stop of writes is the strip's footnote.
  const hasFootnote = requests === 'writes' && caveat;
  const length = formatSpan(toUs - fromUs) + (hasFootnote ? '*' : '');
  // Reads can fail at one replica while another one answers.
  const word = requests === 'writes' ? 'stopped' : count > 0 ? 'some stopped' : 'no reads';
  const full = `${word} for ${length}${isOpen ? ' so far' : ''}`;
  return [
    ...(caveat && !hasFootnote ? [`${full}, ${caveat}`] : []),
    full,
    `${word}\n${length}`,
    word === 'no reads' ? word : length,
  ];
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

const countFailures = (account: Account, { fromUs, toUs, isOpen }: Piece): number =>
  listFailures(account).filter(({ timeUs }) => fromUs <= timeUs && (isOpen || timeUs < toUs))
    .length;

/** Says what clients experienced at a time, and which entry came last before it. */
export function describeTime(
  account: Account | null,
  us: Micros,
  mysql: MysqlAccount | null = null,
): readonly string[] {
  if (!account) return [];
  const entry = account.entries.findLast((each) => each.at.timeUs <= us && !isLeftOut(each));
  const describeLane = (stretches: Account['writes'], requests: Requests, owner = '') => {
    const stretch = piecesOf(stretches).findLast(({ fromUs }) => fromUs <= us);
    const text = stretch && describeStretch(stretch, requests);
    const failed = requests === 'reads' && stretch ? countFailures(account, stretch) : 0;
    const facts = [text?.replace(/^no reads/, 'stopped'), failed > 0 && `${failed} failed`]
      .filter(Boolean)
      .join(', ');
    return facts ? [`${owner}${requests}: ${facts}`] : [];
  };
  const lanes = [
    ...describeLane(account.writes, 'writes'),
    ...(mysql ? [] : describeLane(account.reads, 'reads')),
    ...(mysql && us <= mysql.untilUs ? describeLane(mysql.writes, 'writes', 'MySQL’s ') : []),
    ...(account.repairPhases ?? [])
      .filter(({ fromUs, toUs, isOpen }) => fromUs <= us && (isOpen || us < toUs))
      .map((phase) => `repair: ${describePhase(phase)}`),
  ];
  return entry ? [`after “${entry.title}”`, ...lanes] : lanes;
}

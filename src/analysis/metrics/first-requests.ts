/** Finds the request that shows an action's result. The time axis widens it, and draws it as a bar. */

import type { Micros, Position } from '../../sim/engine/time.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { bareWord, quoteWord } from '../../text/word.ts';
import type { Account, AccountEntry } from '../account/account.ts';
import { type Commit, wholeWaitUs } from '../account/clients/experience.ts';
import { isRed, piecesOf } from '../account/clients/pieces.ts';
import { firstSentAfter, sampleAt } from '../account/clients/series.ts';
import type { MysqlAccount } from '../account/mysql/mysql-account.ts';
import type { Period } from '../events/period.ts';

/** It lasts from its last attempt until its answer. While it is open, it has none. */
export interface FirstRequest extends Period {
  readonly isRead: boolean;
  /** The client's wait over all attempts. */
  readonly waitUs: Micros;
  /** True if that wait is far beyond any healthy one. */
  readonly isHeld: boolean;
  /** The longest comes first. */
  readonly names: readonly string[];
  /** True for the action's own statement, as opposed to a write that merely follows the action. */
  readonly isOwn: boolean;
}

const WRITE_NAMES = ['one write', 'write'];
const READ_NAMES = ['one read', 'read'];

function ownNames({ action, keywords = [] }: AccountEntry): readonly string[] {
  const word = action?.word;
  const own = word ? [quoteWord(word), bareWord(word)] : keywords.length === 1 ? keywords : [];
  return [...own, ...WRITE_NAMES];
}

const isRedDuring = (stretches: Account['writes'], fromUs: Micros, toUs: Micros): boolean =>
  piecesOf(stretches).some(
    (each) => isRed(each) && each.fromUs <= toUs && (each.isOpen || fromUs < each.toUs),
  );

/** An outage has room of its own, so a write that it holds up is passed over. */
const endsOutage = ({ writes }: Account, { sentUs, timeUs }: Commit): boolean =>
  writes.some(({ kind, toUs }) => kind === 'stopped' && sentUs < toUs && toUs <= timeUs);

function committed({ waits }: Account, commit: Commit): FirstRequest {
  const waitUs = wholeWaitUs(commit);
  return {
    fromUs: commit.sentUs,
    toUs: commit.timeUs,
    isOpen: false,
    isRead: false,
    waitUs,
    isHeld: waitUs >= waits.limitUs,
    names: WRITE_NAMES,
    isOwn: false,
  };
}

/** Describes a read, or a request that still waits. If it is held up, the red marks show it instead. */
function uncommitted(
  account: Account,
  isRead: boolean,
  fromUs: Micros,
  answeredUs?: Micros,
): FirstRequest | undefined {
  const toUs = answeredUs ?? account.untilUs;
  const waitUs = toUs - fromUs;
  const stretches = isRead ? account.reads : account.writes;
  if (waitUs >= account.waits.limitUs || isRedDuring(stretches, fromUs, toUs)) return undefined;
  const [isOpen, names] = [answeredUs === undefined, isRead ? READ_NAMES : WRITE_NAMES];
  return { fromUs, toUs, isOpen, isRead, waitUs, isHeld: false, names, isOwn: false };
}

function ownCommit(account: Account, at: Position): FirstRequest | undefined {
  const commit = sampleAt(account.commits, at);
  const isShown = commit?.timeUs === at.timeUs && !endsOutage(account, commit);
  return isShown ? committed(account, commit) : undefined;
}

/** Returns nothing for a statement that failed or lost its connection. */
function ownRequest(account: Account, entry: AccountEntry): FirstRequest | undefined {
  const { action, answer, keywords = [] } = entry;
  if (answer === undefined) return undefined;
  if (answer?.outcome === 'committed') return ownCommit(account, answer.at);
  const endUs = answer?.at.timeUs ?? account.untilUs;
  const sentUs = action?.interventions.findLast(
    ({ act, at }) => act.op === 'sql' && at.timeUs <= endUs,
  )?.at.timeUs;
  if (sentUs === undefined) return undefined;
  const isRead = keywords.length > 0 && keywords.every((each) => each === 'SELECT');
  if (answer)
    return isRead && answer.outcome === 'rows'
      ? uncommitted(account, true, sentUs, endUs)
      : undefined;
  const isWaiting = isRead || (account.waits.oldestUs ?? Infinity) <= sentUs;
  return isWaiting ? uncommitted(account, isRead, sentUs) : undefined;
}

function firstWriteFrom(account: Account, fromUs: Micros): FirstRequest | undefined {
  const { commits, waits } = account;
  const commit = firstSentAfter(commits, endOfInstant(fromUs));
  if (commit)
    return endsOutage(account, commit)
      ? firstWriteFrom(account, commit.timeUs)
      : committed(account, commit);
  const sentUs = waits.oldestUs ?? -1;
  return sentUs >= fromUs ? uncommitted(account, false, sentUs) : undefined;
}

/** Returns the action's own statement, or else the first write after it. */
export function firstRequestOf(account: Account, entry: AccountEntry): FirstRequest | undefined {
  const own = ownRequest(account, entry);
  if (!own) return firstWriteFrom(account, entry.at.timeUs);
  return { ...own, isOwn: true, names: own.isRead ? own.names : ownNames(entry) };
}

/** Returns the same write on MySQL, if that committed it without being held up. */
export function counterpartOf(
  request: FirstRequest,
  { commits, writes }: MysqlAccount,
  limitUs: Micros,
): FirstRequest | undefined {
  const { fromUs, isRead } = request;
  const indexAfter = (us: Micros): number => commits.firstIndex(({ timeUs }) => timeUs > us);
  const toUs = commits
    .slice(indexAfter(fromUs), indexAfter(fromUs + limitUs))
    .find(({ sentUs }) => sentUs === fromUs)?.timeUs;
  return isRead || toUs === undefined || isRedDuring(writes, fromUs, toUs)
    ? undefined
    : { ...request, toUs, isOpen: false, waitUs: toUs - fromUs, isHeld: false };
}

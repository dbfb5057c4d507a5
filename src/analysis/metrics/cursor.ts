import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import type { Account } from '../account/account.ts';
import type { Commit } from '../account/clients/experience.ts';
import { countUntil } from '../account/clients/series.ts';
import { changeTimesOf } from './changes.ts';

/** A moment of the tracks. If it was reached through a commit, it is that commit's. */
export interface Cursor {
  readonly timeUs: Micros;
  readonly commit: Commit | undefined;
}

type Move = readonly [unit: 'commit' | 'change' | 'end', direction: -1 | 1];

function nextCommit({ commits }: Account, from: Cursor | null, nowUs: Micros, direction: -1 | 1) {
  const count = countUntil(commits, from?.commit ?? endOfInstant(from?.timeUs ?? nowUs));
  // The first key reads the latest commit, whichever way it points.
  if (!from) return commits.at(Math.max(0, count - 1));
  if (direction > 0) return commits.at(count);
  return commits.at(count - (from.commit ? 2 : 1));
}

/** Moves from a cursor, or from the playhead at `nowUs`. Beyond the last commit, it moves by changes. */
export function moveCursor(
  account: Account,
  from: Cursor | null,
  nowUs: Micros,
  [unit, direction]: Move,
): Cursor {
  const commit = unit === 'commit' ? nextCommit(account, from, nowUs, direction) : undefined;
  if (commit) return { timeUs: commit.timeUs, commit };
  const [times, us] = [changeTimesOf(account), from?.timeUs ?? nowUs];
  const next =
    direction > 0 ? times.find((each) => each > us) : times.findLast((each) => each < us);
  const endUs = direction > 0 ? account.untilUs : 0;
  return { timeUs: unit === 'end' ? endUs : (next ?? endUs), commit: undefined };
}

/** Numbers repeat after a recovery has annulled transactions, but only one of each commits. */
export function findCommit({ commits }: Account, txn: number): Commit | undefined {
  for (let index = commits.length - 1; index >= 0; index--)
    if (commits.at(index)?.txn === txn) return commits.at(index);
  return undefined;
}

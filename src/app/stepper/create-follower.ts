import type { WithSteps } from '../../analysis/events/step.ts';
import type { Coalescing } from '../../analysis/requests/row/coalescing.ts';
import type { FollowedSelect } from '../../analysis/requests/row/followed-select.ts';
import type { WriteLifecycle } from '../../analysis/requests/write/write-lifecycle.ts';
import { usesOneRow } from '../../sim/database/workload.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { currentWorkload } from '../run/workload.ts';
import { statementIn } from '../tracing/find-statement.ts';
import { loneReadKind } from './read-word.ts';
import { RequestFollower } from './request-follower.ts';
import { RequestHistory } from './request-history.ts';
import {
  coalescingKind,
  type RequestKind,
  readKind,
  repeatKind,
  TYPED_SELECT,
  typedWriteKind,
  WRITE,
} from './request-kinds.ts';
import type { RequestRef } from './step-selection.ts';

export type Follower =
  RequestFollower<WriteLifecycle> | RequestFollower<FollowedSelect> | RequestFollower<Coalescing>;

/** Returns a follower of the last request, or null if there is none. */
export function createFollower(
  player: RunPlayer,
  requests: readonly RequestRef[],
): Follower | null {
  const latest = <Request extends WithSteps>(
    name: RequestRef['kind'],
    kind: RequestKind<Request>,
  ) => {
    const ref = requests.findLast((each) => each.kind === name);
    return ref ? new RequestHistory(player, kind, ref.count).current() : null;
  };
  // These run on first use, because a link's seek may not have reached the requests yet.
  const write = () => latest('write', WRITE);
  const select = () => latest('read-back', readKind(write))?.select ?? null;
  const last = requests.at(-1);
  if (!last) return null;
  const { kind, count } = last;
  if (kind === 'write') return new RequestFollower(player, WRITE, count);
  if (kind === 'statement') {
    const arrival = player.eventAt(count);
    const statement = arrival && statementIn(arrival);
    return statement?.kind === 'select'
      ? new RequestFollower(player, TYPED_SELECT, count)
      : new RequestFollower(player, typedWriteKind(player), count);
  }
  if (kind === 'coalescing')
    return new RequestFollower(
      player,
      coalescingKind(write, select, () => usesOneRow(currentWorkload(player))),
      count,
    );
  const origin = requests.findLast((each) => each.kind !== 'repeat')?.kind ?? 'read';
  const read = origin === 'read' ? loneReadKind(player) : readKind(write);
  const after = origin === 'coalescing' ? origin : 'read';
  return new RequestFollower(player, kind === 'repeat' ? repeatKind(read, after) : read, count);
}

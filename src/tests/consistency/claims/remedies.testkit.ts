/** Follows a diagnosis's remedies as an obedient user would. The probes decide whether they worked. */

import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { getRestoredVolume, type World } from '../../../sim/aurora/view/view-actors.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { Diagnosis } from '../../../status/cluster/condition.ts';
import type { Moment, Refutation } from './judge.testkit.ts';
import {
  canInsert,
  canWrite,
  healed,
  healingTimeUs,
  PROMPTLY_US,
  REPAIR_US,
  write,
} from './probes.testkit.ts';
import { groupIds, RunCopy } from './run-copy.testkit.ts';
import { UNLOCK } from './runs.testkit.ts';

export type Adviser = (world: World) => Pick<Diagnosis, 'writes' | 'remedy' | 'conditions'>;

const MAX_ROUNDS = 60;
const POLL_US = millis(50);

const blocksWrites = ({ writes }: Pick<Diagnosis, 'writes'>): boolean =>
  writes === 'wait' || writes === 'would-block';

/** What a waiting user can see. */
function appearance(world: World, advise: Adviser): string {
  const { hosts, instances, groups } = buildClusterView(world);
  return JSON.stringify([
    advise(world).conditions.map(({ kind, writes }) => [kind, writes]),
    hosts.map(({ state }) => state),
    world.network.isolated,
    world.network.blocked,
    instances.map(({ role, state, recovery }) => [
      role,
      state,
      recovery?.phase,
      recovery?.groups.map(({ answered }) => answered.length),
    ]),
    groups.map(({ membershipEpoch, segments }) => [
      membershipEpoch,
      segments.map(({ state }) => state),
    ]),
  ]);
}

/** Runs the copy until it looks different from `before`. Returns false if it never does. */
function awaitChange(
  copy: RunCopy,
  advise: Adviser,
  before = appearance(copy.world, advise),
): boolean {
  const untilUs = copy.nowUs + healingTimeUs(copy.world);
  for (let us = POLL_US; copy.nowUs < untilUs; us = Math.min(2 * us, PROMPTLY_US)) {
    copy.run(us);
    if (appearance(copy.world, advise) !== before) return true;
  }
  return false;
}

const NO_CHANGE = 'the advice is to wait, but nothing changes';

export const refuteAutomatic = ({ world, advise }: Moment): Refutation =>
  !awaitChange(new RunCopy(world), advise) && NO_CHANGE;

/** Giving up on the volume is right only if undoing every fault would not help. */
const isCurable = (world: World): boolean =>
  canWrite(healed(world).world, groupIds(world), REPAIR_US);

function refuteBackup(copy: RunCopy): Refutation {
  if (isCurable(copy.world)) return 'the advice is the backup, but restarts would do';
  return (
    !copy.run(REPAIR_US, () => getRestoredVolume(copy.world).state === 'ready') &&
    'the backup does not open'
  );
}

/** A write may reveal another obstacle. The result is then null, and the user goes on. */
function tryWriting(copy: RunCopy, advise: Adviser): Refutation | null {
  if (write(copy, groupIds(copy.world), REPAIR_US) && canInsert(copy.world, REPAIR_US))
    return false;
  return blocksWrites(advise(copy.world)) ? null : 'writes stay blocked, and nothing says so';
}

/** Takes one step, and returns null unless that settles whether the advice works. */
function follow(copy: RunCopy, advise: Adviser, isRepeat: boolean): Refutation | null {
  const diagnosis = advise(copy.world);
  if (!blocksWrites(diagnosis)) return tryWriting(copy, advise);
  const { action, isAutomatic } = diagnosis.remedy;
  if (isAutomatic && (isRepeat || !action)) return awaitChange(copy, advise) ? null : NO_CHANGE;
  if (isAutomatic && !awaitChange(new RunCopy(copy.world), advise)) return NO_CHANGE;
  // A lock's caption tells the user to end the transaction, for which there is no button.
  const act =
    action?.act ?? (diagnosis.conditions.some(({ kind }) => kind === 'row-lock') && UNLOCK);
  if (!act) return 'writes are blocked, and there is no advice';
  copy.act(act);
  if (act.op === 'restore-volume') return refuteBackup(copy);
  copy.run(POLL_US);
  return null;
}

/** The remedies must end in a commit. While writes commit anyway, a remedy must change something. */
export function refuteRemedy({ world, advise }: Moment): Refutation {
  const copy = new RunCopy(world);
  const first = advise(world);
  if (!blocksWrites(first) && first.remedy.action)
    return (
      !awaitChange(copy.act(first.remedy.action.act), advise, appearance(world, advise)) &&
      'the remedy changes nothing'
    );
  const path: string[] = [];
  let result: Refutation | null = null;
  while (result === null && path.length < MAX_ROUNDS) {
    const { conditions, remedy } = advise(copy.world);
    path.push(
      `${conditions.map(({ kind }) => kind)}: ${Object.values(remedy.action?.act ?? ['wait']).join(' ')}`,
    );
    result = follow(copy, advise, path.at(-1) === path.at(-2));
  }
  return (
    result !== false &&
    `${result ?? 'the remedies never unblock writes'} (${path.slice(-4).join('; ')})`
  );
}

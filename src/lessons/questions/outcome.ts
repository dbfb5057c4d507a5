import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { millis } from '../../sim/engine/time.ts';
import { findFailoverTarget } from '../../status/cluster/heir.ts';
import { currentWriter, isNodeReachable } from '../../status/components/machines.ts';
import type { Until } from './question.ts';
import { CLAIMED, commits, isOpened } from './until.ts';

/** A machine takes 50 ms to start, and sometimes much longer until somebody tells it what it missed. */
export const COMES_BACK = { withinUs: millis(500), rateUs: 100_000 } as const;

/** What was switched on works again: of a zone, both copies. */
function comesBack(count: number): Until {
  let left = count;
  return {
    comes: ({ notes }) => {
      left -= notes.filter(
        (note) =>
          note.type === 'volume-opened' ||
          (note.type === 'segment-state' && note.state === 'complete'),
      ).length;
      return left <= 0;
    },
    ...COMES_BACK,
  };
}

/** Whether an act silences the writer, and another can take over. */
function passesOn(view: ClusterView, act: Act): boolean {
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer)) return false;
  const az = act.op === 'crash-zone' ? act.az : null;
  const isHit = az === writer.az || (act.op === 'crash' && act.target === writer.id);
  const failoverTarget = findFailoverTarget(view, az);
  if (!isHit || !failoverTarget) return false;
  const reachableHosts = view.hosts.filter(
    (host) => host.az !== az && isNodeReachable(host) && !host.cutFrom.includes(failoverTarget.id),
  );
  return reachableHosts.length > 3;
}

const TAKES_OVER: Until = {
  ...CLAIMED,
  next: {
    comes: isOpened,
    withinUs: millis(60),
    rateUs: millis(1),
  },
};

/** What shows what came of an act, whatever it is, where it is done to this `view`; `rateUs`: the pace of the question. */
export function outcomeOf(view: ClusterView, act: Act, rateUs: number): Until {
  if (act.op === 'restore-zone') return comesBack(2);
  if (act.op === 'restore') return comesBack(1);
  if (passesOn(view, act)) return TAKES_OVER;
  // At most four seconds of the screen.
  return commits(1, Math.min(2_000, 4 * rateUs));
}

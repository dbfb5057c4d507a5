import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { millis } from '../../sim/engine/time.ts';
import { findFailoverTarget } from '../../status/cluster/failover-target.ts';
import { currentWriter, isNodeReachable } from '../../status/components/nodes.ts';
import { isVolumeOpenedEvent, UNTIL_NEW_WRITER, untilCommits } from './pause-conditions.ts';
import type { PauseCondition } from './question.ts';

/** A machine takes 50 ms to start, and sometimes much longer until somebody tells it what it missed. */
export const RESTART_TIMING = { timeoutUs: millis(500), rateUs: 100_000 } as const;

/** What was switched on works again: of a zone, both copies. */
function untilRestarted(count: number): PauseCondition {
  let remaining = count;
  return {
    matches: ({ notes }) => {
      remaining -= notes.filter(
        (note) =>
          note.type === 'volume-opened' ||
          (note.type === 'segment-state' && note.state === 'complete'),
      ).length;
      return remaining <= 0;
    },
    ...RESTART_TIMING,
  };
}

/** Whether an act silences the writer, and another can take over. */
function triggersFailover(view: ClusterView, act: Act): boolean {
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer)) return false;
  const az = act.op === 'crash-zone' ? act.az : null;
  const killsWriter = az === writer.az || (act.op === 'crash' && act.target === writer.id);
  const failoverTarget = findFailoverTarget(view, az);
  if (!killsWriter || !failoverTarget) return false;
  const reachableHosts = view.hosts.filter(
    (host) => host.az !== az && isNodeReachable(host) && !host.cutFrom.includes(failoverTarget.id),
  );
  return reachableHosts.length > 3;
}

const UNTIL_FAILOVER_DONE: PauseCondition = {
  ...UNTIL_NEW_WRITER,
  next: {
    matches: isVolumeOpenedEvent,
    timeoutUs: millis(60),
    rateUs: millis(1),
  },
};

/** What shows what came of an act, whatever it is, where it is done to this `view`; `rateUs`: the pace of the question. */
export function pauseConditionForAct(view: ClusterView, act: Act, rateUs: number): PauseCondition {
  if (act.op === 'restore-zone') return untilRestarted(2);
  if (act.op === 'restore') return untilRestarted(1);
  if (triggersFailover(view, act)) return UNTIL_FAILOVER_DONE;
  // At most four seconds of the screen.
  return untilCommits(1, Math.min(2_000, 4 * rateUs));
}

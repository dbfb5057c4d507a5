/** Compares what the workload's driver did with its reads, which their stops do not show. */
import type { Micros } from '../../../sim/engine/time.ts';
import type { Account } from '../account.ts';
import {
  describeFailed,
  findFinalTargets,
  listFailures,
  nameTargets,
} from '../words/read-routes.ts';
import type { Comparison, Finding } from './finding.ts';

function routesOf(account: Account, sinceUs: Micros) {
  const { readRoutes, reads, states } = account;
  return {
    failed: listFailures(account).filter(({ timeUs }) => timeUs >= sinceUs).length,
    hasMoved: (readRoutes?.targets.last?.timeUs ?? 0) > sinceUs,
    hasStopped: reads.some(({ kind, toUs }) => kind === 'stopped' && toUs > sinceUs),
    targets: findFinalTargets(readRoutes, states.at(-1) ?? states[0]),
  };
}

type Routes = ReturnType<typeof routesOf>;

function compareTargets(now: Routes, before: Routes): Finding | null {
  if (!now.targets || !before.targets || now.targets.join() === before.targets.join()) return null;
  const [names, others] = [now.targets, before.targets].map(nameTargets);
  const subject =
    now.failed === 0 && before.failed > 0
      ? `${describeFailed(before.failed)}, and the rest`
      : 'they';
  return {
    id: 'read-targets',
    clause: `${now.targets.length > 1 ? '' : 'all '}reads go to ${names}`,
    evidence: `with it, ${subject} went to ${others === names ? 'other replicas' : others}`,
  };
}

function compareFailures(now: Routes, before: Routes): Finding | null {
  if (now.failed > 0 === before.failed > 0) return null;
  return now.failed > 0
    ? { id: 'reads-fail', clause: 'some reads fail', evidence: 'with it, none failed' }
    : {
        id: 'no-read-fails',
        clause: 'no read fails',
        evidence: `with it, ${describeFailed(before.failed)}`,
      };
}

/** Both runs end with the same targets, so any move was temporary. */
function compareMoves(now: Routes, before: Routes): Finding | null {
  if (!now.targets || !before.targets || now.hasMoved === before.hasMoved) return null;
  const names = nameTargets(now.targets);
  return now.hasMoved
    ? {
        id: 'reads-move',
        clause: 'reads move for a time',
        evidence: `with it, they stayed at ${names}`,
      }
    : {
        id: 'reads-stay',
        clause: `reads stay at ${names}`,
        evidence: 'with it, they moved for a time',
      };
}

export const compareRoutes: Comparison = (account, original, sinceUs) => {
  const [now, before] = [routesOf(account, sinceUs), routesOf(original, sinceUs)];
  // The failures within a stop are not counted, so a run with one would seem to have none.
  if (now.hasStopped || before.hasStopped) return compareTargets(now, before);
  return compareTargets(now, before) ?? compareFailures(now, before) ?? compareMoves(now, before);
};

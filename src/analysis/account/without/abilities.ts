/** Compares what the two clusters can do, where the clients' requests do not show it. */
import type { Micros } from '../../../sim/engine/time.ts';
import type { WriteOutlook } from '../../../status/cluster/condition.ts';
import { describeCause } from '../../wording/causes.ts';
import type { Account } from '../account.ts';
import type { Stretch } from '../clients/experience.ts';
import {
  blockersOf,
  type ClusterState,
  dragOf,
  hasQuorum,
  lacksWriter,
  replicasOut,
} from '../cluster/cluster-state.ts';
import type { Comparison, Finding } from './finding.ts';

const stateAt = ({ states }: Account, timeUs = Infinity): ClusterState =>
  states.findLast(({ at }) => at.timeUs <= timeUs) ?? states[0];

/** Returns what a new write would meet at the end of the run, and why. */
function outlookOf(account: Account) {
  const state = stateAt(account);
  const [blocker] = blockersOf(state);
  const cause = blocker ?? dragOf(state);
  const writes: WriteOutlook = blocker?.writes ?? (cause ? 'delayed' : 'commit');
  return { state, cause, writes, isBlocked: blocker !== undefined };
}

const ABILITIES: Readonly<Record<WriteOutlook, readonly [present: string, past: string]>> = {
  wait: ['writes cannot commit', 'they could not commit'],
  'would-block': ['some writes cannot commit', 'some could not commit'],
  delayed: ['writes can commit with delays', 'they faced delays'],
  commit: ['writes can commit', 'they could commit'],
};

type Outlook = ReturnType<typeof outlookOf>;

const describePast = ({ writes, cause }: Outlook): string =>
  `with it, ${ABILITIES[writes][1]}${cause ? `: ${describeCause(cause, 'past')}` : ''}`;

/** Just after a fault, no write has met it yet. */
export const compareBlockers: Comparison = (account, original) => {
  const [now, before] = [outlookOf(account), outlookOf(original)];
  if (now.isBlocked === before.isBlocked) return null;
  const clause = ABILITIES[now.writes][0];
  return now.isBlocked && now.cause
    ? { id: 'blocked', clause, evidence: describeCause(now.cause) }
    : { id: 'unblocked', clause, evidence: describePast(before) };
};

/** Another fault, such as a dead writer, can hide that the action decides the quorum. */
export const compareQuorums: Comparison = (account, original) => {
  const [now, before] = [outlookOf(account), outlookOf(original)];
  const isMet = hasQuorum(now.state);
  const { cause } = isMet ? now : before;
  if (!cause || !now.isBlocked || !before.isBlocked || isMet === hasQuorum(before.state))
    return null;
  return {
    id: 'quorum',
    clause: `storage ${isMet ? 'has' : 'lacks'} its write quorum`,
    evidence: isMet ? `writes still wait, because ${describeCause(cause)}` : describePast(before),
  };
};

/** Stands in for a measurement if there are too few writes. `lack` says so. */
export function describeAbility(
  account: Account,
  original: Account,
  lack: Pick<Finding, 'id' | 'evidence'>,
): Finding {
  const [now, before] = [outlookOf(account), outlookOf(original)];
  const clause = ABILITIES[now.writes][0];
  if (now.writes === before.writes) return { ...lack, clause: `${clause} either way` };
  return now.cause
    ? { id: 'held-up', clause, evidence: describeCause(now.cause) }
    : { id: 'undelayed', clause: `${clause} without delay`, evidence: describePast(before) };
}

const changesOf = ({ states }: Account, fromUs: Micros, toUs: Micros): readonly Micros[] =>
  states.map(({ at }) => at.timeUs).filter((us) => us > fromUs && us <= toUs);

const readsBetter = (state: ClusterState, than: ClusterState): boolean =>
  (state.reads === 'served' && than.reads !== 'served') ||
  (!lacksWriter(state) && lacksWriter(than)) ||
  replicasOut(than).some((id) => !replicasOut(state).includes(id));

/**
 * Without a driver, a client sends no read while its write waits, so the lack of failed reads then
 * proves nothing. In that case, one cluster must have been able to serve reads that the other could not.
 */
export function canCompareReads(account: Account, original: Account, sinceUs: Micros): boolean {
  if ([account, original].every(({ readRoutes }) => readRoutes?.answered.length)) return true;
  const stops = (all: readonly Stretch[]) =>
    all.filter(({ kind, toUs }) => kind === 'stopped' && toUs > sinceUs);
  const silences = [account, original].flatMap(({ writes }) =>
    writes.filter(({ kind }) => kind === 'stopped' || kind === 'none'),
  );
  const hasEvidence = (run: Account, other: Account): boolean =>
    stops(run.reads).some(
      ({ fromUs, evidentUs = fromUs, toUs }) =>
        !silences.some((each) => each.fromUs < toUs && each.toUs > fromUs) ||
        [evidentUs, ...changesOf(other, evidentUs, toUs)].some((us) =>
          readsBetter(stateAt(other, us), stateAt(run, us)),
        ),
    );
  return hasEvidence(account, original) || hasEvidence(original, account);
}

/** Finds a run's repairs among its milestones, and divides them into the wait and the copying. */

import { group, max } from 'd3-array';
import { comparePositions, type Micros, seconds } from '../../../sim/engine/time.ts';
import { formatSpan } from '../../../text/time.ts';
import { describePhases, type Phase } from '../../failover/phases.ts';
import type { ClusterState } from './cluster-state.ts';
import type { Milestone } from './milestones.ts';

/** Another repair, or the end of an outage, that follows a repair this soon is mentioned with it. */
export const FOLLOW_US = seconds(1);

/** The replacement of one storage node's segments. */
export interface Repair {
  readonly first: Milestone;
  /** Undefined if the node was running. */
  readonly failure: Milestone | undefined;
  readonly finished: Milestone[];
  pending: number;
}

/** Repairs that overlap, or follow at once. */
export type Batch = [Repair, ...Repair[]];

/** A spare copies at once, even if it must wait for its turn to join the group. */
function fromStartOfCopies(milestones: readonly Milestone[]): readonly Milestone[] {
  const copies = group(
    milestones.filter(({ kind }) => kind === 'copy-begun'),
    ({ subject }) => subject,
  );
  return milestones
    .map((each) => {
      const copy = each.kind === 'repair-begun' && copies.get(each.segment ?? '')?.[0];
      return copy ? { ...each, at: copy.at } : each;
    })
    .sort((a, b) => comparePositions(a.at, b.at));
}

function listRepairs(milestones: readonly Milestone[]): readonly Repair[] {
  const repairs = new Set<Repair>();
  const latest = new Map<string, Repair>();
  const failures = new Map<string, Milestone>();
  for (const milestone of fromStartOfCopies(milestones)) {
    const { kind, subject } = milestone;
    const failure = failures.get(subject);
    const repair = latest.get(subject) ?? { first: milestone, failure, finished: [], pending: 0 };
    switch (kind) {
      case 'up':
      case 'connected':
        failures.delete(subject);
        break;
      case 'down':
      case 'isolated':
        failures.set(subject, failure ?? milestone);
        if (repair.pending === 0) latest.delete(subject);
        break;
      case 'repair-begun':
        repair.pending++;
        repairs.add(repair);
        latest.set(subject, repair);
        break;
      case 'repaired':
      case 'repair-undone':
        repair.pending--;
        repair.finished.push(milestone);
        break;
      default:
    }
  }
  return [...repairs];
}

export const sparesOf = ({ finished }: Repair) =>
  finished.flatMap(({ replacement }) => replacement ?? []);
export const isUndone = (repair: Repair): boolean =>
  repair.pending <= 0 && sparesOf(repair).length === 0;
export const endOf = ({ pending, finished }: Repair): Micros =>
  pending > 0 ? Infinity : (finished.at(-1)?.at.timeUs ?? 0);

function batchRepairs(repairs: readonly Repair[]): readonly Batch[] {
  const batches: Batch[] = [];
  for (const repair of repairs) {
    const batch = batches.findLast(([first]) => isUndone(first) === isUndone(repair));
    if (batch && repair.first.at.timeUs <= (max(batch, endOf) ?? 0) + FOLLOW_US) batch.push(repair);
    else batches.push([repair]);
  }
  return batches;
}

export const listBatches = (milestones: readonly Milestone[]): readonly Batch[] =>
  batchRepairs(listRepairs(milestones));

function isStuck(batch: Batch, { repair: { copying, blocked } }: ClusterState): boolean {
  const nodes = batch.map(({ first }) => first.subject);
  return (
    blocked.some(({ node, hasBegun }) => hasBegun && nodes.includes(node)) &&
    !copying.some(({ from }) => nodes.includes(from))
  );
}

/** A failure that no repair follows has no phases, and a running node is replaced without a wait. */
export function phasesOfBatch(
  batch: Batch,
  untilUs: Micros,
  states: readonly ClusterState[] = [],
): readonly Phase[] {
  const [{ first, failure }] = batch;
  const endUs = max(batch, endOf) ?? 0;
  const starts: Pick<Phase, 'kind' | 'at'>[] = [{ kind: 'copying', at: first.at }];
  for (const state of states.filter(({ at }) => first.at.timeUs < at.timeUs && at.timeUs < endUs)) {
    const kind = isStuck(batch, state) ? 'stuck' : 'copying';
    if (kind !== starts.at(-1)?.kind) starts.push({ kind, at: state.at });
  }
  if (failure) starts.unshift({ kind: 'suspecting', at: failure.at });
  return starts.map(({ kind, at }, k) => {
    const toUs = starts[k + 1]?.at.timeUs ?? endUs;
    const period = { fromUs: at.timeUs, toUs: Math.min(toUs, untilUs), isOpen: toUs > untilUs };
    return { kind, instance: first.subject, at, ...period };
  });
}

/** Such as "the repair took 44 s: waiting 36 s, copying 8.0 s". */
export function describeRepairTime(phases: readonly Phase[]): string {
  const [first, last] = [phases[0], phases.at(-1)];
  const total =
    first && first !== last && last?.isOpen === false && formatSpan(last.toUs - first.fromUs);
  return `the repair${total ? ` took ${total}` : ''}: ${describePhases(phases)}`;
}

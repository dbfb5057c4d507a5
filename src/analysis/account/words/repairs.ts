/** Words Aurora's repairs. Those that overlap, or follow at once, share an entry. */

import { greatest, max, sort, sum } from 'd3-array';
import {
  comparePositions,
  type Micros,
  millis,
  START_POSITION,
  seconds,
} from '../../../sim/engine/time.ts';
import { formatList, spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import { spellCopies } from '../../wording/causes.ts';
import { describeLinkNeed } from '../../wording/link-need.ts';
import { describeStuckCopy } from '../../wording/repair.ts';
import type { ClusterHistory } from '../cluster/cluster-history.ts';
import { hasQuorum } from '../cluster/cluster-state.ts';
import type { Milestone } from '../cluster/milestones.ts';
import { findRepairObstacle } from '../cluster/progress.ts';
import { OUR_COPY_TIME } from '../stated-caveats.ts';
import { spanBetween } from './action-effects.ts';
import { detectionCaveat } from './caveats.ts';
import {
  asCaveat,
  type Clauses,
  consequenceOf,
  type Facts,
  isBefore,
  lengthOf,
  outageAt,
} from './facts.ts';

/** Another repair, or the end of an outage, that follows a repair this soon is mentioned with it. */
const FOLLOW_US = seconds(1);
const MAX_NAMES = 3;

/** The replacement of one storage node's segments. */
interface Repair {
  readonly first: Milestone;
  /** Undefined if the node was running. */
  readonly failure: Milestone | undefined;
  readonly finished: Milestone[];
  pending: number;
}

type Batch = [Repair, ...Repair[]];

/** A spare copies at once, even if it must wait for its turn to join the group. */
function fromStartOfCopy(milestone: Milestone, history: ClusterHistory): Milestone {
  const { kind, segment } = milestone;
  const copy =
    kind === 'repair-begun' && segment && history.next('copy-begun', segment, START_POSITION);
  return copy ? { ...milestone, at: copy.at } : milestone;
}

function listRepairs(history: ClusterHistory): readonly Repair[] {
  const milestones = history.milestones
    .map((each) => fromStartOfCopy(each, history))
    .sort((a, b) => comparePositions(a.at, b.at));
  const repairs = new Set<Repair>();
  const latest = new Map<string, Repair>();
  const failures = new Map<string, Milestone>();
  for (const milestone of milestones) {
    const { kind, subject } = milestone;
    const failure = failures.get(subject);
    const repair = latest.get(subject) ?? { first: milestone, failure, finished: [], pending: 0 };
    switch (kind) {
      case 'up':
        failures.delete(subject);
        break;
      case 'down':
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

const sparesOf = ({ finished }: Repair) => finished.flatMap(({ replacement }) => replacement ?? []);
const isUndone = (repair: Repair): boolean => repair.pending <= 0 && sparesOf(repair).length === 0;
const endOf = ({ pending, finished }: Repair): Micros =>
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

function listNodes(nodes: readonly string[]): string {
  const all = sort(new Set(nodes));
  return all.length > MAX_NAMES ? `${all[0]} and ${all.length - 1} other nodes` : formatList(all);
}

const hasManyNodes = ({ states }: ClusterHistory): boolean => !!states[0].groups[0]?.isAmongMany;

/** Says how many copies are done, and what the others wait for. */
function describeProgress(batch: Batch, nodes: string, { history }: Facts): Clauses {
  const [done, left] = [batch.flatMap(sparesOf).length, sum(batch, ({ pending }) => pending)];
  const isCounted =
    hasManyNodes(history) && sum(batch, ({ finished }) => finished.length) + left > 1;
  if (isUndone(batch[0]))
    return [
      `it dropped the new ${batch.length > 1 || isCounted ? 'copies' : 'copy'}, and kept ${nodes}`,
    ];
  const [obstacle] = batch.flatMap(
    ({ first, pending }) => (pending > 0 && findRepairObstacle(history, first.subject)) || [],
  );
  const stuck = obstacle && describeStuckCopy(obstacle);
  if (isCounted)
    return [
      done > 0
        ? `it has rebuilt ${done} of the ${done + left} copies that it started`
        : `it has started ${spellCopies(left)}`,
      stuck && `in at least one group, ${stuck}`,
    ];
  if (stuck) return [stuck];
  return [
    batch.length > 1 ? 'not all new copies are complete yet' : 'the new copy is not complete yet',
  ];
}

/** A complete copy counts toward the quorum just before it joins. An earlier end has another cause. */
const JOIN_US = millis(100);

/** The picture has the writer's members, which change just after the control plane's. */
const whenShown = ({ at }: Milestone, { history }: Facts) =>
  history.milestones.findLast(
    (each) =>
      each.kind === 'adopted' && isBefore(at, each.at) && each.at.timeUs - at.timeUs < JOIN_US,
  )?.at ?? at;

function describeWrites(batch: Batch, last: Milestone, facts: Facts): string | null {
  const needed = batch.find(({ first }) => !hasQuorum(facts.history.stateBefore(first.at)));
  const outage = needed && outageAt(facts, needed.first.at);
  return outage &&
    !outage.isOpen &&
    !outage.isAbandoned &&
    outage.toUs >=
      Math.min(...batch.map(({ finished }) => finished[0]?.at.timeUs ?? 0)) - JOIN_US &&
    outage.toUs <= last.at.timeUs + FOLLOW_US
    ? `writes resumed after ${formatSpan(lengthOf(outage))}`
    : null;
}

function wasDetected({ first, failure }: Repair, { history }: Facts): boolean {
  const detection = failure && history.next('detected', first.subject, failure.at);
  return detection !== undefined && isBefore(detection.at, first.at);
}

/** `isSpread` is true if the copies went to too many of a large cluster's nodes to name them. */
function titleOfFinished(batch: Batch, nodes: string, isSpread: boolean): string {
  const spares = batch.flatMap(sparesOf);
  const owner = batch.length > 1 ? '' : `${nodes}’s `;
  if (isSpread)
    return `Aurora rebuilt ${owner}${spellCopies(spares.length)} on ${spellCount(new Set(spares).size, 'other node')}`;
  return owner
    ? `Aurora rebuilt ${owner}${spares.length > 1 ? 'copies' : 'copy'} on ${listNodes(spares)}`
    : `Aurora replaced ${nodes} with ${listNodes(spares)}`;
}

function describeBatch(batch: Batch, facts: Facts) {
  const [{ first, failure }] = batch;
  const nodes = listNodes(batch.map((each) => each.first.subject));
  const spares = listNodes(batch.flatMap(sparesOf));
  const last = greatest(batch, endOf)?.finished.at(-1);
  const delay =
    failure && `it began ${spanBetween(failure.at, first.at)} after ${first.subject} failed`;
  const caveat = wasDetected(batch[0], facts) && detectionCaveat(facts);
  const machines = [
    ...new Set([...batch.flatMap(sparesOf), ...batch.map((each) => each.first.subject)]),
  ];
  const shared = { first, machines, ...(batch.length > 1 && { repeats: batch.length }) };
  if (!last || !spares || batch.some(({ pending }) => pending > 0))
    return {
      ...shared,
      at: first.at,
      title: `Aurora began to replace ${nodes}`,
      label: `replacing ${nodes}`,
      ...consequenceOf(delay, caveat, ...describeProgress(batch, nodes, facts)),
    };
  const span = spanBetween(first.at, last.at);
  const figures = delay ? `${delay}, and took ${span}` : `copied from peers in ${span}`;
  const isSpread = hasManyNodes(facts.history) && batch.flatMap(sparesOf).length > MAX_NAMES;
  // The time of many copies would otherwise pass for a measured speedup.
  const copyCaveat =
    isSpread && asCaveat(describeLinkNeed(batch.flatMap(sparesOf), facts.config) ?? OUR_COPY_TIME);
  return {
    ...shared,
    at: whenShown(last, facts),
    title: titleOfFinished(batch, nodes, isSpread),
    label: `${nodes} replaced`,
    ...consequenceOf(figures, caveat, copyCaveat, describeWrites(batch, last, facts)),
  };
}

export const describeRepairs = (facts: Facts) =>
  batchRepairs(listRepairs(facts.history)).map((batch) => describeBatch(batch, facts));

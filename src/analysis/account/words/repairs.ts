/** Words Aurora's repairs. Those that overlap, or follow at once, share an entry. */

import { greatest, sort, sum } from 'd3-array';
import { millis } from '../../../sim/engine/time.ts';
import { formatList, plural, spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { lengthOf } from '../../events/period.ts';
import { describePhases } from '../../failover/phases.ts';
import { spellCopies } from '../../wording/causes.ts';
import { describeLinkNeed } from '../../wording/link-need.ts';
import { describeStuckCopy } from '../../wording/repair.ts';
import type { ClusterHistory } from '../cluster/cluster-history.ts';
import { hasQuorum } from '../cluster/cluster-state.ts';
import type { Milestone } from '../cluster/milestones.ts';
import { findRepairObstacle, isRepairing } from '../cluster/progress.ts';
import {
  type Batch,
  describeRepairTime,
  endOf,
  FOLLOW_US,
  isUndone,
  phasesOfBatch,
  type Repair,
  sparesOf,
} from '../cluster/repairs.ts';
import { OUR_COPY_TIME } from '../stated-caveats.ts';
import { detectionCaveat } from './caveats.ts';
import { asCaveat, type Clauses, consequenceOf, type Facts, isBefore, outageAt } from './facts.ts';

const MAX_NAMES = 3;

function listNodes(nodes: readonly string[]): string {
  const all = sort(new Set(nodes));
  return all.length > MAX_NAMES ? `${all[0]} and ${all.length - 1} other nodes` : formatList(all);
}

const hasManyNodes = ({ states }: ClusterHistory): boolean => !!states[0].groups[0]?.isAmongMany;

/** Says what the copies wait for. A count would contradict the picture, which is refreshed more often. */
function describeProgress(batch: Batch, nodes: string, { history }: Facts): Clauses {
  const isSpread =
    hasManyNodes(history) && sum(batch, ({ finished, pending }) => finished.length + pending) > 1;
  const isPlural = batch.length > 1 || isSpread;
  if (isUndone(batch[0]))
    return [`it dropped the new ${isPlural ? 'copies' : 'copy'}, and kept ${nodes}`];
  const [obstacle] = batch.flatMap(
    ({ first, pending }) => (pending > 0 && findRepairObstacle(history, first.subject)) || [],
  );
  const stuck = obstacle && describeStuckCopy(obstacle);
  if (stuck) return [isSpread ? `in at least one group, ${stuck}` : stuck];
  return [isPlural ? 'not all new copies are complete yet' : 'the new copy is not complete yet'];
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
  const [{ first }] = batch;
  const nodes = listNodes(batch.map((each) => each.first.subject));
  const spares = listNodes(batch.flatMap(sparesOf));
  const last = greatest(batch, endOf)?.finished.at(-1);
  const phases = phasesOfBatch(batch, facts.untilUs, facts.history.states);
  // A figure that still grows would be wrong at the entry's own moment.
  const figures = describePhases(phases.filter(({ isOpen }) => !isOpen));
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
      ...consequenceOf(figures, caveat, ...describeProgress(batch, nodes, facts)),
    };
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
  facts.history.repairs.map((batch) => describeBatch(batch, facts));

/** Returns a headline's clause about the repairs, and the phases of an only one with their caveat. */
export function summarizeRepairs(facts: Facts) {
  const { history, untilUs } = facts;
  const batches = history.repairs.filter(([first]) => !isUndone(first));
  const [batch, other] = batches;
  if (!batch) return null;
  const repairs = batches.flat();
  const nodes = new Set(repairs.map(({ first }) => first.subject));
  const [names, done] = [listNodes([...nodes]), repairs.flatMap(sparesOf).length];
  const left = sum(repairs, ({ pending }) => pending);
  const noun = plural(done + left, 'copy', 'copies');
  const own = `${names}’s ${left === 0 && done > 1 ? spellCopies(done) : noun}`;
  const verb = isRepairing(history) ? 'is rebuilding' : 'began to rebuild';
  const figures: Clauses = [
    describeRepairTime(phasesOfBatch(batch, untilUs, history.states)),
    wasDetected(batch[0], facts) && detectionCaveat(facts),
  ];
  return {
    headline: `Aurora ${left > 0 ? verb : 'rebuilt'} ${nodes.size > 1 ? `the copies of ${names}` : own}`,
    figures: other ? [] : figures,
  };
}

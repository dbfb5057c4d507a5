/** Words Aurora's repairs. Those that overlap, or follow at once, share an entry. */
import { greatest, max, sort } from 'd3-array';
import { type Micros, seconds } from '../../../sim/engine/time.ts';
import { formatList } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import { hasQuorum } from '../cluster/cluster-state.ts';
import type { Milestone } from '../cluster/milestones.ts';
import { spanBetween } from './action-effects.ts';
import { consequenceOf, type Facts, lengthOf, outageAt } from './facts.ts';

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

function listRepairs(milestones: readonly Milestone[]): readonly Repair[] {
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

function describeProgress(batch: Batch, nodes: string): string {
  if (isUndone(batch[0]))
    return `it dropped the new ${batch.length > 1 ? 'copies' : 'copy'}, and kept ${nodes}`;
  return batch.length > 1
    ? 'not all new copies are complete yet'
    : 'the new copy is not complete yet';
}

function describeWrites(batch: Batch, last: Milestone, facts: Facts): string | null {
  const needed = batch.find(({ first }) => !hasQuorum(facts.history.stateBefore(first.at)));
  const outage = needed && outageAt(facts, needed.first.at);
  return outage &&
    !outage.isOpen &&
    !outage.isAbandoned &&
    outage.toUs <= last.at.timeUs + FOLLOW_US
    ? `writes resumed after ${formatSpan(lengthOf(outage))}`
    : null;
}

function describeBatch(batch: Batch, facts: Facts) {
  const [{ first, failure, finished }] = batch;
  const nodes = listNodes(batch.map((each) => each.first.subject));
  const spares = listNodes(batch.flatMap(sparesOf));
  const last = greatest(batch, endOf)?.finished.at(-1);
  const delay =
    failure && `it began ${spanBetween(failure.at, first.at)} after ${first.subject} failed`;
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
      ...consequenceOf(delay, describeProgress(batch, nodes)),
    };
  const [span, copies] = [spanBetween(first.at, last.at), finished.length > 1 ? 'copies' : 'copy'];
  return {
    ...shared,
    at: last.at,
    title:
      batch.length > 1
        ? `Aurora replaced ${nodes} with ${spares}`
        : `Aurora rebuilt ${nodes}’s ${copies} on ${spares}`,
    label: `${nodes} replaced`,
    ...consequenceOf(
      delay ? `${delay}, and took ${span}` : `copied from peers in ${span}`,
      describeWrites(batch, last, facts),
    ),
  };
}

export const describeRepairs = (facts: Facts) =>
  batchRepairs(listRepairs(facts.history.milestones)).map((batch) => describeBatch(batch, facts));

import { PAGE_READ_STAGES } from '../../analysis/history/page-read-lifecycle.ts';
import {
  isSelectFinished,
  type SelectStepKind,
} from '../../analysis/history/row/followed-select.ts';
import {
  awaitsGossip,
  hasLostWriter,
  isLossStep,
  mainStep,
  WRITE_STAGES,
  type WriteLifecycle,
  type WriteStepKind,
} from '../../analysis/history/write-lifecycle.ts';
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import {
  type AnyMoment,
  type CoalescingMoment,
  isReadMoment,
  isWriteMoment,
  type ReadMoment,
  type WriteMoment,
} from './step-moment.ts';
import { isReadersWrite, readBackAct } from './word-acts.ts';
import { countAcks } from './write-acks.ts';

/** One entry in the list of steps below the picture. */
export interface StepListItem {
  readonly label: string;
  readonly state: 'reached' | 'failure' | 'stuck' | 'ahead';
  readonly isCurrent: boolean;
}

const WRITE_LABELS: Readonly<Record<WriteStepKind, string>> = {
  refused: 'No writer',
  asked: 'In memory',
  sent: 'Redo sent',
  stored: 'On disk',
  durable: 'Quorum',
  answered: 'Commit',
  stalled: 'Waiting',
  resent: 'Resent',
  gap: 'Gap',
  filled: 'Gap filled',
  'writer-down': 'Writer down',
  launch: 'New instance',
  failover: 'Failover',
  recovery: 'Recovery',
  outcome: 'Outcome',
};

const READ_LABELS: Readonly<Record<SelectStepKind, string>> = {
  refused: 'No writer',
  query: 'Query',
  asked: 'Request',
  retry: 'Retry',
  base: 'Old version',
  built: 'Redo applied',
  returned: 'Page returned',
  result: 'Result',
  failed: 'Read failed',
};

const COALESCING_LABELS = {
  waiting: 'In the log',
  coalesced: 'In the page',
  discarded: 'Record discarded',
};

const FAILURE_STEPS: readonly string[] = ['refused', 'stalled', 'gap', 'writer-down', 'failed'];
const FAILOVER_STEPS: readonly WriteStepKind[] = ['failover', 'recovery', 'outcome'];

/** Returns the part of `course` after `kind`, or all of it if it does not contain `kind`. */
const after = <K>(course: readonly K[], kind: K | undefined): readonly K[] =>
  course.slice(course.indexOf(kind as K) + 1);

/** Lists each kind of step once, so that repeated failovers and retries do not lengthen the list. */
function toItems<K extends string>(
  taken: readonly K[],
  ahead: readonly K[],
  stuckAt: K | undefined,
  labels: Readonly<Record<K, string>>,
): readonly StepListItem[] {
  const reached = taken.filter((kind, k) => taken.lastIndexOf(kind) === k && !ahead.includes(kind));
  const stateOf = (kind: K): StepListItem['state'] => {
    if (kind === stuckAt) return 'stuck';
    if (ahead.includes(kind)) return 'ahead';
    return FAILURE_STEPS.includes(kind) ? 'failure' : 'reached';
  };
  return [...reached, ...ahead].map((kind) => ({
    label: labels[kind],
    state: stateOf(kind),
    isCurrent: kind === (stuckAt ?? taken.at(-1)),
  }));
}

function writeStepsAhead(write: WriteLifecycle): readonly WriteStepKind[] {
  const last = mainStep(write);
  if (awaitsGossip(write) && write.steps.at(-1)?.kind !== 'filled') return ['filled'];
  if (last === 'outcome') return [];
  if (!write.isAccepted) return WRITE_STAGES;
  return after(hasLostWriter(write) ? FAILOVER_STEPS : WRITE_STAGES, last);
}

function expectsReadBack(write: WriteLifecycle): boolean {
  // The row to read is known only once the writer has changed it.
  const awaitsChange =
    isReadersWrite(write) &&
    write.records.length === 0 &&
    !write.reply &&
    !(write.isAccepted && hasLostWriter(write));
  return awaitsChange || readBackAct(write, write.instance) !== null;
}

function writeStepList(moment: WriteMoment, isBrief: boolean): readonly StepListItem[] {
  const { request: write, group, isStuck } = moment;
  // There is space for only one step about a dropped message, so earlier ones are left out.
  const lastLoss = write.steps.findLast(({ kind }) => isLossStep(kind));
  const taken = write.steps
    .filter((step) => step === lastLoss || !isLossStep(step.kind))
    .map(({ kind }) => kind);
  const ahead = writeStepsAhead(write);
  const pending = taken.at(-1) === 'recovery' ? 'recovery' : ahead[0];
  const stuckAt = isStuck ? pending : undefined;
  const needed = minQuorumSize(group.write);
  const labels = { ...WRITE_LABELS, ...(isBrief && { asked: 'Memory', sent: 'Sent' }) };
  if (write.recovery?.instance === write.instance) labels.failover = 'Restart';
  if (!isBrief && !lastLoss && stuckAt === 'durable')
    labels.durable = `Quorum: ${countAcks(moment)} of ${needed} acks`;
  if (write.isConfirmed) labels.outcome = 'Reopened';
  if (write.isAccepted && write.records.length === 0) labels.asked = 'Query';
  const items = toItems(taken, ahead, stuckAt, labels);
  return expectsReadBack(write)
    ? [...items, { label: isBrief ? 'Read' : 'Read back', state: 'ahead', isCurrent: false }]
    : items;
}

function readStepList({ request, isStuck }: ReadMoment, isBrief: boolean): readonly StepListItem[] {
  const { steps, page, select } = request;
  const taken = steps.map(({ kind }) => kind);
  const ahead: SelectStepKind[] = page ? PAGE_READ_STAGES.slice(page.shown.stages.length) : [];
  if (select) ahead.push('result');
  const labels = {
    ...READ_LABELS,
    ...(isBrief && { base: 'Old page', built: 'Applied', returned: 'Returned' }),
    ...(page?.shown.recordCount === 0 && { built: 'Up to date' }),
  };
  return toItems(
    taken,
    isSelectFinished(request) ? [] : ahead,
    isStuck ? ahead[0] : undefined,
    labels,
  );
}

function coalescingStepList({ request, isStuck }: CoalescingMoment): readonly StepListItem[] {
  const taken = request.steps.flatMap(({ kind }) => (kind === 'timeout' ? [] : [kind]));
  const ahead = after(['waiting', 'coalesced', 'discarded'] as const, taken.at(-1));
  const isStalled = isStuck || taken.length < request.steps.length;
  return toItems(taken, ahead, isStalled ? ahead[0] : undefined, COALESCING_LABELS);
}

/** Returns the steps taken so far, followed by those expected if nothing else fails. */
export function stepList(moment: AnyMoment, isBrief: boolean): readonly StepListItem[] {
  if (isWriteMoment(moment)) return writeStepList(moment, isBrief);
  return isReadMoment(moment) ? readStepList(moment, isBrief) : coalescingStepList(moment);
}

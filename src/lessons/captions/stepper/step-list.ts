import { PAGE_READ_STAGES } from '../../../analysis/requests/read/page-read-lifecycle.ts';
import type { Coalescing } from '../../../analysis/requests/row/coalescing.ts';
import {
  type FollowedSelect,
  isSelectFinished,
  type SelectStepKind,
} from '../../../analysis/requests/row/followed-select.ts';
import {
  isLossStep,
  mainStep,
  WRITE_STAGES,
  type WriteLifecycle,
  type WriteStepKind,
} from '../../../analysis/requests/write/write-lifecycle.ts';
import { awaitsGossip } from '../../../analysis/requests/write/write-outcome.ts';
import { describeFate } from '../../../analysis/wording/fate.ts';
import { fateOf } from '../../../analysis/writes/write-fate.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { targetRestarts } from '../../../sim/aurora/settings/promotion.ts';
import { capitalize } from '../../../text/format.ts';
import { findLostGroup } from './disks.ts';
import { actionAtEnd } from './end-action.ts';
import { isMinor, READ_STEPS, WRITE_STEPS } from './library-step.ts';
import {
  type AnyMoment,
  isReadMoment,
  isWriteMoment,
  leavesTransactionOpen,
  type ReadMoment,
  type WriteMoment,
  writeOf,
} from './step-moment.ts';
import { isReadersWrite, readBackAct } from './word-acts.ts';

export interface StepListItem {
  readonly label: string;
  readonly state: 'reached' | 'failure' | 'stuck' | 'ahead';
  readonly isCurrent: boolean;
}

const WRITE_LABELS: Readonly<Record<WriteStepKind, string>> = {
  refused: 'No writer',
  locked: 'Lock wait',
  open: 'Not committed',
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
  restart: 'Restart',
  failover: 'Failover',
  recovery: 'Recovery',
  outcome: 'Outcome',
};

const READ_LABELS: Readonly<Record<SelectStepKind, string>> = {
  refused: 'No writer',
  query: 'Query',
  locked: 'Lock wait',
  asked: 'Request',
  retry: 'Retry',
  base: 'Old version',
  built: 'Redo applied',
  returned: 'Page returned',
  result: 'Result',
  failed: 'Read failed',
};

const REOPENED_LABEL = 'Reopened';
const ON_DISK_LABEL = 'Page on disk';
const READ_BACK_LABELS = [READ_LABELS.built, READ_LABELS.result];

const FAILURE_STEPS: readonly string[] = ['refused', 'stalled', 'gap', 'writer-down', 'failed'];
const FAILOVER_STEPS: readonly WriteStepKind[] = ['failover', 'recovery', 'outcome'];

export const isFailureStep = (kind: string): boolean => FAILURE_STEPS.includes(kind);

export function writeLabels(write: WriteLifecycle): typeof WRITE_LABELS {
  const labels = { ...WRITE_LABELS };
  if (write.recovery?.instance === write.instance) labels.failover = 'Restart';
  if (write.isConfirmed) labels.outcome = REOPENED_LABEL;
  if (write.isAccepted && write.records.length === 0 && mainStep(write) !== 'locked')
    labels.asked = 'Query';
  return labels;
}

/** A write that waits for its row's page has the step `asked` twice, and is in memory only at the second. */
export const stepLabel = (label: string, nextLabel: string | undefined): string =>
  label === WRITE_LABELS.asked && nextLabel === label ? READ_LABELS.query : label;

export const readLabels = ({ page }: FollowedSelect): typeof READ_LABELS =>
  page?.shown.recordCount === 0 ? { ...READ_LABELS, built: 'Up to date' } : READ_LABELS;

export const coalescingLabels = ({ steps: [, first, second] }: Coalescing) => ({
  waiting: 'In the log',
  coalesced: ON_DISK_LABEL,
  // Garbage collection does both at once for a page with few records.
  discarded: first?.at.timeUs === second?.at.timeUs ? ON_DISK_LABEL : 'Cleanup',
  timeout: 'Timeout',
  annulled: 'Annulled',
});

/** Returns the part of `course` after `kind`, or all of it if it does not contain `kind`. */
const after = <K>(course: readonly K[], kind: K | undefined): readonly K[] =>
  course.slice(course.indexOf(kind as K) + 1);

/** Lists each kind of step once, so that repeated failovers and retries do not lengthen the list. */
function toItems<K extends string>(
  taken: readonly K[],
  ahead: readonly K[],
  stuckAt: K | undefined,
  labels: Readonly<Record<K, string>>,
  isSkipped: (kind: K) => boolean,
): readonly StepListItem[] {
  const reached = taken.filter((kind, k) => taken.lastIndexOf(kind) === k && !ahead.includes(kind));
  const current = stuckAt ?? taken.at(-1);
  const stateOf = (kind: K): StepListItem['state'] => {
    if (kind === stuckAt) return 'stuck';
    if (ahead.includes(kind)) return 'ahead';
    return isFailureStep(kind) ? 'failure' : 'reached';
  };
  return [...reached, ...ahead]
    .filter((kind) => kind === current || !isSkipped(kind))
    .map((kind) => ({
      label: labels[kind],
      state: stateOf(kind),
      isCurrent: kind === current,
    }));
}

/** A replica restarts before it takes over, except on older engines. */
const restartStep = ({ inspect }: AnyMoment): readonly 'restart'[] =>
  inspect(({ network }) => targetRestarts(network.cluster.config)) ? ['restart'] : [];

function writeStepsAhead(moment: WriteMoment): readonly WriteStepKind[] {
  const { request: write } = moment;
  const last = mainStep(write);
  if (awaitsGossip(write) && write.steps.at(-1)?.kind !== 'filled') return ['filled'];
  if (last === 'outcome' || last === 'open') return [];
  if (!write.isAccepted) return WRITE_STAGES;
  if (leavesTransactionOpen(moment) && !hasLostWriter(write)) return ['open'];
  if (last === 'writer-down') return [...restartStep(moment), ...FAILOVER_STEPS];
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

function writeItems(
  write: WriteLifecycle,
  isStuck: boolean,
  ahead: readonly WriteStepKind[] = [],
): readonly StepListItem[] {
  // Only the latest step about a dropped message is listed.
  const lastLoss = write.steps.findLast(({ kind }) => isLossStep(kind));
  const taken = write.steps
    .filter((step) => step === lastLoss || !isLossStep(step.kind))
    .map(({ kind }) => kind);
  const pending = taken.at(-1) === 'recovery' ? 'recovery' : ahead[0];
  const stuckAt = isStuck ? pending : undefined;
  const labels = writeLabels(write);
  return toItems(taken, ahead, stuckAt, labels, (kind) => isMinor(WRITE_STEPS, kind, write));
}

function readItems({ request, isStuck }: ReadMoment): readonly StepListItem[] {
  const { steps, page, select, write } = request;
  const ahead: SelectStepKind[] = page ? PAGE_READ_STAGES.slice(page.shown.stages.length) : [];
  if (select) ahead.push('result');
  return toItems(
    steps.map(({ kind }) => kind),
    isSelectFinished(request) ? [] : ahead,
    isStuck ? ahead[0] : undefined,
    readLabels(request),
    (kind) => isMinor(READ_STEPS, kind, write),
  );
}

const itemsOf = (labels: readonly string[], state: StepListItem['state']): StepListItem[] =>
  labels.map((label) => ({ label, state, isCurrent: false }));

function labelsAfterWrite(moment: WriteMoment): readonly string[] {
  const { request: write, isTyped } = moment;
  if (isTyped || !expectsReadBack(write)) return [];
  const hasCrashed = write.isAccepted && hasLostWriter(write);
  const failover = ['writer-down', ...restartStep(moment), 'recovery'] as const;
  const crash = hasCrashed ? [] : [...failover.map((kind) => WRITE_LABELS[kind]), REOPENED_LABEL];
  return [...crash, ...READ_BACK_LABELS, ON_DISK_LABEL];
}

/**
 * Returns the steps taken so far, followed by those that the main button leads to. The list runs from
 * the write to its page on disk, so that progress does not start over with each request.
 */
export function stepList(moment: AnyMoment): readonly StepListItem[] {
  const items = plannedSteps(moment);
  const write = writeOf(moment);
  if (!write || !findLostGroup(moment)) return items;
  const { label } = describeFate(moment.inspect((world) => fateOf(write, world)));
  const taken = items.filter(({ state }) => state === 'reached' || state === 'failure');
  return [
    ...taken.map((item) => ({ ...item, isCurrent: false })),
    { label: capitalize(label), state: 'failure', isCurrent: true },
  ];
}

function itemsFromRead(moment: ReadMoment): readonly StepListItem[] {
  const { write, repeatsAfter } = moment.request;
  const later = itemsOf(actionAtEnd(moment) === 'resume' ? [] : [ON_DISK_LABEL], 'ahead');
  if (!write || !repeatsAfter) return [...readItems(moment), ...later];
  // A repeated read is no step, so the list stays where the user left it.
  const isLast = repeatsAfter === 'coalescing';
  const taken = itemsOf([...READ_BACK_LABELS, ...(isLast ? [ON_DISK_LABEL] : [])], 'reached');
  const items = taken.map((item) => ({ ...item, isCurrent: item === taken.at(-1) }));
  return isLast ? items : [...items, ...later];
}

function plannedSteps(moment: AnyMoment): readonly StepListItem[] {
  if (isWriteMoment(moment))
    return [
      ...writeItems(moment.request, moment.isStuck, writeStepsAhead(moment)),
      ...itemsOf(labelsAfterWrite(moment), 'ahead'),
    ];
  const { write } = moment.request;
  const written = write
    ? writeItems(write, false).map((item) => ({ ...item, isCurrent: false }))
    : [];
  if (isReadMoment(moment)) return [...written, ...itemsFromRead(moment)];
  const isStalled =
    moment.isStuck ||
    moment.request.steps.some(({ kind }) => kind === 'timeout' || kind === 'annulled');
  return [
    ...written,
    ...itemsOf(READ_BACK_LABELS, 'reached'),
    { label: ON_DISK_LABEL, state: isStalled ? 'stuck' : 'reached', isCurrent: true },
  ];
}

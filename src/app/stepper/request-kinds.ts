import {
  type Coalescing,
  followCoalescing,
  isCoalescingFinished,
  startCoalescing,
} from '../../analysis/requests/row/coalescing.ts';
import {
  type FollowedSelect,
  followSelect,
  isSelectFinished,
  startSelect,
} from '../../analysis/requests/row/followed-select.ts';
import { rowChangeOf } from '../../analysis/requests/row/row-change.ts';
import type { RowRead } from '../../analysis/requests/row/row-read.ts';
import {
  followTypedSelect,
  followTypedWrite,
  type ProgressBefore,
  startTypedWrite,
  withSelectWaits,
} from '../../analysis/requests/typed-statement.ts';
import {
  followWrite,
  mainStep,
  startWrite,
  type WriteLifecycle,
} from '../../analysis/requests/write/write-lifecycle.ts';
import { awaitsGossip, finalFate } from '../../analysis/requests/write/write-outcome.ts';
import { hasLostWriter } from '../../analysis/writes/write-progress.ts';
import { readLine, writeLine } from '../../lessons/captions/stepper/step-line.ts';
import {
  coalescingLabels,
  readLabels,
  writeLabels,
} from '../../lessons/captions/stepper/step-list.ts';
import { type StepMoment, segmentsHoldingLog } from '../../lessons/captions/stepper/step-moment.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActionLine } from '../../text/caption.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** How to follow one kind of request through a run's events. */
export interface RequestKind<Request> {
  start(event: AuroraEvent): Request | null;
  follow(request: Request, event: AuroraEvent): Request;
  isFinished(request: Request): boolean;
  /** Returns the name of each kind of step. */
  labelsOf(request: Request): Readonly<Record<string, string>>;
  groupOf(request: Request): GroupId | undefined;
  statementOf?(request: Request): Statement | undefined;
  /** True if the request has records in the group that lack their write quorum. */
  awaitsGroup?(request: Request, id: GroupId): boolean;
  needsWriter(request: Request): boolean;
  /** Returns the line that stands until the next step. */
  lineFrom?(moment: StepMoment<Request>): ActionLine | null;
  /** True for a statement that the user typed. */
  readonly isTyped?: true;
  /** Replaces the look-ahead for a kind whose steps are seconds apart. */
  isStuck?(moment: Pick<StepMoment<Request>, 'request' | 'view' | 'group'>): boolean;
}

const groupOfRow = (write: WriteLifecycle | null): GroupId | undefined =>
  write?.logged.find(({ lsn }) => lsn === rowChangeOf(write)?.lsn)?.group;

/** Returns the group of the segment that the latest step is about, if that found or filled a gap. */
function groupOfGap({ steps, losses }: WriteLifecycle): GroupId | undefined {
  const [kind, cause] = [steps.at(-1)?.kind, losses?.cause];
  const isAboutGap = (kind === 'gap' || kind === 'filled') && cause && 'segment' in cause;
  return isAboutGap ? parseSegmentId(cause.segment).group : undefined;
}

/** The picture stays with the followed row, unless the steps are about the write's other records. */
function groupOfWrite(write: WriteLifecycle): GroupId | undefined {
  const { groups, commitLsn, losses, statement, isDurable } = write;
  const commitGroup = groups.find(({ lastLsn }) => lastLsn === commitLsn);
  const awaited = [commitGroup, ...groups].find((each) => each && !each.hasQuorum) ?? commitGroup;
  if (!isDurable && (hasLostWriter(write) || statement.kind === 'commit')) return awaited?.id;
  const drop = losses?.drops.at(-1);
  return drop ? parseSegmentId(drop.segment).group : (groupOfRow(write) ?? awaited?.id);
}

export const WRITE: RequestKind<WriteLifecycle> = {
  start: startWrite,
  follow: followWrite,
  labelsOf: writeLabels,
  isFinished: (write) => finalFate(write) !== null && !awaitsGossip(write),
  groupOf: (write) => groupOfGap(write) ?? groupOfWrite(write),
  statementOf: ({ statement }) => statement,
  awaitsGroup: (write, id) =>
    groupOfGap(write) === undefined &&
    write.groups.some((each) => each.id === id && !each.hasQuorum),
  needsWriter: () => true,
  lineFrom: writeLine,
};

/** `write` returns the write that is read back, or null for any other read. */
export const readKind = (write: () => WriteLifecycle | null): RequestKind<FollowedSelect> => ({
  start: (event) => startSelect(event, write()),
  follow: followSelect,
  labelsOf: readLabels,
  isFinished: isSelectFinished,
  groupOf: (read) =>
    read.page ? parseSegmentId(read.page.shown.segment).group : groupOfRow(read.write),
  statementOf: ({ select }) => select?.statement,
  needsWriter: ({ steps }) => steps.at(-1)?.kind === 'refused',
  lineFrom: readLine,
});

export const repeatKind = (
  kind: RequestKind<FollowedSelect>,
  repeatsAfter: NonNullable<FollowedSelect['repeatsAfter']>,
): RequestKind<FollowedSelect> => ({
  ...kind,
  start(event) {
    const read = kind.start(event);
    return read && { ...read, repeatsAfter };
  },
});

export const TYPED_SELECT: RequestKind<FollowedSelect> = {
  ...readKind(() => null),
  isTyped: true,
  start(event) {
    const read = startSelect(event, null);
    return read && withSelectWaits(read, event);
  },
  follow: followTypedSelect,
};

/** A COMMIT takes its transaction's earlier records from the index. */
export function typedWriteKind(player: RunPlayer): RequestKind<WriteLifecycle> {
  const progressBefore: ProgressBefore = (txn, { count }) =>
    player.writes(count - 1).own.findLast((write) => write.txn === txn);
  return {
    ...WRITE,
    isTyped: true,
    start: (event) => startTypedWrite(event, progressBefore),
    follow: (write, event) => followTypedWrite(write, event, progressBefore),
    isFinished: (write) => mainStep(write) === 'open' || WRITE.isFinished(write),
  };
}

/** `isPageQuiet` is true if the workload will add no records to the row's page. */
export const coalescingKind = (
  write: () => WriteLifecycle | null,
  select: () => RowRead | null,
  isPageQuiet: () => boolean,
): RequestKind<Coalescing> => ({
  start: (event) => startCoalescing(event, write(), select()),
  follow: followCoalescing,
  labelsOf: coalescingLabels,
  isFinished: isCoalescingFinished,
  groupOf: ({ group }) => group,
  needsWriter: () => false,
  // A failed node holds back only the discarding. Its peers still coalesce if more records arrive.
  isStuck: (moment) =>
    (moment.request.segment !== null || !moment.group.writesOk || isPageQuiet()) &&
    segmentsHoldingLog(moment).length > 0,
});

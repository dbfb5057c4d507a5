/**
 * What a user sees while stepping through one write or read: the caption (`write-captions.ts`,
 * `read-captions.ts`), the list of steps (`step-list.ts`) and the action that frees a stuck request
 * (`remedy.ts`). Each is a pure function of a `StepMoment`, so a link reproduces it.
 */

import type { StatementCost } from '../../../analysis/requests/cost/statement-cost.ts';
import type { Coalescing } from '../../../analysis/requests/row/coalescing.ts';
import type { FollowedSelect } from '../../../analysis/requests/row/followed-select.ts';
import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { recordState } from '../../../sim/aurora/view/record-state.ts';
import type {
  ClusterView,
  GroupView,
  HostView,
  SegmentView,
} from '../../../sim/aurora/view/view.ts';
import { getClient, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { SegmentPlacement } from '../../../sim/aurora/volume/placement.ts';
import { clientOfSession } from '../../../sim/database/statements/connections.ts';
import type { Diagnosis } from '../../../status/cluster/condition.ts';
import { isNodeReachable, isNodeRestarting } from '../../../status/components/nodes.ts';

export interface StepMoment<Request> {
  readonly request: Request;
  readonly view: ClusterView;
  readonly placement: SegmentPlacement;
  /** The protection group that the request is waiting for, or that it used last. */
  readonly group: GroupView;
  readonly diagnosis: Diagnosis;
  /** True if the request can make no more progress until the user acts. */
  readonly isStuck: boolean;
  /** True for a statement that the user typed. Its steps end at its result. */
  readonly isTyped: boolean;
  /** The kill, restart or drop that the user has just applied, or null once time has moved on. */
  readonly act: Act | null;
  /** Set once time has moved on from the latest step, with the user's latest fault since that step. */
  readonly sinceStep: { readonly fault: Act | null } | null;
  eventsNewestFirst(): Iterable<AuroraEvent>;
  /** Measures a typed statement up to the playhead, which replays it. */
  cost(): StatementCost | null;
  inspect<T>(read: (world: World) => T): T;
}

export type WriteMoment = StepMoment<WriteLifecycle>;
export type ReadMoment = StepMoment<FollowedSelect>;
export type CoalescingMoment = StepMoment<Coalescing>;
export type AnyMoment = WriteMoment | ReadMoment | CoalescingMoment;

export const isWriteMoment = (moment: AnyMoment): moment is WriteMoment =>
  'stages' in moment.request;
export const isReadMoment = (moment: AnyMoment): moment is ReadMoment => 'page' in moment.request;

/** True for “Read it again”, once the instance has answered it without fetching a page. */
export const isRepeatedHit = (moment: AnyMoment): boolean =>
  isReadMoment(moment) &&
  !!moment.request.repeatsAfter &&
  moment.request.isAnswered &&
  !moment.request.page;

/** Returns the write that the step is about, or null for a read that reads none back. */
export const writeOf = (moment: AnyMoment): WriteLifecycle | null =>
  isWriteMoment(moment) ? moment.request : moment.request.write;

/** Returns the write or the SELECT that the step follows, with its statement and session. */
export const requestOf = (moment: AnyMoment) =>
  isWriteMoment(moment) ? moment.request : moment.request.select;

/** Returns the statement's keyword, such as "UPDATE". */
export const keywordOf = (moment: AnyMoment): string =>
  requestOf(moment)?.statement.kind.toUpperCase() ?? 'statement';

export const instanceOf = ({ request: { select, page } }: ReadMoment): string =>
  select?.instance ?? page?.shown.instance ?? '';

/** True for a typed write inside BEGIN, whose reply does not wait for a commit. */
export const leavesTransactionOpen = ({ isTyped, request, inspect }: WriteMoment): boolean =>
  isTyped &&
  request.statement.kind !== 'commit' &&
  inspect((world) => getClient(world, clientOfSession(request.session)).context.inTransaction);

/** Returns the group's storage nodes that are unreachable and are not already restarting. */
export const failedHosts = ({
  view,
  group,
}: Pick<AnyMoment, 'view' | 'group'>): readonly HostView[] =>
  view.hosts.filter(
    (host) =>
      !isNodeReachable(host) &&
      !isNodeRestarting(host) &&
      group.segments.some((segment) => segment.host === host.id),
  );

/** Returns the failed segments that have not acknowledged the record. Their peers keep it for them. */
export const segmentsHoldingLog = (
  moment: Pick<CoalescingMoment, 'request' | 'view' | 'group'>,
): readonly SegmentView[] =>
  moment.group.segments.filter(
    (segment) =>
      !recordState(moment.view, segment, moment.request.change.lsn).isAcked &&
      failedHosts(moment).some(({ id }) => id === segment.host),
  );

import type { LoadGenerator } from '../../sim/aurora/client/load-generator.ts';
import type { InstanceView } from '../../sim/aurora/view/view.ts';
import { getActorState, type World } from '../../sim/aurora/view/view-actors.ts';
import type { SegmentPlacement } from '../../sim/aurora/volume/placement.ts';
import { LOAD_GENERATOR_ID } from '../../sim/aurora/volume/topology.ts';
import { usesOneRow } from '../../sim/database/workload.ts';
import { keepsOldWriter } from '../../status/cluster/classify.ts';
import { currentWriter, findRecoveringInstance } from '../../status/components/nodes.ts';
import {
  liveAttempt,
  type RecoveryAttempt,
  type RecoveryHistory,
  readRecoveryHistory,
} from '../recovery/recovery-history.ts';
import type { ClusterDetail, ClusterOptions, ClusterPart, ClusterSource } from './options.ts';
import { type FollowedRequest, followedRequest } from './row.ts';

/** A moment and its options, with the facts that several parts of the model need. */
export interface Context extends ClusterSource {
  readonly options: ClusterOptions;
  /** The instance that is recovering the volume, unless it cannot take over, or else the current writer. */
  readonly writer: InstanceView | undefined;
  readonly request: FollowedRequest;
  readonly isFollowingWrite: boolean;
  /** Differs from `write` while the options keep an earlier request. */
  readonly latestWrite: ClusterSource['write'];
  /** True while the picture is about a crash recovery, which may have ended. */
  readonly isRecovery: boolean;
  readonly lsnsPerColumn: number;
  /**
   * True if the run issues redo records directly instead of running SQL. Such a run is about LSNs.
   */
  readonly hasRawRecords: boolean;
  /** True if the picture moves from row to row with the workload. */
  readonly hasManyRows: boolean;
  readonly placement: SegmentPlacement & { readonly groups: number };
  /** The LSN at which the initial data ends. */
  readonly firstLsn: number;
  shows(detail: ClusterDetail): boolean;
  hides(part: ClusterPart): boolean;
  /** Reads the recent events on first use. Under load, a frame normally does not need them. */
  history(): RecoveryHistory;
  /** The latest recovery, unless its instance has since failed or been replaced. */
  attempt(): RecoveryAttempt | null;
}

const RECOVERY_DETAILS: readonly ClusterDetail[] = ['axis', 'scls', 'mtrs', 'epochs'];
const RAW_RECORD_DETAILS: readonly ClusterDetail[] = ['axis', 'scls', 'mtrs', 'vcl'];
/** When one group holds back the others, the status names the record by its LSN. */
const BLOCKED_GROUP_DETAILS: readonly ClusterDetail[] = ['axis', 'vcl'];

const LSN_MARKS = [...RECOVERY_DETAILS, 'vcl', 'recovery details'] as const;

const hiddenMarks = ({ hide = [] }: ClusterOptions) =>
  hide.includes('lsns') ? [...hide, ...LSN_MARKS] : hide;

const recoveryDetails = ({ hide }: ClusterOptions): readonly ClusterDetail[] =>
  hide?.includes('recovery details') ? [] : RECOVERY_DETAILS;

export const workloadOf = (world: World) =>
  (getActorState(world, LOAD_GENERATOR_ID).context as LoadGenerator).workload;

export const hasOneRowWorkload = (world: World): boolean => usesOneRow(workloadOf(world));

const hasManyRows = (world: World, { follows, keeps }: ClusterOptions): boolean =>
  !follows && !keeps && workloadOf(world).on && !hasOneRowWorkload(world);

function shownRequests({ write, page }: ClusterSource, { keeps }: ClusterOptions) {
  if (!keeps) return { write, page };
  // Another row's page read would be drawn with the kept row's value.
  return { write: keeps.write, page: keeps.row?.page === page?.page ? page : null };
}

const findShownRecovery = (view: ClusterSource['view']) =>
  keepsOldWriter(view) ? undefined : findRecoveringInstance(view);

export function createContext(source: ClusterSource, options: ClusterOptions): Context {
  const { view } = source;
  const { write, page } = shownRequests(source, options);
  const recovering = findShownRecovery(view);
  const isFollowingWrite = options.follows === 'write' && write !== null;
  const hasRecovered = isFollowingWrite && write.isAccepted && write.recovery !== null;
  const isRecovery = recovering !== undefined || hasRecovered || options.follows === 'recovery';
  const { config, firstLsn } = source.inspect(({ network }) => network.cluster);
  const hasRawRecords = config.source === 'records';
  const hidden = hiddenMarks(options);
  const details = [
    ...(options.show ?? []),
    ...(isRecovery ? recoveryDetails(options) : []),
    ...(hasRawRecords ? RAW_RECORD_DETAILS : []),
    ...(view.volume.blockingRecord && view.groups.length > 1 ? BLOCKED_GROUP_DETAILS : []),
  ];
  let cached: RecoveryHistory | undefined;
  const history = () => (cached ??= readRecoveryHistory(source.eventsNewestFirst()));
  return {
    view,
    group: source.group,
    write,
    latestWrite: source.write,
    page,
    eventsNewestFirst: () => source.eventsNewestFirst(),
    inspect: (read) => source.inspect(read),
    options,
    request: followedRequest(source, options),
    writer: recovering ?? currentWriter(view),
    isFollowingWrite,
    isRecovery,
    hasRawRecords,
    hasManyRows: source.inspect((world) => hasManyRows(world, options)),
    placement: config,
    firstLsn,
    lsnsPerColumn: isRecovery || options.follows ? 1 : (options.lsnsPerColumn ?? 1),
    shows: (detail) => details.includes(detail) && !hidden.includes(detail),
    hides: (part) => hidden.includes(part),
    history,
    attempt: () => liveAttempt(view, history()),
  };
}

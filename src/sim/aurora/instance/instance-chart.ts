/**
 * The state machine of a database instance. Writers and replicas share one machine because failover
 * changes their roles (SIGMOD'18 §3.2).
 *
 * A writer is `recovering`, `open` or `fenced`. A replica is `attaching` or `following`. Either can
 * be `absent`, `down` or `restarting`. The rules for normal operation are in `../writer` and
 * `../replica`. This folder holds those for the transitions: crash and restart
 * (`instance-lifecycle.ts`), fencing (`instance-fence.ts`), claiming the volume
 * (`recovery-claim.ts`) and zero-downtime patching (`instance-patch.ts`).
 */

import { setup } from 'xstate';
import type { RunSessionTimer } from '../../database/schedule-session.ts';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import type { Delivery } from '../../engine/effect.ts';
import type { SignalDelivery } from '../../engine/signal.ts';
import type { ReadOverdueMessage } from '../access/page-fetch.ts';
import { onReplicaQuery } from '../forwarding/replica-requests.ts';
import {
  onForwardResponse,
  resumeHeldStatement,
  retryOrTimeOutStatement,
} from '../forwarding/replica-waits.ts';
import { expireIdleSession, onForwardRequest } from '../forwarding/writer-requests.ts';
import type {
  FallenBehindMessage,
  QueryMessage,
  RawWriteMessage,
  ReadPageResponse,
  ReadRefusedMessage,
  RedoStreamMessage,
  ReplicaAttachRequest,
  ReplicaAttachResponse,
  ReplicaFeedbackMessage,
  StaleEpochRefusal,
  StreamResumedMessage,
  WriteAckMessage,
} from '../messages/messages.ts';
import type { CrashMessage } from '../messages/messages-faults.ts';
import type {
  ForwardRequest,
  ForwardResponse,
  ForwardTimerMessage,
} from '../messages/messages-forwarding.ts';
import type { GeometryMessage } from '../messages/messages-growth.ts';
import type { MembershipMessage, MembershipRequest } from '../messages/messages-membership.ts';
import type { PartitionedInstancesMessage } from '../messages/messages-reads.ts';
import type {
  EndpointMessage,
  LaunchInstanceMessage,
  RecordTruncationResponse,
  RecoveryReadResponse,
  RoleAssignmentMessage,
  TakeoverRequest,
  TruncateResponse,
  VolumeOpenedMessage,
  VolumeRefusedMessage,
} from '../messages/recovery-messages.ts';
import {
  onRecoveryPageResponse,
  onVolumeReadyAcked,
  openRecoveredVolume,
  reportVolumeReady,
  startReadingUndoPages,
} from '../recovery/recovery-open.ts';
import {
  computeRecoveryPoints,
  onRecoveryMembershipChange,
  onRecoveryReadResponse,
  retryRecoveryReads,
} from '../recovery/recovery-poll.ts';
import {
  onLateTruncateResponse,
  onReReplicationAck,
  retryReReplication,
  startReReplication,
} from '../recovery/recovery-replicate.ts';
import {
  onTruncateResponse,
  onTruncationRecorded,
  retryTruncation,
} from '../recovery/recovery-truncate.ts';
import { newReplica, type Replica, type ReplicaInput } from '../replica/replica.ts';
import {
  onReplicaPageResponse,
  resumeReplicaStatement,
  retryReplicaPageRead,
} from '../replica/replica-sessions.ts';
import {
  isStreamSilent,
  onAttachResponse,
  onRedoApplied,
  onRedoStream,
  type RedoAppliedTimer,
  requestStreamAttach,
  sendReplicaFeedback,
} from '../replica/replica-stream.ts';
import { targetRestarts } from '../settings/promotion.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import { newWriter, type Writer, type WriterInput } from '../writer/writer.ts';
import { onAck } from '../writer/writer-acks.ts';
import { adoptGeometry, retryVolumeGrowth } from '../writer/writer-growth.ts';
import { flushBoxcar } from '../writer/writer-issue.ts';
import { adoptMembership, onWriteRefused } from '../writer/writer-membership.ts';
import { sendPointsToIdleGroups } from '../writer/writer-points.ts';
import * as writer from '../writer/writer-reads.ts';
import { resendOverdueRecords } from '../writer/writer-resend.ts';
import type { FlushTimer } from '../writer/writer-sender.ts';
import {
  issueRawTransaction,
  resumeStatement,
  runPurgeStep,
  startStatement,
} from '../writer/writer-sessions.ts';
import {
  onReplicaAttach,
  onReplicaFeedback,
  probeReplicas,
  sendStream,
} from '../writer/writer-stream.ts';
import {
  type AskSilentTimer,
  askSilentSegments,
  reportSuspectSegments,
} from '../writer/writer-suspects.ts';
import { restartForDemotion, restartForPromotion } from './failover-restarts.ts';
import { sendHeartbeat, sendOpenWriterHeartbeat } from './heartbeat.ts';
import {
  asReplicaRule,
  asWriterRule,
  type Instance,
  replicaAction,
  writerAction,
} from './instance.ts';
import {
  attachToEndpointWriter,
  attachToStreamSender,
  bufferEarlyStream,
  type DeliveryWithEpoch,
  fenceWriter,
  interruptReadsAndReattach,
  volumeEpochOf,
} from './instance-fence.ts';
import {
  becomeReplica,
  crashInstance,
  launchInstance,
  type RegisterTimer,
  refuseQuery,
  registerWithControlPlane,
  restartAfterRefusedClaim,
  restartInstance,
  restoreInstance,
} from './instance-lifecycle.ts';
import { onMembershipRequest, updateReplicaMembership } from './instance-membership.ts';
import {
  isWriterQuiescent,
  restartForPatch,
  retryPatchLater,
  withPatchHandling,
} from './instance-patch.ts';
import { claimVolume, onVolumeOpened, promoteToWriter, recoverInPlace } from './recovery-claim.ts';
import { refuseQueryAndDisconnect, withConnectionCheck } from './replica-connections.ts';
import { onReplicaPartitioned, onStreamResumed, restartLaggingReplica } from './replica-resume.ts';
import { withQuit, withSystemStatements } from './system-statements.ts';

type InstanceEvent =
  | Delivery<WriteAckMessage>
  | Delivery<QueryMessage>
  | Delivery<ForwardRequest>
  | Delivery<ForwardResponse>
  | Delivery<ForwardTimerMessage>
  | Delivery<RunSessionTimer>
  | Delivery<RawWriteMessage>
  | Delivery<FlushTimer>
  | Delivery<ReadPageResponse>
  | Delivery<ReadRefusedMessage>
  | Delivery<ReadOverdueMessage>
  | Delivery<ReplicaFeedbackMessage>
  | Delivery<ReplicaAttachRequest>
  | Delivery<RedoStreamMessage>
  | Delivery<RedoAppliedTimer>
  | Delivery<ReplicaAttachResponse>
  | Delivery<StreamResumedMessage>
  | Delivery<FallenBehindMessage>
  | Delivery<PartitionedInstancesMessage>
  | Delivery<StaleEpochRefusal>
  | Delivery<RoleAssignmentMessage>
  | Delivery<TakeoverRequest>
  | Delivery<LaunchInstanceMessage>
  | Delivery<EndpointMessage>
  | Delivery<VolumeOpenedMessage>
  | Delivery<VolumeRefusedMessage>
  | Delivery<RecoveryReadResponse>
  | Delivery<RecordTruncationResponse>
  | Delivery<TruncateResponse>
  | SignalDelivery<'SEND_STREAM' | 'PURGE' | 'PROBE' | 'RESEND' | 'READY_AGAIN' | 'START_OVER'>
  | Delivery<GeometryMessage>
  | Delivery<MembershipMessage>
  | Delivery<MembershipRequest>
  | SignalDelivery<'TELL_POINTS' | 'ASK_AGAIN_TO_GROW' | 'WATCH'>
  | Delivery<AskSilentTimer>
  | SignalDelivery<'RECOVERY_AGAIN' | 'GRACE_OVER' | 'TRUNCATION_DONE' | 'COMPLETED' | 'OPENED'>
  | Delivery<RegisterTimer>
  | SignalDelivery<'HEARTBEAT_DUE' | 'PATCH' | 'SHUT_DOWN'>
  | SignalDelivery<'FEEDBACK_DUE' | 'STREAM_GAP' | 'ATTACH_AGAIN' | 'RESTORE'>
  | Delivery<CrashMessage>;

interface GuardArgs {
  readonly context: Instance;
  readonly event: InstanceEvent;
}

/**
 * True if storage refused a read because it has garbage collected the page versions at the
 * replica's read point.
 */
const isBelowFloor = ({ event }: GuardArgs): boolean =>
  (event as Delivery<ReadRefusedMessage>).message.reason === 'below-floor';

/** True if the message carries a newer volume epoch than the instance's own. */
const hasNewerEpoch = ({ context, event }: GuardArgs): boolean =>
  volumeEpochOf(event as DeliveryWithEpoch) > context.epoch;

/**
 * True if the control plane's response is for the instance's current boot, rather than an earlier
 * one.
 */
const isForThisBoot = ({ context, event }: GuardArgs): boolean =>
  (event as Delivery<RoleAssignmentMessage | VolumeOpenedMessage | VolumeRefusedMessage>).message
    .boot === context.boot;

const isDesignatedWriter = (args: GuardArgs): boolean =>
  isForThisBoot(args) &&
  (args.event as Delivery<RoleAssignmentMessage>).message.writer === args.context.id;

const lacksRestart = (args: GuardArgs): boolean =>
  isForThisBoot(args) && 'mustRestart' in args.event.message;

const hasCurrentEpoch = ({ context, event }: GuardArgs): boolean =>
  (event as Delivery<ReplicaAttachResponse | StreamResumedMessage | FallenBehindMessage>).message
    .epoch >= context.epoch;

const isFromControlPlane = ({ event }: GuardArgs): boolean => event.from === CONTROL_PLANE_ID;

/** True for the timer of a partitioned replica, or if the control plane's notice finds it without redo. */
const getsNoRedo = (args: GuardArgs): boolean => {
  const isSilent = isStreamSilent(args.context as Replica, args.event.atUs);
  const isTimer = args.event.from === args.context.id;
  return isTimer || (isSilent && isFromControlPlane(args) && hasCurrentEpoch(args));
};

/**
 * An attaching replica serves no reads, so it ignores the control plane's notices, which would
 * restart it again and again while it is cut off.
 */
const isResumeRefused = (args: GuardArgs): boolean =>
  !isFromControlPlane(args) && hasCurrentEpoch(args);

/**
 * True if the cluster endpoint points to a different or newer writer than the one that this replica
 * is attaching to.
 */
const pointsToOtherWriter = ({ context, event }: GuardArgs): boolean => {
  const { writer, epoch } = (event as Delivery<EndpointMessage>).message;
  if (context.role !== 'replica' || writer === context.id) return false;
  return epoch > context.epoch || (epoch === context.epoch && writer !== context.writer);
};

/**
 * True if the writer has no open transactions or running statements, so a zero-downtime patch can
 * proceed.
 */
const isQuiescent = ({ context }: { context: Instance }): boolean =>
  isWriterQuiescent(context as Writer);

const mustRestart = ({ context }: GuardArgs): boolean => targetRestarts(context.settings);

/** The transitions shared by every state in which the instance's process is running. */
const RUNNING_TRANSITIONS = {
  HEARTBEAT_DUE: { actions: ruleAction(sendHeartbeat) },
  CRASH: { target: 'down', actions: ruleAction(withPatchHandling(crashInstance)) },
} as const;

/**
 * Fences a writer that receives a message from a newer volume epoch, which means that it has been
 * replaced.
 */
const FENCE_TRANSITION = {
  guard: hasNewerEpoch,
  target: 'fenced',
  actions: ruleAction(withPatchHandling(fenceWriter)),
} as const;

const DEMOTION_TRANSITION = {
  target: 'restarting',
  actions: ruleAction(withPatchHandling(restartForDemotion)),
} as const;

/** The state of a writer that has the volume open for writing. */
const OPEN_STATE = {
  on: {
    ...RUNNING_TRANSITIONS,
    HEARTBEAT_DUE: { actions: writerAction(sendOpenWriterHeartbeat) },
    QUERY: { actions: ruleAction(withQuit(withSystemStatements(asWriterRule(startStatement)))) },
    RUN: { actions: writerAction(resumeStatement) },
    RAW: { actions: writerAction(issueRawTransaction) },
    FLUSH: { actions: writerAction(flushBoxcar) },
    ACK: { actions: writerAction(onAck) },
    PAGE: { actions: writerAction(writer.onPageResponse) },
    READ_REFUSED: [FENCE_TRANSITION, { actions: writerAction(writer.retryPageRead) }],
    OVERDUE: { actions: writerAction(writer.retryPageRead) },
    SEND_STREAM: { actions: writerAction(sendStream) },
    PROBE: { actions: writerAction(probeReplicas) },
    FEEDBACK: { actions: writerAction(onReplicaFeedback) },
    ATTACH: { actions: writerAction(onReplicaAttach) },
    FORWARD: { actions: writerAction(onForwardRequest) },
    FORWARD_DUE: { actions: writerAction(expireIdleSession) },
    PURGE: { actions: writerAction(runPurgeStep) },
    RESEND: { actions: writerAction(resendOverdueRecords) },
    ASK_SILENT: { actions: writerAction(askSilentSegments) },
    WATCH: { actions: writerAction(reportSuspectSegments) },
    MEMBERSHIP: { actions: writerAction(adoptMembership) },
    ASK_MEMBERSHIP: { actions: writerAction(onMembershipRequest) },
    TELL_POINTS: { actions: writerAction(sendPointsToIdleGroups) },
    GEOMETRY: { actions: writerAction(adoptGeometry) },
    ASK_AGAIN_TO_GROW: { actions: writerAction(retryVolumeGrowth) },
    READY_AGAIN: { actions: writerAction(reportVolumeReady) },
    ENDPOINT: [FENCE_TRANSITION, { actions: writerAction(onVolumeReadyAcked) }],
    REFUSED: [FENCE_TRANSITION, { actions: writerAction(onWriteRefused) }],
    STREAM: FENCE_TRANSITION,
    SHUT_DOWN: DEMOTION_TRANSITION,
    PATCH: [
      {
        guard: isQuiescent,
        target: 'restarting',
        actions: writerAction(restartForPatch),
      },
      { actions: writerAction(retryPatchLater) },
    ],
  },
} as const;

/**
 * The state of a writer that is recovering the volume, with one substate per phase (SIGMOD'17 §4.3,
 * SIGMOD'18 §2.4).
 */
const RECOVERING_STATE = {
  initial: 'claiming',
  on: {
    ...RUNNING_TRANSITIONS,
    QUERY: { actions: ruleAction(withPatchHandling(refuseQuery)) },
    REFUSED: [FENCE_TRANSITION, { actions: writerAction(onWriteRefused) }],
    MEMBERSHIP: { actions: writerAction(onRecoveryMembershipChange) },
    ASK_MEMBERSHIP: { actions: writerAction(onMembershipRequest) },
    SHUT_DOWN: DEMOTION_TRANSITION,
    VOLUME_REFUSED: {
      guard: isForThisBoot,
      target: 'restarting',
      actions: ruleAction(withPatchHandling(restartAfterRefusedClaim)),
    },
  },
  states: {
    claiming: {
      on: {
        VOLUME_OPENED: {
          guard: isForThisBoot,
          target: 'polling',
          actions: writerAction(onVolumeOpened),
        },
        RECOVERY_AGAIN: { actions: writerAction(claimVolume) },
      },
    },
    polling: {
      on: {
        RECOVERY_STATE: { actions: writerAction(onRecoveryReadResponse) },
        RECOVERY_AGAIN: { actions: writerAction(retryRecoveryReads) },
        GRACE_OVER: { target: 'truncating', actions: writerAction(computeRecoveryPoints) },
      },
    },
    truncating: {
      on: {
        RANGE_RECORDED: { actions: writerAction(onTruncationRecorded) },
        TRUNCATED: { actions: writerAction(onTruncateResponse) },
        RECOVERY_AGAIN: { actions: writerAction(retryTruncation) },
        TRUNCATION_DONE: { target: 'completing', actions: writerAction(startReReplication) },
      },
    },
    completing: {
      on: {
        ACK: { actions: writerAction(onReReplicationAck) },
        TRUNCATED: { actions: writerAction(onLateTruncateResponse) },
        RECOVERY_AGAIN: { actions: writerAction(retryReReplication) },
        COMPLETED: { target: 'opening', actions: writerAction(startReadingUndoPages) },
      },
    },
    opening: {
      on: {
        PAGE: { actions: writerAction(onRecoveryPageResponse) },
        // This phase only reads from storage, so a refused read is the only sign that the writer
        // has been replaced.
        READ_REFUSED: [
          { ...FENCE_TRANSITION, target: '#instance.fenced' },
          { actions: writerAction(writer.retryPageRead) },
        ],
        OVERDUE: { actions: writerAction(writer.retryPageRead) },
        OPENED: {
          target: '#instance.open',
          actions: ruleAction(withPatchHandling(asWriterRule(openRecoveredVolume))),
        },
      },
    },
  },
} as const;

/** Makes a replica attach again when it receives the stream of a newer writer. */
export const NEW_STREAM_TRANSITION = {
  guard: hasNewerEpoch,
  target: 'attaching',
  actions: replicaAction(attachToStreamSender),
} as const;

/** A failover's target restarts first. Only runs of older engines promote it at once. */
const PROMOTION_TRANSITIONS = [
  { guard: mustRestart, target: 'restarting', actions: ruleAction(restartForPromotion) },
  { target: 'recovering', actions: replicaAction(promoteToWriter) },
] as const;

/** The state of a replica that is applying the writer's redo stream and serving reads. */
const FOLLOWING_STATE = {
  on: {
    ...RUNNING_TRANSITIONS,
    STREAM: [NEW_STREAM_TRANSITION, { actions: replicaAction(onRedoStream) }],
    REDO_APPLIED: { actions: replicaAction(onRedoApplied) },
    QUERY: {
      actions: ruleAction(
        withQuit(
          asReplicaRule(withConnectionCheck(withSystemStatements(asReplicaRule(onReplicaQuery)))),
        ),
      ),
    },
    RUN: { actions: replicaAction(resumeReplicaStatement) },
    PAGE: { actions: replicaAction(onReplicaPageResponse) },
    READ_REFUSED: [
      {
        guard: isBelowFloor,
        target: 'attaching',
        actions: replicaAction(interruptReadsAndReattach),
      },
      { actions: replicaAction(retryReplicaPageRead) },
    ],
    OVERDUE: { actions: replicaAction(retryReplicaPageRead) },
    FEEDBACK_DUE: { actions: replicaAction(sendReplicaFeedback) },
    FORWARDED: { actions: replicaAction(onForwardResponse) },
    FORWARD_DUE: { actions: replicaAction(resumeHeldStatement) },
    MEMBERSHIP: { actions: replicaAction(updateReplicaMembership) },
    ASK_MEMBERSHIP: { actions: replicaAction(onMembershipRequest) },
    STREAM_GAP: { target: 'attaching', actions: replicaAction(interruptReadsAndReattach) },
    PARTITIONED: { actions: replicaAction(onReplicaPartitioned) },
    FALLEN_BEHIND: {
      guard: getsNoRedo,
      target: 'restarting',
      actions: replicaAction(restartLaggingReplica),
    },
    ENDPOINT: {
      guard: hasNewerEpoch,
      target: 'attaching',
      actions: replicaAction(attachToEndpointWriter),
    },
    TAKE_OVER: PROMOTION_TRANSITIONS,
  },
} as const;

/** The state of a replica that is asking the writer where in the redo stream to start. */
export const ATTACHING_STATE = {
  on: {
    ...RUNNING_TRANSITIONS,
    ATTACHED: {
      guard: hasCurrentEpoch,
      target: 'following',
      actions: replicaAction(onAttachResponse),
    },
    RESUMED: {
      guard: hasCurrentEpoch,
      target: 'following',
      actions: replicaAction(onStreamResumed),
    },
    PARTITIONED: { actions: replicaAction(onReplicaPartitioned) },
    FALLEN_BEHIND: {
      guard: isResumeRefused,
      target: 'restarting',
      actions: replicaAction(restartLaggingReplica),
    },
    STREAM: { actions: replicaAction(bufferEarlyStream) },
    QUERY: { actions: ruleAction(withQuit(asReplicaRule(refuseQueryAndDisconnect))) },
    MEMBERSHIP: { actions: replicaAction(updateReplicaMembership) },
    ATTACH_AGAIN: { actions: replicaAction(requestStreamAttach) },
    FORWARDED: { actions: replicaAction(onForwardResponse) },
    FORWARD_DUE: { actions: replicaAction(retryOrTimeOutStatement) },
    ENDPOINT: {
      guard: pointsToOtherWriter,
      actions: replicaAction(attachToEndpointWriter),
    },
    TAKE_OVER: PROMOTION_TRANSITIONS,
  },
} as const;

/** Creates the instance state machine. The variants differ only in their initial state. */
const createInstanceMachine = (initial: 'open' | 'following' | 'absent') =>
  setup({
    types: {} as { context: Instance; events: InstanceEvent; input: WriterInput | ReplicaInput },
    actions: protocolActions,
  }).createMachine({
    id: 'instance',
    context: ({ input }) => (input.role === 'writer' ? newWriter(input) : newReplica(input)),
    initial,
    states: {
      open: OPEN_STATE,
      recovering: RECOVERING_STATE,
      fenced: {
        on: {
          ...RUNNING_TRANSITIONS,
          QUERY: { actions: ruleAction(refuseQuery) },
          START_OVER: { target: 'restarting', actions: ruleAction(restartInstance) },
        },
      },
      following: FOLLOWING_STATE,
      attaching: ATTACHING_STATE,
      down: {
        on: {
          QUERY: { actions: ruleAction(refuseQuery) },
          RESTORE: { target: 'restarting', actions: ruleAction(restoreInstance) },
        },
      },
      restarting: {
        on: {
          ...RUNNING_TRANSITIONS,
          QUERY: { actions: ruleAction(withPatchHandling(withQuit(refuseQuery))) },
          REGISTER_DUE: { actions: ruleAction(registerWithControlPlane) },
          ROLE: [
            { guard: lacksRestart, actions: ruleAction(withPatchHandling(restartForPromotion)) },
            {
              guard: isDesignatedWriter,
              target: 'recovering',
              actions: ruleAction(withPatchHandling(recoverInPlace)),
            },
            {
              guard: isForThisBoot,
              target: 'attaching',
              actions: ruleAction(withPatchHandling(becomeReplica)),
            },
          ],
        },
      },
      absent: {
        on: {
          QUERY: { actions: ruleAction(refuseQuery) },
          TAKE_OVER: { target: 'restarting', actions: ruleAction(launchInstance) },
          LAUNCH: { target: 'restarting', actions: ruleAction(launchInstance) },
        },
      },
    },
  });

/** The machine for the instance that is the writer when a run starts. */
export const writerMachine = createInstanceMachine('open');

/** The machine for an instance that starts as a replica. */
export const replicaMachine = createInstanceMachine('following');

/** The machine for an instance that does not exist until the control plane launches it. */
export const unlaunchedInstanceMachine = createInstanceMachine('absent');

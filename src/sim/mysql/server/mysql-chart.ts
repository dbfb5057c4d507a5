import { setup } from 'xstate';
import type { RawWriteMessage } from '../../aurora/messages/messages.ts';
import type { RunSessionTimer } from '../../database/schedule-session.ts';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import { type Delivery, disarm, type RuleResult } from '../../engine/effect.ts';
import type { Signal, SignalDelivery } from '../../engine/signal.ts';
import type {
  BinlogRequest,
  DemoteMessage,
  FullReadReply,
  LogReadReply,
  LogSizeMessage,
  PageReadReply,
  PrepareMessage,
  QueryMessage,
  ResyncMessage,
  ResyncStep,
  RoleReply,
  RoleRequest,
  StandbyWriteAck,
  StandbyWriteRequest,
  TakeOverMessage,
  WriteBlockAck,
} from '../messages.ts';
import type { StillDownTimer } from '../monitor-timer.ts';
import type { MysqlInstance } from './mysql.ts';
import { onBinlogRequest, onSnapshotRequest } from './mysql-binlog.ts';
import {
  abandonRecovery,
  acceptDemotion,
  boot,
  claimPrimaryRole,
  onHostStillDown,
  onKilled,
  promoteStandby,
  requestStepDown,
  stepDown,
  takeOver,
} from './mysql-handover.ts';
import { setLogSize } from './mysql-log.ts';
import { onPageRead } from './mysql-reads.ts';
import {
  finishRecovery,
  onLogRead,
  onRecoveryWriteAck,
  onReplayPageRead,
  rejectQuery,
  replayRedoBatch,
  retryRecoveryIo,
  startReplay,
} from './mysql-recovery.ts';
import {
  commitRawRecord,
  resumeStatement,
  runPurgeStep,
  startStatement,
} from './mysql-sessions.ts';
import {
  ackStandbyWrite,
  markStandbyInSync,
  onHeartbeatDue,
  onResyncWriteAck,
  onStandbyWriteRequest,
  prepareForResync,
  readmitStandby,
  receiveResyncCopy,
  replyToRoleRequest,
  requestRole,
  resendPendingIo,
  resetFailoverTimer,
  sendResyncCopy,
  startResync,
  writeResyncCopy,
} from './mysql-standby.ts';
import {
  onFlushDue,
  onLocalWriteAck,
  onStandbyTimeout,
  onStandbyWriteAck,
} from './mysql-writes.ts';

/** Takes the standby role because the peer is active. The peer then starts the resync. */
const becomeStandby = (mysql: MysqlInstance): RuleResult<MysqlInstance> => [
  { ...mysql, role: 'standby' },
  [disarm('hello')],
];

type MysqlEvent =
  | Delivery<QueryMessage>
  | Delivery<RunSessionTimer>
  | Delivery<RawWriteMessage>
  | Delivery<WriteBlockAck>
  | Delivery<StandbyWriteRequest>
  | Delivery<StandbyWriteAck>
  | Delivery<PageReadReply>
  | Delivery<LogReadReply>
  | Delivery<FullReadReply>
  | Delivery<BinlogRequest>
  | Delivery<RoleRequest>
  | Delivery<RoleReply>
  | Delivery<ResyncMessage>
  | Delivery<Omit<ResyncMessage, 'type'> & Signal<'COPIED'>>
  | Delivery<PrepareMessage>
  | Delivery<ResyncStep<'READY'>>
  | Delivery<ResyncStep<'SYNCED'>>
  | Delivery<ResyncStep<'IN_SYNC'>>
  | Delivery<TakeOverMessage>
  | Delivery<DemoteMessage>
  | Delivery<StillDownTimer>
  | Delivery<LogSizeMessage>
  | SignalDelivery<
      | 'SEND_SNAPSHOT'
      | 'FLUSH'
      | 'PURGE'
      | 'GIVE_UP'
      | 'HEARTBEAT'
      | 'BEAT'
      | 'SILENCE'
      | 'STORAGE_FAILED'
      | 'STEP_DOWN'
      | 'BOOTED'
      | 'SAY_HELLO'
      | 'SERVER_STARTED'
      | 'REPLAY'
      | 'OPEN'
      | 'VOLUME_UP'
      | 'CRASH'
      | 'RESTORE'
    >;

const chart = setup({
  types: {} as { context: MysqlInstance; events: MysqlEvent; input: MysqlInstance },
  actions: protocolActions,
  guards: {
    isActiveWithoutSyncedStandby: ({ context }) =>
      context.role === 'active' && context.standby !== 'in sync',
    takesTimeToBoot: ({ context }) => context.config.bootUs > 0,
    isNewRound: ({ context, event: { message } }) =>
      'round' in message && message.round > context.resyncRound,
    isCurrentRound: ({ context, event: { message } }) =>
      'round' in message && message.round === context.resyncRound,
    isCurrentOrder: ({ context, event }) =>
      event.type === 'TAKE_OVER' && event.message.term >= context.term,
    hasSyncedStandby: ({ context }) => context.standby === 'in sync',
    isActive: ({ event }) => event.type === 'ROLE' && event.message.role === 'active',
    isUnconfirmedWrite: ({ context, event }) =>
      event.type === 'STAGED' && context.unconfirmed.includes(event.message.io),
  },
});

const onPrepare = {
  guard: 'isNewRound',
  target: 'resyncing',
  actions: ruleAction(prepareForResync),
} as const;
const onTakeOver = {
  guard: 'isCurrentOrder',
  target: 'recovering',
  actions: ruleAction(takeOver),
} as const;
const onStarted = [
  {
    guard: 'isActiveWithoutSyncedStandby',
    target: 'recovering',
    actions: ruleAction(claimPrimaryRole),
  },
  { target: 'starting', actions: ruleAction(requestRole) },
] as const;

const startingState = chart.createStateConfig({
  on: {
    QUERY: { actions: ruleAction(rejectQuery) },
    SAY_HELLO: { actions: ruleAction(requestRole) },
    HELLO: { actions: ruleAction(replyToRoleRequest) },
    ROLE: [
      { guard: 'isActive', target: 'recovering', actions: ruleAction(claimPrimaryRole) },
      { target: 'resyncing', actions: ruleAction(becomeStandby) },
    ],
    PREPARE: onPrepare,
    TAKE_OVER: onTakeOver,
    CRASH: { target: 'down', actions: ruleAction(onKilled) },
  },
});

/** The state of a crashed instance, which rejects queries until it is restarted. */
const downState = chart.createStateConfig({
  on: {
    QUERY: { actions: ruleAction(rejectQuery) },
    STILL_DOWN: { actions: ruleAction(onHostStillDown) },
    // A kill in the same microsecond as a claim can come before the monitor's answer.
    DEMOTE: { actions: ruleAction(acceptDemotion) },
    RESTORE: [
      { guard: 'takesTimeToBoot', target: 'booting', actions: ruleAction(boot) },
      ...onStarted,
    ],
  },
});

const resyncingState = chart.createStateConfig({
  on: {
    QUERY: { actions: ruleAction(rejectQuery) },
    PREPARE: { guard: 'isNewRound', actions: ruleAction(prepareForResync) },
    STAGE: { actions: ruleAction(onStandbyWriteRequest) },
    WRITTEN: { actions: ruleAction(ackStandbyWrite) },
    SYNC: { guard: 'isCurrentRound', actions: ruleAction(receiveResyncCopy) },
    COPIED: { actions: ruleAction(writeResyncCopy) },
    HELLO: { actions: ruleAction(replyToRoleRequest) },
    VOLUME_UP: { actions: ruleAction(resendPendingIo) },
    TAKE_OVER: onTakeOver,
    IN_SYNC: {
      guard: 'isCurrentRound',
      target: 'standing by',
      actions: ruleAction(resetFailoverTimer),
    },
    CRASH: { target: 'down', actions: ruleAction(onKilled) },
  },
});

const bootingState = chart.createStateConfig({
  on: {
    QUERY: { actions: ruleAction(rejectQuery) },
    BOOTED: onStarted,
    CRASH: { target: 'down', actions: ruleAction(onKilled) },
  },
});

/**
 * Creates an instance's state machine. An active instance is open or recovering, and a standby is
 * standing by or resyncing. Either can be down, booting, or starting (asking for its role).
 */
const createInstanceMachine = (initial: 'open' | 'standing by') =>
  chart.createMachine({
    id: `mysql ${initial}`,
    context: ({ input }) => input,
    initial,
    on: { SET_LOG_SIZE: { actions: ruleAction(setLogSize) } },
    states: {
      open: {
        on: {
          QUERY: { actions: ruleAction(startStatement) },
          RUN: { actions: ruleAction(resumeStatement) },
          RAW: { actions: ruleAction(commitRawRecord) },
          WRITTEN: { actions: ruleAction(onLocalWriteAck) },
          STAGED: [
            { guard: 'isUnconfirmedWrite', actions: ruleAction(onResyncWriteAck) },
            { actions: ruleAction(onStandbyWriteAck) },
          ],
          PAGE_READ: { actions: ruleAction(onPageRead) },
          FLUSH: { actions: ruleAction(onFlushDue) },
          PURGE: { actions: ruleAction(runPurgeStep) },
          SEND_SNAPSHOT: { actions: ruleAction(onSnapshotRequest) },
          SEND_BINLOG: { actions: ruleAction(onBinlogRequest) },
          GIVE_UP: { actions: ruleAction(onStandbyTimeout) },
          BEAT: { actions: ruleAction(onHeartbeatDue) },
          HELLO: { actions: ruleAction(readmitStandby) },
          READY: { guard: 'isCurrentRound', actions: ruleAction(startResync) },
          ALL_READ: { actions: ruleAction(sendResyncCopy) },
          SYNCED: { guard: 'isCurrentRound', actions: ruleAction(markStandbyInSync) },
          STEP_DOWN: {
            guard: 'hasSyncedStandby',
            target: 'starting',
            actions: ruleAction(stepDown),
          },
          VOLUME_UP: { actions: ruleAction(resendPendingIo) },
          CRASH: { target: 'down', actions: ruleAction(onKilled) },
        },
      },
      recovering: {
        on: {
          QUERY: { actions: ruleAction(rejectQuery) },
          SERVER_STARTED: { actions: ruleAction(startReplay) },
          LOG_READ: { actions: ruleAction(onLogRead) },
          PAGE_READ: { actions: ruleAction(onReplayPageRead) },
          REPLAY: { actions: ruleAction(replayRedoBatch) },
          WRITTEN: { actions: ruleAction(onRecoveryWriteAck) },
          OPEN: { target: 'open', actions: ruleAction(finishRecovery) },
          BEAT: { actions: ruleAction(onHeartbeatDue) },
          HELLO: { actions: ruleAction(replyToRoleRequest) },
          VOLUME_UP: { actions: ruleAction(retryRecoveryIo) },
          DEMOTE: { target: 'starting', actions: ruleAction(abandonRecovery) },
          STEP_DOWN: { target: 'starting', actions: ruleAction(stepDown) },
          CRASH: { target: 'down', actions: ruleAction(onKilled) },
        },
      },
      'standing by': {
        on: {
          QUERY: { actions: ruleAction(rejectQuery) },
          STAGE: { actions: ruleAction(onStandbyWriteRequest) },
          WRITTEN: { actions: ruleAction(ackStandbyWrite) },
          HEARTBEAT: { actions: ruleAction(resetFailoverTimer) },
          HELLO: { actions: ruleAction(replyToRoleRequest) },
          VOLUME_UP: { actions: ruleAction(resendPendingIo) },
          SILENCE: { target: 'recovering', actions: ruleAction(promoteStandby) },
          STORAGE_FAILED: { actions: ruleAction(requestStepDown) },
          TAKE_OVER: onTakeOver,
          PREPARE: onPrepare,
          CRASH: { target: 'down', actions: ruleAction(onKilled) },
        },
      },
      resyncing: resyncingState,
      starting: startingState,
      booting: bootingState,
      down: downState,
    },
  });

export const activeInstanceMachine = createInstanceMachine('open');
export const standbyInstanceMachine = createInstanceMachine('standing by');

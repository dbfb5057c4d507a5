import { setup } from 'xstate';
import type { RunSessionTimer } from '../../database/schedule-session.ts';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import { type Delivery, disarm, type RuleResult } from '../../engine/effect.ts';
import type { Signal, SignalDelivery } from '../../engine/signal.ts';
import type {
  BinlogRequest,
  FullReadReply,
  LogReadReply,
  PageReadReply,
  QueryMessage,
  RawWriteMessage,
  ResyncMessage,
  RoleReply,
  RoleRequest,
  StandbyWriteAck,
  StandbyWriteRequest,
  WriteBlockAck,
} from '../messages.ts';
import type { MysqlInstance } from './mysql.ts';
import { onBinlogRequest, onSnapshotRequest } from './mysql-binlog.ts';
import { requestStepDown, stepDown, takeOver } from './mysql-handover.ts';
import { onPageRead } from './mysql-reads.ts';
import {
  crashInstance,
  finishRecovery,
  onLogRead,
  onRecoveryWriteAck,
  onReplayPageRead,
  promoteStandby,
  rejectQuery,
  replayRedoBatch,
  retryRecoveryIo,
  startRecovery,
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

/** Starts recovery as the active instance, because the peer was not promoted during the outage. */
const resumeAsActive = (
  mysql: MysqlInstance,
  delivery: Delivery<RoleReply>,
): RuleResult<MysqlInstance> => {
  const [next, effects] = startRecovery(mysql, delivery);
  return [next, [disarm('hello'), ...effects]];
};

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
      | 'TAKE_OVER'
      | 'SAY_HELLO'
      | 'PREPARE'
      | 'READY'
      | 'SYNCED'
      | 'IN_SYNC'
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
    hasSyncedStandby: ({ context }) => context.standby === 'in sync',
    isActive: ({ event }) => event.type === 'ROLE' && event.message.role === 'active',
    isUnconfirmedWrite: ({ context, event }) =>
      event.type === 'STAGED' && context.unconfirmed.includes(event.message.io),
  },
});

const startingState = chart.createStateConfig({
  on: {
    QUERY: { actions: ruleAction(rejectQuery) },
    SAY_HELLO: { actions: ruleAction(requestRole) },
    HELLO: { actions: ruleAction(replyToRoleRequest) },
    ROLE: [
      { guard: 'isActive', target: 'recovering', actions: ruleAction(resumeAsActive) },
      { target: 'resyncing', actions: ruleAction(becomeStandby) },
    ],
    PREPARE: { target: 'resyncing', actions: ruleAction(prepareForResync) },
    CRASH: { target: 'down', actions: ruleAction(crashInstance) },
  },
});

/** The state of a crashed instance, which rejects queries until it is restarted. */
const downState = chart.createStateConfig({
  on: {
    QUERY: { actions: ruleAction(rejectQuery) },
    RESTORE: [
      {
        guard: 'isActiveWithoutSyncedStandby',
        target: 'recovering',
        actions: ruleAction(startRecovery),
      },
      { target: 'starting', actions: ruleAction(requestRole) },
    ],
  },
});

/**
 * Creates an instance's state machine. An active instance is open or recovering, and a standby is
 * standing by or resyncing. Either can be down, or starting (asking its peer which role to take).
 */
const createInstanceMachine = (initial: 'open' | 'standing by') =>
  chart.createMachine({
    id: `mysql ${initial}`,
    context: ({ input }) => input,
    initial,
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
          READY: { actions: ruleAction(startResync) },
          ALL_READ: { actions: ruleAction(sendResyncCopy) },
          SYNCED: { actions: ruleAction(markStandbyInSync) },
          STEP_DOWN: {
            guard: 'hasSyncedStandby',
            target: 'starting',
            actions: ruleAction(stepDown),
          },
          VOLUME_UP: { actions: ruleAction(resendPendingIo) },
          CRASH: { target: 'down', actions: ruleAction(crashInstance) },
        },
      },
      recovering: {
        on: {
          QUERY: { actions: ruleAction(rejectQuery) },
          LOG_READ: { actions: ruleAction(onLogRead) },
          PAGE_READ: { actions: ruleAction(onReplayPageRead) },
          REPLAY: { actions: ruleAction(replayRedoBatch) },
          WRITTEN: { actions: ruleAction(onRecoveryWriteAck) },
          OPEN: { target: 'open', actions: ruleAction(finishRecovery) },
          BEAT: { actions: ruleAction(onHeartbeatDue) },
          HELLO: { actions: ruleAction(replyToRoleRequest) },
          VOLUME_UP: { actions: ruleAction(retryRecoveryIo) },
          STEP_DOWN: { target: 'starting', actions: ruleAction(stepDown) },
          CRASH: { target: 'down', actions: ruleAction(crashInstance) },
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
          TAKE_OVER: { target: 'recovering', actions: ruleAction(takeOver) },
          PREPARE: { target: 'resyncing', actions: ruleAction(prepareForResync) },
          CRASH: { target: 'down', actions: ruleAction(crashInstance) },
        },
      },
      resyncing: {
        on: {
          QUERY: { actions: ruleAction(rejectQuery) },
          PREPARE: { actions: ruleAction(prepareForResync) },
          STAGE: { actions: ruleAction(onStandbyWriteRequest) },
          WRITTEN: { actions: ruleAction(ackStandbyWrite) },
          SYNC: { actions: ruleAction(receiveResyncCopy) },
          COPIED: { actions: ruleAction(writeResyncCopy) },
          HELLO: { actions: ruleAction(replyToRoleRequest) },
          VOLUME_UP: { actions: ruleAction(resendPendingIo) },
          IN_SYNC: { target: 'standing by', actions: ruleAction(resetFailoverTimer) },
          CRASH: { target: 'down', actions: ruleAction(crashInstance) },
        },
      },
      starting: startingState,
      down: downState,
    },
  });

/** The state machine of the instance that is initially active. */
export const activeInstanceMachine = createInstanceMachine('open');
/** The state machine of the instance that is initially the standby. */
export const standbyInstanceMachine = createInstanceMachine('standing by');

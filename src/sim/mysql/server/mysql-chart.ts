import { setup } from 'xstate';
import type { RunSessionTimer } from '../../database/turn.ts';
import { protocolActions, ruleAction } from '../../engine/charts/step.ts';
import { type Delivery, disarm, type RuleResult } from '../../engine/effect.ts';
import type { Signal, SignalDelivery } from '../../engine/signal.ts';
import type {
  AllRead,
  Hello,
  LogRead,
  PageRead,
  Query,
  Raw,
  Role,
  Stage,
  Staged,
  Sync,
  Written,
} from '../messages.ts';
import type { Mysql } from './mysql.ts';
import { pageRead } from './mysql-reads.ts';
import {
  beginRecovery,
  crash,
  logRead,
  open,
  pageForReplay,
  refuse,
  replay,
  retryRecoveryIo,
  takeOver,
  writtenInRecovery,
} from './mysql-recovery.ts';
import { purge, runStatement, startStatement, writeRaw } from './mysql-sessions.ts';
import {
  beat,
  confirmed,
  copyOver,
  greet,
  greeting,
  inSync,
  prepare,
  readmit,
  receiveCopy,
  repeatWrites,
  resetFailoverTimer,
  retryRoleRequest,
  stage,
  startSync,
  stored,
  writeCopy,
} from './mysql-standby.ts';
import { flushDue, giveUp, staged, written } from './mysql-writes.ts';

/** Power is back: who is active now? */
const startRoleRequests = (mysql: Mysql): RuleResult<Mysql> => [mysql, greeting(mysql)];

/** Nobody took over. */
const resume = (mysql: Mysql, delivery: Delivery<Role>): RuleResult<Mysql> => {
  const [next, effects] = beginRecovery(mysql, delivery);
  return [next, [disarm('hello'), ...effects]];
};

/** The other one is active: wait for what it has to say. */
const follow = (mysql: Mysql): RuleResult<Mysql> => [
  { ...mysql, role: 'standby' },
  [disarm('hello')],
];

type MysqlEvent =
  | Delivery<Query>
  | Delivery<RunSessionTimer>
  | Delivery<Raw>
  | Delivery<Written>
  | Delivery<Stage>
  | Delivery<Staged>
  | Delivery<PageRead>
  | Delivery<LogRead>
  | Delivery<AllRead>
  | Delivery<Hello>
  | Delivery<Role>
  | Delivery<Sync>
  | Delivery<Omit<Sync, 'type'> & Signal<'COPIED'>>
  | SignalDelivery<
      | 'FLUSH'
      | 'PURGE'
      | 'GIVE_UP'
      | 'HEARTBEAT'
      | 'BEAT'
      | 'SILENCE'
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
  types: {} as { context: Mysql; events: MysqlEvent; input: Mysql },
  actions: protocolActions,
  guards: {
    alone: ({ context }) => context.role === 'active' && context.standby !== 'in sync',
    isActive: ({ event }) => event.type === 'ROLE' && event.message.role === 'active',
    awaited: ({ context, event }) =>
      event.type === 'STAGED' && context.unconfirmed.includes(event.message.io),
  },
});

/** Nothing runs. */
const down = chart.createStateConfig({
  on: {
    QUERY: { actions: ruleAction(refuse) },
    RESTORE: [
      { guard: 'alone', target: 'recovering', actions: ruleAction(beginRecovery) },
      { target: 'starting', actions: ruleAction(startRoleRequests) },
    ],
  },
});

/** One of the two instances: open or recovering, standing by or being brought up to date, or down. */
const instance = (initial: 'open' | 'standing by') =>
  chart.createMachine({
    id: `mysql ${initial}`,
    context: ({ input }) => input,
    initial,
    states: {
      open: {
        on: {
          QUERY: { actions: ruleAction(startStatement) },
          RUN: { actions: ruleAction(runStatement) },
          RAW: { actions: ruleAction(writeRaw) },
          WRITTEN: { actions: ruleAction(written) },
          STAGED: [
            { guard: 'awaited', actions: ruleAction(confirmed) },
            { actions: ruleAction(staged) },
          ],
          PAGE_READ: { actions: ruleAction(pageRead) },
          FLUSH: { actions: ruleAction(flushDue) },
          PURGE: { actions: ruleAction(purge) },
          GIVE_UP: { actions: ruleAction(giveUp) },
          BEAT: { actions: ruleAction(beat) },
          HELLO: { actions: ruleAction(readmit) },
          READY: { actions: ruleAction(startSync) },
          ALL_READ: { actions: ruleAction(copyOver) },
          SYNCED: { actions: ruleAction(inSync) },
          VOLUME_UP: { actions: ruleAction(repeatWrites) },
          CRASH: { target: 'down', actions: ruleAction(crash) },
        },
      },
      recovering: {
        on: {
          QUERY: { actions: ruleAction(refuse) },
          LOG_READ: { actions: ruleAction(logRead) },
          PAGE_READ: { actions: ruleAction(pageForReplay) },
          REPLAY: { actions: ruleAction(replay) },
          WRITTEN: { actions: ruleAction(writtenInRecovery) },
          OPEN: { target: 'open', actions: ruleAction(open) },
          BEAT: { actions: ruleAction(beat) },
          HELLO: { actions: ruleAction(greet) },
          VOLUME_UP: { actions: ruleAction(retryRecoveryIo) },
          CRASH: { target: 'down', actions: ruleAction(crash) },
        },
      },
      'standing by': {
        on: {
          QUERY: { actions: ruleAction(refuse) },
          STAGE: { actions: ruleAction(stage) },
          WRITTEN: { actions: ruleAction(stored) },
          HEARTBEAT: { actions: ruleAction(resetFailoverTimer) },
          HELLO: { actions: ruleAction(greet) },
          VOLUME_UP: { actions: ruleAction(repeatWrites) },
          SILENCE: { target: 'recovering', actions: ruleAction(takeOver) },
          PREPARE: { target: 'resyncing', actions: ruleAction(prepare) },
          CRASH: { target: 'down', actions: ruleAction(crash) },
        },
      },
      resyncing: {
        on: {
          QUERY: { actions: ruleAction(refuse) },
          PREPARE: { actions: ruleAction(prepare) },
          STAGE: { actions: ruleAction(stage) },
          WRITTEN: { actions: ruleAction(stored) },
          SYNC: { actions: ruleAction(receiveCopy) },
          COPIED: { actions: ruleAction(writeCopy) },
          HELLO: { actions: ruleAction(greet) },
          VOLUME_UP: { actions: ruleAction(repeatWrites) },
          IN_SYNC: { target: 'standing by', actions: ruleAction(resetFailoverTimer) },
          CRASH: { target: 'down', actions: ruleAction(crash) },
        },
      },
      starting: {
        on: {
          QUERY: { actions: ruleAction(refuse) },
          SAY_HELLO: { actions: ruleAction(retryRoleRequest) },
          HELLO: { actions: ruleAction(greet) },
          ROLE: [
            { guard: 'isActive', target: 'recovering', actions: ruleAction(resume) },
            { target: 'resyncing', actions: ruleAction(follow) },
          ],
          PREPARE: { target: 'resyncing', actions: ruleAction(prepare) },
          CRASH: { target: 'down', actions: ruleAction(crash) },
        },
      },
      down,
    },
  });

/** The instance that is active at the start. */
export const activeMachine = instance('open');
/** The one that stands by then. */
export const standbyMachine = instance('standing by');

import { setup } from 'xstate';
import { applyDelta } from '../../database/pages/delta.ts';
import { CATALOG_PAGE } from '../../database/pages/layout.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { advanceRead, startReplicaRead } from '../../database/reads/read.ts';
import { commitHistoryFromUndo, listUndoPages } from '../../database/recovery.ts';
import { protocolActions, ruleAction } from '../../engine/charts/rule-action.ts';
import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type SignalDelivery, signal } from '../../engine/signal.ts';
import { upsertById } from '../access/forwarding.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { RestoreDataMessage, RestoredGroup } from '../messages/messages-maintenance.ts';
import { replyWithError } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { failureEffects, resultEffects } from '../notes/statement-effects.ts';
import {
  getRestoredPage,
  newRestoredVolume,
  type RestoredVolume,
  type RestoredVolumeInput,
  restorePointLsn,
  upsertPages,
} from './restored-volume.ts';

/**
 * The time to rebuild one protection group. Groups are rebuilt one at a time so that the user can
 * watch the progress.
 */
const GROUP_BUILD_US = 1_000;
const READ_ONLY_MESSAGE = 'The restored volume is read-only: send writes to the writer endpoint.';
const NO_VOLUME_MESSAGE = 'Cannot connect: no volume has been restored yet.';
const NOT_READY_MESSAGE = 'The volume is still being restored. Try again later.';

/**
 * Starts a restore. Rebuilding begins after `copyUs`, the time to copy the groups from the object
 * store over the network.
 */
function startRestore(
  volume: RestoredVolume,
  { message }: Delivery<RestoreDataMessage>,
): RuleResult<RestoredVolume> {
  const { mark, wantedUs, isLatest, groups } = message;
  const next: RestoredVolume = {
    ...newRestoredVolume(volume),
    sessions: volume.sessions,
    mark,
    targetUs: wantedUs,
    pendingGroups: groups,
    groupCount: groups.length,
  };
  const details = { lsn: mark.vdl, atUs: mark.atUs, wantedUs, isLatest, groups: groups.length };
  return [
    next,
    [
      arm('build', volume.copyUs, signal('BUILD')),
      note({ type: 'restore-begun', volume: volume.id, ...details }),
    ],
  ];
}

/**
 * Rebuilds the next protection group's pages from its snapshot and redo. Opens the volume after the
 * last group.
 */
function buildNextGroup(volume: RestoredVolume): RuleResult<RestoredVolume> {
  const [group, ...remaining] = volume.pendingGroups;
  const next = { ...volume };
  const effects: Effect[] = [];
  if (group !== undefined) {
    next.pendingGroups = remaining;
    next.pages = upsertPages(volume.pages, reconstructPages(volume, group));
    next.records += group.records.length;
    effects.push(
      note({
        type: 'group-restored',
        volume: volume.id,
        group: group.group,
        pages: group.pages.length,
        records: group.records.length,
      }),
    );
  }
  if (remaining.length > 0) effects.push(arm('build', GROUP_BUILD_US, signal('BUILD')));
  else openVolume(next, effects);
  return [next, effects];
}

/** Reconstructs a group's pages by applying its redo records to its snapshot in LSN order. */
function reconstructPages({ initialPages }: RestoredVolume, group: RestoredGroup): readonly Page[] {
  const pages = new Map(group.pages.map((page) => [page.no, page]));
  for (const { page: no, lsn, delta } of group.records) {
    const page = pages.get(no) ?? initialPages.get(no) ?? emptyPage(no);
    if (page.lsn < lsn) pages.set(no, applyDelta(page, no, lsn, delta));
  }
  return [...pages.values()];
}

/**
 * Opens the volume for reads. The undo pages identify the transactions that were still open at the
 * restore point, so that their changes can be hidden.
 */
function openVolume(volume: Mutable<RestoredVolume>, effects: Effect[]): void {
  const layout = { groups: 0, pagesPerGroup: volume.pagesPerGroup };
  const undo = listUndoPages(layout, getRestoredPage(volume, CATALOG_PAGE)).map((no) =>
    getRestoredPage(volume, no),
  );
  volume.history = commitHistoryFromUndo(undo);
  const { id, records, mark, targetUs } = volume;
  const atUs = mark?.atUs ?? 0;
  effects.push(
    note({
      type: 'volume-restored',
      volume: id,
      lsn: restorePointLsn(volume),
      atUs,
      wantedUs: targetUs,
      records,
    }),
    // This signal moves the state machine to `ready`.
    send(id, signal('READY')),
  );
}

/**
 * Executes a read as of the restore point. Rejects writes, since the restored volume is read-only.
 */
function onQuery(
  volume: RestoredVolume,
  { message, atUs }: Delivery<QueryMessage>,
): RuleResult<RestoredVolume> {
  const { session, statement, text } = message;
  const existing = volume.sessions.find(({ id }) => id === session);
  const database = existing?.database ?? volume.firstDatabase;
  const statementNote = note({ type: 'statement', instance: volume.id, session, text });
  const fail = (problem: string): RuleResult<RestoredVolume> => [
    volume,
    [statementNote, ...failureEffects(volume, session, problem)],
  ];
  const started = startReplicaRead(statement, database, { atUs, lastId: 0 });
  if (!started.ok) return fail(statement.kind === 'system' ? started.problem : READ_ONLY_MESSAGE);
  const view = { lsn: restorePointLsn(volume), ownTxn: null, history: volume.history };
  const read = advanceRead(started.value, (no) => getRestoredPage(volume, no), view);
  if (read.kind === 'failed') return fail(read.problem);
  if (read.kind === 'miss')
    return fail('A page is missing from the restored volume. Restore it again.');

  const nextDatabase = statement.kind === 'use' ? statement.database : database;
  const sessions = upsertById(volume.sessions, { id: session, database: nextDatabase });
  return [{ ...volume, sessions }, [statementNote, ...resultEffects(volume, session, read.result)]];
}

const rejectQuery =
  (problem: string) =>
  (volume: RestoredVolume, { message }: Delivery<QueryMessage>): RuleResult<RestoredVolume> => [
    volume,
    [replyWithError(message.session, problem)],
  ];

const noop = (volume: RestoredVolume): RuleResult<RestoredVolume> => [volume, []];

export type RestoredVolumeEvent =
  Delivery<RestoreDataMessage> | Delivery<QueryMessage> | SignalDelivery<'BUILD' | 'READY'>;

/**
 * The state machine of a volume restored from backup: `absent`, then `assembling`, then `ready` for
 * reads.
 */
export const restoredVolumeMachine = setup({
  types: {} as {
    context: RestoredVolume;
    events: RestoredVolumeEvent;
    input: RestoredVolumeInput;
  },
  actions: protocolActions,
}).createMachine({
  id: 'restored volume',
  context: ({ input }) => newRestoredVolume(input),
  initial: 'absent',
  states: {
    absent: {
      on: {
        RESTORE: { target: 'assembling', actions: ruleAction(startRestore) },
        QUERY: { actions: ruleAction(rejectQuery(NO_VOLUME_MESSAGE)) },
      },
    },
    assembling: {
      on: {
        RESTORE: { actions: ruleAction(startRestore) },
        BUILD: { actions: ruleAction(buildNextGroup) },
        READY: { target: 'ready', actions: ruleAction(noop) },
        QUERY: { actions: ruleAction(rejectQuery(NOT_READY_MESSAGE)) },
      },
    },
    ready: {
      on: {
        RESTORE: { target: 'assembling', actions: ruleAction(startRestore) },
        QUERY: { actions: ruleAction(onQuery) },
      },
    },
  },
});

import { admitToCache } from '../../database/apply-mtr.ts';
import { databaseWith, openDatabase } from '../../database/database.ts';
import type { PageNo } from '../../database/ids.ts';
import { CATALOG_PAGE, groupOf } from '../../database/pages/layout.ts';
import type { Page } from '../../database/pages/page.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { listUndoPages, recoverOpenTransactions } from '../../database/recovery.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { arm, disarm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { pageReadDoneEffects } from '../access/page-fetch.ts';
import type { ReadPageResponse } from '../messages/messages.ts';
import type { VolumeReadyMessage } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { databaseOptionsFor } from '../settings/instance-settings.ts';
import { hasMutation } from '../settings/mutations.ts';
import { newVolumePoints } from '../volume/points.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import { requireRecoveredPoints, requireRecoveryState } from '../writer/recovery.ts';
import type { WriterRule } from '../writer/writer.ts';
import { cloneWriter, type ReplicaLink, type Writer } from '../writer/writer.ts';
import { fetchPage } from '../writer/writer-reads.ts';
import { streamToAllReplicas } from '../writer/writer-stream.ts';
import { onVdlAdvanced, POINTS_UPDATE_DELAY_US } from '../writer/writer-wake.ts';
import { catchUpCache, withoutAnnulledPages } from './recovery-cache.ts';

/** How often the writer resends `VOLUME_READY` until the control plane responds. */
const VOLUME_READY_RETRY_US = 500_000;

/**
 * Starts the last phase of recovery, once every group is complete. This phase reads the catalog and
 * undo pages to find the interrupted transactions.
 *
 * The VDL and VCL start at the end of the truncation range, which contains no live records. New
 * LSNs are allocated above that point. This is a protocol choice: with a lower VDL, the first new
 * LSN would exceed the allocation limit.
 *
 * The volume's backlink chain continues from the last surviving record, which may be below the end
 * of an earlier recovery's range.
 */
export const startReadingUndoPages: WriterRule<Signal<'COMPLETED'>> = (writer, { atUs }) => {
  const { id, epoch, settings } = writer;
  const { vdl, annulled, groups: recoveredGroups } = requireRecoveredPoints(writer);
  const { range } = requireRecoveryState(writer);
  const truncates = range !== null && !hasMutation(settings.mutations, 'no-truncation');
  const end = truncates ? range.upTo : vdl;
  const next = cloneWriter(writer);
  next.volume = newVolumePoints(end);
  next.nextLsn = truncates ? end + 1 : Math.max(vdl, ...annulled.map(({ lsn }) => lsn)) + 1;
  next.prevVolumeLsn = Math.max(...recoveredGroups.map(({ tail }) => tail));
  next.nextMtr = next.nextLsn;
  next.resendUpToLsn = end;
  next.vdlAtUs = atUs;
  next.db = openRecoveredDatabase(next);
  const effects: Effect[] = [
    disarm('recovery'),
    note({ type: 'recovery', instance: id, phase: 'opening', epoch }),
  ];
  requestRecoveryPages(next, [CATALOG_PAGE], atUs, effects);
  return [next, effects];
};

/**
 * Returns the database state at the recovered VDL. Everything starts empty except for the cached
 * pages that can be brought up to date.
 */
function openRecoveredDatabase(writer: Writer): Writer['db'] {
  const { settings, groups, nextLsn, volume, recovery } = writer;
  const boot = { nextTxn: nextLsn, vdl: volume.vdl };
  const db = openDatabase(databaseOptionsFor(settings, groups.length), boot);
  const warm = recovery?.warmCache ?? null;
  if (warm === null) return db;
  const recoveredGroups = requireRecoveredPoints(writer).groups;
  const valid = withoutAnnulledPages(writer.db.cache, writer.ranges, settings.engine);
  const cache = catchUpCache(valid, warm.tails, recoveredGroups, (page) =>
    groupOf(db.layout, page),
  );
  return databaseWith(db, { cache: { ...cache, asPrinted: db.cache.asPrinted } });
}

/**
 * Adds `pages` to those that recovery needs, and fetches from storage the ones that are not cached.
 */
function requestRecoveryPages(
  writer: Mutable<Writer>,
  pages: readonly PageNo[],
  atUs: Micros,
  effects: Effect[],
): void {
  const recovery = requireRecoveryState(writer);
  const fromCache = pages.flatMap((no) => peekPage(writer.db.cache, no) ?? []);
  writer.recovery = {
    ...recovery,
    neededPages: [...recovery.neededPages, ...pages],
    pages: [...recovery.pages, ...fromCache],
  };
  for (const no of pages)
    if (peekPage(writer.db.cache, no) === undefined) fetchPage(writer, no, null, atUs, effects);
  continueReadingUndo(writer, atUs, effects);
}

/**
 * Advances once all requested pages have arrived. After the catalog it requests the undo pages, and
 * after those it opens the volume.
 */
function continueReadingUndo(writer: Mutable<Writer>, atUs: Micros, effects: Effect[]): void {
  const { neededPages, pages } = requireRecoveryState(writer);
  const catalog = findPage(pages, CATALOG_PAGE);
  if (catalog === undefined || pages.length < neededPages.length) return;
  const undo = listUndoPages(writer.db.layout, catalog);
  const missing = undo.filter((no) => !neededPages.includes(no));
  if (missing.length > 0) requestRecoveryPages(writer, missing, atUs, effects);
  else effects.push(arm('phase', 0, signal('OPENED')));
}

const findPage = (pages: readonly Page[], no: PageNo): Page | undefined =>
  pages.find((page) => page.no === no);

/** Handles a page that recovery requested as of the recovered VDL. */
export const onRecoveryPageResponse: WriterRule<ReadPageResponse> = (writer, { message, atUs }) => {
  const read = writer.reads.find(({ request }) => request === message.request);
  const recovery = requireRecoveryState(writer);
  if (read === undefined || findPage(recovery.pages, read.page) !== undefined) return [writer, []];
  const next = cloneWriter(writer);
  next.reads = writer.reads.filter(({ request }) => request !== read.request);
  next.db = admitToCache(writer.db, message.page, writer.volume.vdl);
  next.recovery = { ...recovery, pages: [...recovery.pages, message.page] };
  const effects = pageReadDoneEffects(writer.id, read, message.page, atUs);
  continueReadingUndo(next, atUs, effects);
  return [next, effects];
};

/**
 * Opens the volume to clients without replaying redo. Interrupted transactions reacquire their
 * locks and are rolled back with compensation records while other work proceeds (SIGMOD'17 §4.3).
 * The writer announces the new epoch to the replicas and reports to the control plane that it is
 * ready.
 */
export const openRecoveredVolume: WriterRule<Signal<'OPENED'>> = (writer, { atUs }) => {
  const { id, epoch, volume, nextLsn } = writer;
  const { pages, otherInstances, sinceUs } = requireRecoveryState(writer);
  const catalog = findPage(pages, CATALOG_PAGE);
  if (catalog === undefined) return [writer, []];
  const undo = pages.filter(({ no }) => no !== CATALOG_PAGE);
  const { db, sessions } = recoverOpenTransactions(writer.db, catalog, undo);
  const effects: Effect[] = [
    note({
      type: 'volume-opened',
      instance: id,
      epoch,
      vdl: volume.vdl,
      next: nextLsn,
      undo: sessions.length,
      tookUs: atUs - sinceUs,
    }),
  ];
  const next = cloneWriter(writer);
  next.db = db;
  next.recovery = null;
  if (engineHasRule(writer.settings.engine, 'replica caches survive a failover'))
    next.recoveredRecords = requireRecoveredPoints(writer).groups.flatMap(({ records }) => records);
  next.replicas = otherInstances.map(
    (other): ReplicaLink => ({
      id: other,
      readPoint: volume.vdl,
      sequence: next.sequence,
      silentSinceUs: atUs,
      attached: false,
    }),
  );
  effects.push(...reportVolumeReady(next)[1], ...sessions.map(scheduleSession));
  onVdlAdvanced(next, effects);
  next.groupsToNotify = [...next.groups].map((group) => group.id);
  next.pinnedGroups = [];
  effects.push(arm('points', POINTS_UPDATE_DELAY_US, signal('TELL_POINTS')));
  return otherInstances.length === 0 ? [next, effects] : streamToAllReplicas(next, atUs, effects);
};

/** Reports to the control plane that the volume is open, and repeats that until it responds. */
export function reportVolumeReady(writer: Writer): RuleResult<Writer> {
  const ready: VolumeReadyMessage = {
    type: 'VOLUME_READY',
    instance: writer.id,
    epoch: writer.epoch,
  };
  const retry = arm('ready', VOLUME_READY_RETRY_US, signal('READY_AGAIN'));
  return [writer, [send(CONTROL_PLANE_ID, ready), retry]];
}

/** Stops resending `VOLUME_READY` once the control plane has responded. */
export const onVolumeReadyAcked = (writer: Writer): RuleResult<Writer> => [
  writer,
  [disarm('ready')],
];

import type { Lsn, PageNo } from '../database/ids.ts';
import { valuesOf } from '../database/sorted-map.ts';
import type { ActorId } from '../engine/effect.ts';
import type { LoggedRecord } from './binlog/entry.ts';
import type { BlockVolume } from './block-volume.ts';
import { snapshotAt } from './blocks.ts';
import type { MysqlInstance } from './server/mysql.ts';
import { locateActor, peerInstanceOf, VOLUME_IDS } from './topology.ts';
import type { BaselineKernel } from './view.ts';

/** A failover goes through these in order. A primary that restarts in place skips `starting`. */
type RecoveryPhase = 'waiting' | 'starting' | 'replaying' | 'open';

/** MySQL's redo log, and its way from a crash back to an open primary, at one moment. */
export interface RecoveryView {
  readonly phase: RecoveryPhase;
  /** The disk that is being replayed, or that would be after a crash of the primary now. */
  readonly disk: ActorId;
  /**
   * That disk's redo records after its checkpoint, oldest first. No stored page has them, except
   * between a flush and its checkpoint. A recovery replays exactly these, and they stay in the pile
   * until its last step.
   */
  readonly pile: readonly LoggedRecord[];
  /** How many of the pile's records, counted from its end, have not been replayed. */
  readonly recordsLeft: number;
  /** The pages that the replay has read from the disk so far. */
  readonly replayedPages: readonly PageNo[];
  /** In records. See `redoBytesOf`. */
  readonly logCapacity: number;
  readonly checkpointLsn: Lsn;
  /** The pages that the primary is writing in order to advance its checkpoint. */
  readonly flushingPages: readonly PageNo[];
  /** True while statements wait for space in the log. */
  readonly isLogFull: boolean;
}

function phaseOf(world: BaselineKernel, primary: MysqlInstance | undefined): RecoveryPhase {
  if (primary?.recovery) return primary.recovery.isStarting ? 'starting' : 'replaying';
  return !primary || world.network.monitor.isClaimed ? 'open' : 'waiting';
}

export function buildRecoveryView(world: BaselineKernel): RecoveryView {
  const { monitor, setup } = world.network;
  // An actor exists only once it has received a message.
  const primary = world.actor(monitor.primary)?.context as MysqlInstance | undefined;
  const recovery = primary?.recovery;
  const next =
    monitor.isPeerCurrent && !recovery ? peerInstanceOf(monitor.primary) : monitor.primary;
  const disk = VOLUME_IDS[locateActor(next).zone ?? 'A'];
  const store = (world.actor(disk)?.context as BlockVolume | undefined)?.store;
  const pile = store ? snapshotAt(store, store.keptLsn).log.slice(0) : [];
  const recordsLeft = Math.max(0, pile.length - (recovery?.appliedCount ?? 0));
  return {
    phase: phaseOf(world, primary),
    disk,
    pile,
    recordsLeft,
    replayedPages: valuesOf(recovery?.pages ?? null).map(({ no }) => no),
    logCapacity: (primary ?? setup).config.logCapacity,
    checkpointLsn: store?.checkpoint ?? setup.boot.nextLsn - 1,
    flushingPages: primary?.flush?.pages.map(({ no }) => no) ?? [],
    isLogFull: (primary?.stalledSessions.length ?? 0) > 0,
  };
}

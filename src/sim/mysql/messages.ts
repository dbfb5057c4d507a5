import type { Lsn, PageNo, SessionId } from '../database/ids.ts';
import type { Page } from '../database/pages/page.ts';
import type { QueryResult, Statement } from '../database/statements/statement.ts';
import type { AppendLog } from '../engine/containers/append-log.ts';
import type { ActorId } from '../engine/effect.ts';
import type { Micros } from '../engine/time.ts';
import type { BinlogEntry, LoggedRecord } from './binlog/entry.ts';
import type { VolumeBlock, VolumeContents } from './blocks.ts';

interface BlockRequest<Type extends string> {
  readonly type: Type;
  readonly io: number;
  readonly block: VolumeBlock;
}

/**
 * Writes a block to the instance's own volume: step 1 of a mirrored write, or step 4 on the
 * standby.
 */
export type WriteBlockRequest = BlockRequest<'WRITE_BLOCK'>;
/**
 * Copies a block from a volume to its mirror in the same zone: steps 2 and 5 of a mirrored write.
 */
export type MirrorBlockRequest = BlockRequest<'MIRROR_BLOCK'>;
export interface MirrorBlockAck {
  readonly type: 'MIRRORED';
  readonly io: number;
}
/** Acknowledges that both the volume and its mirror have stored the block. */
export interface WriteBlockAck {
  readonly type: 'WRITTEN';
  readonly io: number;
  readonly persistedUs: Micros;
  readonly mirroredUs: Micros;
}
/** Sends a block to the standby in the other zone: step 3 of a mirrored write. */
export type StandbyWriteRequest = BlockRequest<'STAGE'>;
export interface StandbyWriteAck {
  readonly type: 'STAGED';
  readonly io: number;
  readonly arrivedUs: Micros;
  readonly persistedUs: Micros;
  readonly mirroredUs: Micros;
}

export interface VolumeReadRequest {
  readonly type: 'READ_VOLUME';
  readonly what: VolumeReadTarget;
}
export type VolumeReadTarget =
  | { readonly kind: 'page'; readonly page: PageNo }
  | { readonly kind: 'log'; readonly nextIo: number }
  | { readonly kind: 'all' };
export interface PageReadReply {
  readonly type: 'PAGE_READ';
  readonly page: Page;
}
export interface LogReadReply {
  readonly type: 'LOG_READ';
  readonly checkpoint: Lsn;
  readonly records: readonly LoggedRecord[];
  readonly binlog: AppendLog<BinlogEntry>;
  readonly keptLsn: Lsn;
}
export interface FullReadReply {
  readonly type: 'ALL_READ';
  readonly store: VolumeContents;
}

/**
 * Sent by a restarted instance to ask its peer which role to take. It carries the sender's previous
 * role and term. If both instances were active, the higher term wins.
 */
export interface RoleRequest {
  readonly type: 'HELLO';
  readonly role: 'active' | 'standby';
  readonly term: number;
}
/** The reply to a `RoleRequest`, with the role that the requester must take. */
export interface RoleReply {
  readonly type: 'ROLE';
  readonly role: 'active' | 'standby';
}
/** Orders the standby to take over from the primary of `term`. */
export interface TakeOverMessage {
  readonly type: 'TAKE_OVER';
  readonly term: number;
}
/** The monitor's refusal of a claim to be the primary, with the real primary's term. */
export interface DemoteMessage {
  readonly type: 'DEMOTE';
  readonly term: number;
}
/** A step of a resync. Messages can overtake each other, so one of an earlier round is ignored. */
export interface ResyncStep<Type extends string> {
  readonly type: Type;
  readonly round: number;
}
export interface PrepareMessage extends ResyncStep<'PREPARE'> {
  readonly term: number;
}
/** A full copy of the active instance's volume, sent to resync the standby. */
export interface ResyncMessage extends ResyncStep<'SYNC'> {
  readonly store: VolumeContents;
}

/** Restarts a disk, or puts a replacement in its place. */
export interface RestoreDiskMessage {
  readonly type: 'RESTORE';
  /** True if no other disk had its data, so that the replacement is empty. */
  readonly isBlank?: true;
}

export interface LogSizeMessage {
  readonly type: 'SET_LOG_SIZE';
  readonly logMb: number;
}

export interface LaunchReplicaMessage {
  readonly type: 'LAUNCH';
  readonly launchUs: Micros;
  readonly bytes: number;
}
export interface AppliersMessage {
  readonly type: 'SET_APPLIERS';
  readonly appliers: number;
}
/** Asks the primary's volume to send a part of a new replica's copy. */
export interface SnapshotRequest {
  readonly type: 'READ_SNAPSHOT';
  readonly lsn: Lsn;
}
/** A part of that copy. It reaches the replica through both of its disks, so it needs both. */
export interface SnapshotPart {
  readonly type: 'SNAPSHOT_PART';
  readonly source: ActorId;
  readonly store: VolumeContents;
}
/** Asks the primary for the binlog after the replica's position, and for all that follows. */
export interface BinlogRequest {
  readonly type: 'SEND_BINLOG';
  readonly afterLsn: Lsn;
}
/** The entries that directly follow `afterLsn`. */
export interface BinlogMessage {
  readonly type: 'BINLOG';
  readonly afterLsn: Lsn;
  readonly entries: readonly BinlogEntry[];
}

export interface QueryMessage {
  readonly type: 'QUERY';
  readonly session: SessionId;
  readonly statement: Statement;
  readonly text: string;
  /** The number of connections that the client has abandoned. The reply repeats it. */
  readonly connection: number;
}
export interface QueryReply {
  readonly type: 'REPLY';
  readonly session: SessionId;
  readonly result: QueryResult | null;
  readonly problem: string | null;
  /** True if this instance is unavailable and the client should try the other instance. */
  readonly elsewhere: boolean;
  /** True if the statement never started, so that it is safe to send again. */
  readonly refused?: true;
  readonly connection?: number;
}
export interface SubmitStatementsMessage {
  readonly type: 'SUBMIT';
  readonly statements: readonly Statement[];
  readonly text: string;
  readonly onReplica?: boolean;
}

import type { Lsn, PageNo, SessionId } from '../database/ids.ts';
import type { RecordWithLsn } from '../database/pages/delta.ts';
import type { Page } from '../database/pages/page.ts';
import type { QueryResult, Statement } from '../database/statements/statement.ts';
import type { WorkloadConfig } from '../database/workload.ts';
import type { Micros } from '../engine/time.ts';
import type { VolumeBlock, VolumeContents } from './blocks.ts';

/** Step 1, and on the standby step 4: a block for the instance's own volume. */
export interface WriteBlockRequest {
  readonly type: 'WRITE_BLOCK';
  readonly io: number;
  readonly block: VolumeBlock;
}
/** Steps 2 and 5: the volume passes the block to its mirror in the same zone. */
export interface MirrorBlockRequest {
  readonly type: 'MIRROR_BLOCK';
  readonly io: number;
  readonly block: VolumeBlock;
}
export interface MirrorBlockAck {
  readonly type: 'MIRRORED';
  readonly io: number;
}
/** The volume's answer: the block is on the volume and on its mirror. */
export interface WriteBlockAck {
  readonly type: 'WRITTEN';
  readonly io: number;
  readonly persistedUs: Micros;
  readonly mirroredUs: Micros;
}
/** Step 3: the same block, to the standby in the other zone. */
export interface StandbyWriteRequest {
  readonly type: 'STAGE';
  readonly io: number;
  readonly block: VolumeBlock;
}
export interface StandbyWriteAck {
  readonly type: 'STAGED';
  readonly io: number;
  readonly arrivedUs: Micros;
  readonly persistedUs: Micros;
  readonly mirroredUs: Micros;
}

/** What an instance reads from its own volume. */
export interface VolumeReadRequest {
  readonly type: 'READ_VOLUME';
  readonly what: VolumeReadTarget;
}
export type VolumeReadTarget =
  | { readonly kind: 'page'; readonly page: PageNo }
  | { readonly kind: 'log' }
  | { readonly kind: 'all' };
export interface PageReadReply {
  readonly type: 'PAGE_READ';
  readonly page: Page;
}
export interface LogReadReply {
  readonly type: 'LOG_READ';
  readonly checkpoint: Lsn;
  readonly records: readonly RecordWithLsn[];
}
export interface FullReadReply {
  readonly type: 'ALL_READ';
  readonly store: VolumeContents;
}

/** "I am back: what was I, and what are you?" The higher term knows better. */
export interface RoleRequest {
  readonly type: 'HELLO';
  readonly role: 'active' | 'standby';
  readonly term: number;
}
/** The answer: the part the other one has to play. */
export interface RoleReply {
  readonly type: 'ROLE';
  readonly role: 'active' | 'standby';
}
/** The whole volume as the active instance has it. */
export interface ResyncMessage {
  readonly type: 'SYNC';
  readonly store: VolumeContents;
}

export interface QueryMessage {
  readonly type: 'QUERY';
  readonly session: SessionId;
  readonly statement: Statement;
  readonly text: string;
}
export interface QueryReply {
  readonly type: 'REPLY';
  readonly session: SessionId;
  readonly result: QueryResult | null;
  readonly problem: string | null;
  /** Nobody is open here: try the other instance next. */
  readonly elsewhere: boolean;
}
export interface SubmitStatementsMessage {
  readonly type: 'SUBMIT';
  readonly statements: readonly Statement[];
  readonly text: string;
}
/** A single log write that is a transaction of its own. */
export interface RawWriteMessage {
  readonly type: 'RAW';
  readonly page: PageNo;
}
export interface SetWorkloadMessage {
  readonly type: 'SET_WORKLOAD';
  readonly workload: WorkloadConfig;
}
export interface WriteBurstMessage {
  readonly type: 'BURST';
  readonly count: number;
}
export interface ReadOnceMessage {
  readonly type: 'READ_ONCE';
}

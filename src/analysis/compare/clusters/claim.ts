/**
 * What a caption of the two clusters claims, as data. The checks in `tests/consistency/compare`
 * compare it with simulations of their own, and share no code with the captions.
 */
import type { Micros } from '../../../sim/engine/time.ts';
import type { PhaseKind } from '../../failover/phases.ts';
import type { RowValue } from '../../requests/row/row-value.ts';
import type { WriteFate } from '../../writes/write-fate.ts';
import type { Side } from './model.ts';
import type { MysqlStage, ReplicaPair } from './replica-pair.ts';

/** A side that is left out or undefined has no claim. */
type BySide<Value> = { readonly [Name in Side]?: Value | undefined };

/** IDs of MySQL's machines, such as `mysqlA` and `ebsB`. */
type Ids = readonly string[];

interface OutageFacts {
  isStopped: BySide<boolean>;
  /** The outage does not compare the systems, because they got different faults. */
  isUneven: boolean;
  down: Ids;
  slow: Ids;
  /** The zone of MySQL's open primary. */
  primaryAz: string;
  /** False if MySQL's commits leave out the standby. */
  usesStandby: boolean;
  /** What becomes of MySQL's outage if the user does nothing. */
  outlook: 'takeover' | 'none';
  /** These are down, and RDS will replace them if the user does nothing. */
  awaitReplacement: Ids;
  replaced: Ids;
  /** MySQL's latest recovery. */
  hasTakenOver: boolean;
  replayed: number;
}

/** Facts about the latest failover, or about the burst before it. */
interface FailoverFacts {
  phase: BySide<PhaseKind | 'open'>;
  /** True if a SELECT sent to a replica gets its result. */
  reads: BySide<boolean>;
  /** The records that MySQL would replay after a crash now, and that it will have replayed. */
  backlog: number;
  toReplay: number;
  /** The commits that were confirmed between the burst's start and the crash. */
  commits: BySide<number>;
  wasLogFull: boolean;
  /** Without the crash, MySQL would have begun a checkpoint at once. */
  wasAtPeak: boolean;
  /** The replica that Aurora promotes, or has promoted. */
  successor: string;
  openedUs: BySide<Micros>;
  /** The system that opened later, and the phase in which it lost the most time. */
  later: Side | 'neither';
  cause: PhaseKind;
  /** How long MySQL's recovery took. */
  recoveryUs: Micros;
}

interface RaceFacts {
  word: RowValue;
  /** True once the client has been told that it has committed. */
  isConfirmed: BySide<boolean>;
  waitedUs: BySide<Micros>;
  fate: BySide<WriteFate>;
  /** The disks of MySQL's chain that have it in their redo log, and in their page. */
  logsWithWord: number;
  pagesWithWord: number;
  /** MySQL's primary has begun to write it in this form. */
  hasSent: 'binlog' | 'double-write';
  binlogUs: Micros;
  /** MySQL's recovery found its commit in the redo log, but not in the binlog. */
  isRolledBack: boolean;
  /** One of Aurora's storage nodes has just applied redo to its pages. */
  hasCoalesced: boolean;
}

interface ReplicaFacts {
  auroraReplica: { readonly id: string; readonly state: ReplicaPair['aurora'] };
  mysqlReplica: MysqlStage;
  /** True if MySQL's replica cannot show a commit that has been confirmed. */
  lacksCommits: boolean;
  /** What a SELECT of the followed row returns. A value of undefined stands for no answer. */
  answers: BySide<{ readonly value: RowValue | undefined }>;
  /** How long after the raced write's commit the replica had it. */
  lagUs: BySide<Micros>;
  /** How long MySQL's replica took to apply it. */
  applyUs: Micros;
  /** The writes that MySQL's replica has yet to start, and those that it must finish before the raced one. */
  waitingWrites: number;
  writesAhead: number;
  burstPerSecond: number;
  /** The pace of MySQL's replica while it had a queue. */
  pace: { readonly perSecond: number; readonly commitUs: Micros; readonly appliers: number };
}

export type BothFact = OutageFacts & FailoverFacts & RaceFacts & ReplicaFacts;

/** Facts that must all hold while the caption is shown. */
export type BothClaim = Readonly<Partial<BothFact>>;

/** A sentence of a caption, with what it claims. */
export interface BothClause {
  readonly text: string;
  readonly claim: BothClaim;
}

export const clause = (text: string, claim: BothClaim = {}): BothClause => ({ text, claim });

/** Joins the sentences that are present, and their claims. */
export function joinClauses(
  ...clauses: readonly (BothClause | false | null | undefined)[]
): BothClause {
  const present = clauses.filter((each) => !!each);
  const texts = present.map(({ text }) => text).filter(Boolean);
  return clause(texts.join(' '), Object.assign({}, ...present.map(({ claim }) => claim)));
}

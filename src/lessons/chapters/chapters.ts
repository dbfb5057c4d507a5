/**
 * The chapters of the course, with one file per chapter.
 *
 * A `Chapter` is plain data: an opening run and a list of steps. Each step has text, an action, an
 * `until` condition that ends it, and `claims` that tests check against the simulation. Most explain
 * how Aurora works. `s16` to `s19` each enable a protocol mutation, to show how a
 * literal reading of the SIGMOD 2017 and 2018 papers violates an invariant.
 */
import type { Chapter } from './model/step.ts';
import { SQL_TO_REDO_CHAPTER } from './s02-from-sql-to-redo.ts';
import { RECORD_ROUTING_CHAPTER } from './s03-record-routing.ts';
import { STORAGE_NODE_CHAPTER } from './s04-inside-a-storage-node.ts';
import { WRITE_QUORUM_CHAPTER } from './s05-write-quorum.ts';
import { GAPS_AND_GOSSIP_CHAPTER } from './s06-gaps-and-gossip.ts';
import { READ_PATH_CHAPTER } from './s07-read-path.ts';
import { REPLICAS_CHAPTER } from './s08-replicas.ts';
import { ZONE_FAILURE_CHAPTER } from './s09-zone-failure.ts';
import { SEGMENT_REPAIR_CHAPTER } from './s10-segment-repair.ts';
import { CRASH_RECOVERY_CHAPTER } from './s11-crash-recovery.ts';
import { FAILOVER_CHAPTER } from './s12-failover.ts';
import { MYSQL_COMPARISON_CHAPTER } from './s14-mysql-comparison.ts';
import { EVICTION_RULE_CHAPTER } from './s16-eviction-rule.ts';
import { PGCL_DEFINITION_CHAPTER } from './s17-pgcl-definition.ts';
import { FENCE_BEFORE_RECOVERY_CHAPTER } from './s18-fence-before-recovery.ts';
import { HYDRATE_BEFORE_COUNTING_CHAPTER } from './s19-hydrate-before-counting.ts';

/** All chapters, in reading order. */
export const CHAPTERS: readonly Chapter[] = [
  SQL_TO_REDO_CHAPTER,
  RECORD_ROUTING_CHAPTER,
  STORAGE_NODE_CHAPTER,
  WRITE_QUORUM_CHAPTER,
  GAPS_AND_GOSSIP_CHAPTER,
  READ_PATH_CHAPTER,
  REPLICAS_CHAPTER,
  ZONE_FAILURE_CHAPTER,
  SEGMENT_REPAIR_CHAPTER,
  CRASH_RECOVERY_CHAPTER,
  FAILOVER_CHAPTER,
  MYSQL_COMPARISON_CHAPTER,
  EVICTION_RULE_CHAPTER,
  PGCL_DEFINITION_CHAPTER,
  FENCE_BEFORE_RECOVERY_CHAPTER,
  HYDRATE_BEFORE_COUNTING_CHAPTER,
];

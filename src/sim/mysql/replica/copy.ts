/**
 * A new replica needs all the data on a disk of its own. The simulated pages are few, so the copy's
 * time is calculated from the size that they stand for, at a volume's throughput (protocol choice).
 */
import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import { type Micros, millis, seconds } from '../../engine/time.ts';
import { BASELINE_DEFAULTS } from '../config.ts';
import type { SnapshotPart } from '../messages.ts';
import { cloneInstance } from '../server/mysql.ts';
import { writeBlock } from '../server/mysql-io.ts';
import { INSTANCE_IDS, ZONES } from '../topology.ts';
import { type MysqlReplica, withReplication } from './replica.ts';

/** The copy goes in parts, so that it pauses while it has no source. */
const PART_US = millis(200);

export const copyDurationUs = (bytes: number): Micros =>
  Math.round((bytes / BASELINE_DEFAULTS.bytesPerSecond) * seconds(1));

/** Counts the part that has just been copied, and asks for the next. The open instance answers. */
export function continueCopy(replica: MysqlReplica, { atUs }: Delivery): RuleResult<MysqlReplica> {
  const { isPartComing, totalBytes, snapshot } = replica.replication;
  const partBytes = isPartComing ? (replica.config.bytesPerSecond * PART_US) / seconds(1) : 0;
  const copiedBytes = Math.min(totalBytes, replica.replication.copiedBytes + partBytes);
  const copySource =
    isPartComing && copiedBytes < totalBytes ? replica.replication.copySource : null;
  const next = withReplication(replica, { copiedBytes, copySource, isPartComing: false });
  if (!snapshot || copiedBytes < totalBytes) {
    const requests = ZONES.map((az) => send(INSTANCE_IDS[az], signal('SEND_SNAPSHOT')));
    return [next, [...requests, arm('copy', PART_US, signal('PART_COPIED'))]];
  }
  const effects: Effect[] = [];
  const server = cloneInstance(next);
  writeBlock(server, { kind: 'copy', store: snapshot }, atUs, effects);
  return [{ ...next, ...server }, effects];
}

/** The first part fixes the snapshot. The binlog has every later change. */
export const onSnapshotPart = (
  replica: MysqlReplica,
  { message: { store, source } }: Delivery<SnapshotPart>,
): RuleResult<MysqlReplica> => [
  withReplication(replica, {
    snapshot: replica.replication.snapshot ?? store,
    copySource: source,
    isPartComing: true,
  }),
  [],
];

/** Receives the primary's binlog, and queues its entries in commit order. */
import { type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { BinlogMessage, BinlogRequest } from '../messages.ts';
import { INSTANCE_IDS, ZONES } from '../topology.ts';
import { type MysqlReplica, withReplication } from './replica.ts';

/** Asks both instances, as it cannot know which is the primary. Only an open one answers. */
export function requestBinlog({ replication }: MysqlReplica): readonly Effect[] {
  const request: BinlogRequest = { type: 'SEND_BINLOG', afterLsn: replication.receivedLsn };
  return ZONES.map((az) => send(INSTANCE_IDS[az], request));
}

export function onBinlog(
  replica: MysqlReplica,
  { message }: Delivery<BinlogMessage>,
): RuleResult<MysqlReplica> {
  let { receivedLsn, waiting } = replica.replication;
  const messages = [...replica.replication.early, message].sort((a, b) => a.afterLsn - b.afterLsn);
  const early: BinlogMessage[] = [];
  for (const each of messages) {
    if (each.afterLsn > receivedLsn) early.push(each);
    else
      for (const entry of each.entries) {
        if (entry.lsn > receivedLsn) waiting = waiting.push(entry);
        receivedLsn = Math.max(receivedLsn, entry.lsn);
      }
  }
  return [withReplication(replica, { receivedLsn, waiting, early }), []];
}

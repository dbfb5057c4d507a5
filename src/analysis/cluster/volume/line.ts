/** Derives the line of commits. Each returns once it and every earlier record have a write quorum. */
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import { hasAckedRecord } from '../../../sim/aurora/view/view-blocking-record.ts';
import { countSlotsWhere } from '../../../sim/aurora/volume/membership.ts';
import { countGroupCopies } from '../../../status/cluster/group-copies.ts';
import { formatCount } from '../../../text/format.ts';
import { rowChangeOf } from '../../requests/row/row-change.ts';
import type { ClusterModel } from '../model.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import type { LineEntry } from '../tiles/line-model.ts';
import { waitingWrites } from './waiting-writes.ts';

function deriveLine(source: ClusterSource, options: ClusterOptions): readonly LineEntry[] {
  const followed = options.follows ? source.write : options.keeps?.write;
  const { groups } = source.inspect((world) => getCurrentWriter(world).context);
  const copies = countGroupCopies(source.view);
  return waitingWrites(source).flatMap(({ txn, isCommit, logged }, place): LineEntry | [] => {
    const awaited = logged.find(({ lsn, group }) => lsn > (groups.at(group)?.points.pgcl ?? 0));
    const record = awaited ?? logged.at(-1);
    const group = record && groups.at(record.group);
    if (!group) return [];
    const isStuck = place === 0 || copies[group.id]?.shortfall;
    const unacked = isStuck ? 'stuck' : 'collecting';
    return {
      place,
      value: rowChangeOf({ logged })?.after,
      isCommit,
      isFollowed: txn === followed?.txn,
      group: group.id,
      acks: countSlotsWhere(group.membership, (id) => hasAckedRecord(group, id, record.lsn)),
      needed: 'k' in group.quorum ? group.quorum.k : null,
      state: awaited ? unacked : 'acked',
    };
  });
}

/** Puts the line in place of the client's one statement, unless a step is about another request. */
export function withLine(
  model: ClusterModel,
  source: ClusterSource,
  options: ClusterOptions,
): ClusterModel {
  const { client } = model;
  const { follows, keeps } = options;
  const isAboutOther = follows
    ? follows !== 'write' || source.write?.isConfirmed || source.write?.reply
    : keeps?.select;
  if (!source.view.volume.blockingRecord || !client?.isConnected || client.dns || isAboutOther)
    return model;
  const line = deriveLine(source, options);
  const commits = line.filter(({ isCommit }) => isCommit).length;
  if (commits === 0) return model;
  return {
    ...model,
    client: {
      ...client,
      name: commits > 1 || (follows && !line.at(-1)?.isFollowed) ? 'Clients' : client.name,
      state: 'waiting',
      queriedId: client.instanceId,
      request: { lines: [formatCount(commits, 'commit')] },
      wordings: ['waiting'],
      line,
    },
  };
}

/** Derives one protection group's logs while the writer is running, with the writer's VCL and VDL. */
import { minQuorumSize } from '../../sim/aurora/volume/quorum.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { readRecoveryHistory } from './recovery-history.ts';
import { deriveSixLogs, type SixLogsSource } from './recovery-logs.ts';
import type { LogNode, SixLogs } from './recovery-logs-types.ts';

export interface DurabilityLogs {
  /** It has a column for every recent record of the volume, including those of other groups. */
  readonly logs: SixLogs;
  readonly otherGroupRecords: readonly { readonly lsn: Lsn; readonly acks: number }[];
  /** The segments, from the highest SCL to the lowest. */
  readonly ranking: readonly { readonly host: string; readonly slot: string; readonly scl: Lsn }[];
  readonly writeQuorum: number;
  readonly vcl: Lsn;
  readonly vdl: Lsn;
}

export function deriveDurabilityLogs(source: SixLogsSource): DurabilityLogs {
  const { view, group } = source;
  const own = deriveSixLogs(source);
  const ownLsns = own.columns.map(({ lsn }) => lsn);
  const records = readRecoveryHistory(source.eventsNewestFirst()).records.filter(
    ({ lsn }) => lsn >= Math.min(...ownLsns),
  );
  const widen = ({ segment, ...node }: LogNode): LogNode => ({
    ...node,
    segment: segment && {
      ...segment,
      records: records.map(({ lsn }) => segment.records[ownLsns.indexOf(lsn)] ?? 'missing'),
    },
  });
  const plain = { isAnnulled: false, isInWrite: false, followsJump: false };
  return {
    logs: {
      ...own,
      vdlBeforeCrash: null,
      columns: records.map(({ lsn, cpl }) => ({ ...plain, lsn, endsMtr: cpl })),
      zones: own.zones.map((zone) => ({ ...zone, instances: [], nodes: zone.nodes.map(widen) })),
    },
    otherGroupRecords: records
      .filter((record) => record.group !== group.id)
      .map(({ lsn, group: id }) => ({
        lsn,
        acks: view.groups[id]?.segments.filter(({ ackedScl }) => ackedScl >= lsn).length ?? 0,
      })),
    ranking: group.segments.toSorted((a, b) => b.scl - a.scl),
    writeQuorum: minQuorumSize(group.write),
    vcl: view.volume.vcl,
    vdl: view.volume.vdl,
  };
}

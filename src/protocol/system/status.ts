import type { Value } from '../../database/ids.ts';
import { answerOf, planAnswer } from '../../database/reads/answer.ts';
import { satisfies } from '../../database/reads/check.ts';
import { planChecks } from '../../database/reads/where.ts';
import type { ColumnType } from '../../database/statements/column-type.ts';
import { clockText } from '../../database/statements/date-text.ts';
import type { Select } from '../../database/statements/select.ts';
import type { QueryResult } from '../../database/statements/statement.ts';
import type { Table } from '../../database/statements/table.ts';
import { type ActorId, arm, type Delivery, type Outcome, send } from '../../engine/effect.ts';
import { good, type Result } from '../../engine/result.ts';
import type { Micros } from '../../engine/time.ts';
import type { Query, Stream } from '../messages/messages.ts';
import { hostIds } from '../volume/topology.ts';
import { copyOf, type ReplicaLink } from '../writer/writer.ts';
import { streamToAll } from '../writer/writer-stream.ts';
import type { Server } from './server.ts';

const NAME: ColumnType = { kind: 'varchar', length: 100 };
const COLUMNS: Readonly<Record<string, ColumnType>> = {
  SERVER_ID: NAME,
  // Kept as a whole number of its last digit: microseconds.
  REPLICA_LAG_IN_MILLISECONDS: { kind: 'decimal', digits: 15, scale: 3 },
  SESSION_ID: NAME,
  LAST_UPDATE_TIMESTAMP: { kind: 'datetime', fraction: 6 },
};

/** Those of its columns that are simulated (AWS documentation: information_schema tables). */
const REPLICA_HOST_STATUS: Table = {
  name: 'replica_host_status',
  columns: Object.entries(COLUMNS).map(([name, type]) => ({
    name,
    type,
    nullable: true,
    default: null,
    required: false,
  })),
  key: -1,
  root: 0,
  collated: true,
};

const rowOf = (id: ActorId, role: Server['role'], atUs: Micros | null, lagUs: Micros | null) => [
  id,
  lagUs,
  role === 'writer' ? 'MASTER_SESSION_ID' : `session of ${id}`,
  atUs === null ? null : clockText(atUs),
];

/** What a replica told is out of date after so long. */
const STALE_US = 1_000_000;

/** What it told last; later, for how long it has not had the whole stream. */
function lagOf({ told, silentSinceUs }: ReplicaLink, atUs: Micros): Micros | null {
  const isFresh = atUs - (silentSinceUs ?? told?.atUs ?? 0) < STALE_US;
  return isFresh ? (told?.lagUs ?? null) : atUs - (silentSinceUs ?? atUs);
}

/** The writer knows what each replica told it last; a replica knows of itself, and who writes. */
function hostsKnownTo(server: Server, atUs: Micros): readonly (readonly Value[])[] {
  if (server.role === 'replica')
    return [
      rowOf(server.writer, 'writer', null, 0),
      rowOf(server.id, 'replica', atUs, server.lagUs),
    ];
  const replicas = server.replicas
    .map((link) => rowOf(link.id, 'replica', link.told?.atUs ?? null, lagOf(link, atUs)))
    .toSorted(([a], [b]) => Number(String(a).slice(1)) - Number(String(b).slice(1)));
  return [rowOf(server.id, 'writer', atUs, 0), ...replicas];
}

/** A round trip to another zone, and some more. */
const FEEDBACK_WITHIN_US = 2_000;

/** A writer that has heard no lag of some replica yet asks for it, and takes the query up again; null otherwise. */
export function askedFirst(server: Server, query: Delivery<Query>): Outcome<Server> | null {
  if (server.role !== 'writer' || query.from === server.id) return null;
  if (server.replicas.every(({ told }) => told)) return null;
  const [next, effects] = streamToAll(copyOf(server), query.atUs, []);
  const asking = effects.map((effect) =>
    effect.kind === 'send' ? send(effect.to, { ...effect.message, asks: true } as Stream) : effect,
  );
  const { message } = query;
  return [next, [...asking, arm(`status ${message.session}`, FEEDBACK_WITHIN_US, message)]];
}

export function replicaStatus(server: Server, select: Select, atUs: Micros): Result<QueryResult> {
  const checks = planChecks(REPLICA_HOST_STATUS, select.where);
  if (!checks.ok) return checks;
  const answer = planAnswer(REPLICA_HOST_STATUS, select);
  if (!answer.ok) return answer;
  const rows = hostsKnownTo(server, atUs).filter((row) => satisfies(row, checks.value));
  return good(answerOf(answer.value, rows));
}

/** What a fault can be aimed at: a disk is a protection group there. */
export const volumeStatus = ({ groups, settings }: Server): Result<QueryResult> =>
  good({
    kind: 'rows',
    columns: ['Variable_name', 'Value'],
    rows: [
      ['Disks', groups.length],
      ['Nodes', hostIds(settings.hostsPerZone).length],
    ],
  });

/** Words an outage of either database, and the state in which it leaves MySQL. */

import { MYSQL_HEALING } from '../../../scenario/compare/counterpart.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatList } from '../../../text/format.ts';
import { formatSeconds, formatSpan } from '../../../text/time.ts';
import { type BothCaption, caption, detailOf, disksInUse, withDetail } from './caption.ts';
import { type BothClause, clause, joinClauses } from './claim.ts';
import type { MysqlMachine, MysqlModel, MysqlZone } from './model.ts';
import { formatLog } from './mysql-log.ts';

export interface OutageFacts {
  readonly mysql: MysqlModel;
  readonly isAuroraStopped: boolean;
  /** A clause that says what holds up Aurora's writes. */
  readonly auroraCause: string | undefined;
  /** True if the user has acted since MySQL's latest recovery or replacement. */
  readonly hasOtherAnswer: boolean;
  /** True if that recovery made the standby the primary. */
  readonly hasTakenOver: boolean;
  /** When that recovery ended, or -1. */
  readonly recoveredUs: Micros;
  readonly willTakeOver: boolean;
  /** True if the look-ahead finds an end to MySQL's outage. */
  readonly willResume: boolean;
  /** Says why the outage does not compare the systems, if it does not. */
  readonly unevenOutage: string | null;
}

const DISK_TIME = formatSpan(MYSQL_HEALING.diskTimeoutUs + MYSQL_HEALING.diskCopyUs);
const RECOPY_TIME = formatSpan(MYSQL_HEALING.diskTimeoutUs);
// In seconds, as Aurora's captions give the same wait.
const HOST_TIME = formatSeconds(MYSQL_HEALING.hostUs).replace(' ', '\u00a0');

const isDown = ({ health }: MysqlMachine): boolean => health === 'down';
const isAwaited = (machine: MysqlMachine): boolean => isDown(machine) && machine.repair !== null;

function pairOf({ zones, primaryAz }: MysqlModel): readonly [MysqlZone, MysqlZone] {
  const [a, b] = zones as readonly [MysqlZone, MysqlZone];
  return a.az === primaryAz ? [a, b] : [b, a];
}

const nameDisks = (disks: readonly MysqlMachine[]): string =>
  `${disks.length > 1 ? 'disks' : 'disk'} ${formatList(disks.map(({ names }) => names.at(-1) ?? ''))}`;

const idsOf = (...machines: readonly MysqlMachine[]) => machines.map(({ id }) => id);

/** Says what RDS does about the dead disks, or else what it has done. */
function describeDiskRepair(disks: readonly MysqlMachine[]): BothClause | null {
  const [awaited, replaced] = [
    disks.filter(isAwaited),
    disks.filter((each) => each.repair === 'done'),
  ];
  if (awaited.length === 0)
    return replaced.length > 0
      ? clause(`RDS has replaced ${nameDisks(replaced)}.`, { replaced: idsOf(...replaced) })
      : null;
  return clause(
    awaited.every(({ repair }) => repair === 'under way')
      ? `RDS is replacing ${nameDisks(awaited)}.`
      : `RDS replaces ${nameDisks(awaited)} after ${DISK_TIME}.`,
    { awaitReplacement: idsOf(...awaited) },
  );
}

function describeHostRepair(server: MysqlMachine, role: 'primary' | 'standby'): BothClause | null {
  if (server.repair === 'done')
    return clause(`RDS has replaced the ${role}’s host.`, { replaced: idsOf(server) });
  return isAwaited(server)
    ? clause(`RDS replaces the ${role}’s host after ${HOST_TIME}.`, {
        awaitReplacement: idsOf(server),
      })
    : null;
}

/** The picture shows that the primary is down, so the standby's reason comes first. */
function whyNoTakeover(mysql: MysqlModel): BothClause {
  const [primary, { server }] = pairOf(mysql);
  const { standby } = mysql.recovery;
  if (isDown(server))
    return clause('Both of MySQL’s instances are down.', { down: idsOf(primary.server, server) });
  const claim = { down: idsOf(primary.server) };
  if (standby === 'current')
    return clause('MySQL’s primary is down, and its standby waits for it.', claim);
  const reason = standby === 'missed commits' ? 'has missed commits' : 'has not resynced';
  return clause(`MySQL’s standby ${reason}, so it cannot take over.`, claim);
}

function whyMysqlStopped(mysql: MysqlModel, willTakeOver: boolean): BothClause {
  const [primary, standby] = pairOf(mysql);
  if (isDown(primary.server))
    return willTakeOver && !isDown(standby.server)
      ? clause('MySQL’s primary is down.', { down: idsOf(primary.server) })
      : whyNoTakeover(mysql);
  if (standby.isDown && !standby.isStale)
    return clause('MySQL waits for its standby’s zone, which is down.', {
      down: idsOf(standby.server, ...standby.disks),
    });
  const disk = disksInUse(mysql).find(isDown);
  if (disk)
    return clause(`MySQL waits for every disk, and ${disk.names.at(-1)} is down.`, {
      down: idsOf(disk),
    });
  if (!mysql.isOpen)
    return clause('MySQL opens only once a primary has started, and has replayed its log.');
  const isStandbyDown = isDown(standby.server);
  return clause(
    `MySQL’s writes must pass through its standby, which is ${isStandbyDown ? 'down' : 'restarting'}.`,
    { primaryAz: primary.az, down: isStandbyDown ? idsOf(standby.server) : [] },
  );
}

/** Says how the outage ends, unless a short timeout or a recovery ends it. */
function describeOutlook({ mysql, willTakeOver, willResume }: OutageFacts): BothClause | null {
  const [primary, standby] = pairOf(mysql);
  const { server } = willTakeOver ? standby : primary;
  if (isAwaited(server) && mysql.recovery.hasCurrentCopy)
    return describeHostRepair(server, willTakeOver ? 'standby' : 'primary');
  if (willTakeOver)
    return clause('Its standby takes over after a timeout.', { outlook: 'takeover' });
  if (primary.disks.some(isAwaited)) return describeDiskRepair(primary.disks);
  // An idle primary never times out on its standby, but would with the next write.
  if (willResume || (mysql.isOpen && !primary.disks.some(isDown))) return null;
  return clause(
    mysql.recovery.hasCurrentCopy
      ? 'MySQL cannot recover by itself.'
      : 'MySQL cannot recover: no disk that is up has every commit.',
    { outlook: 'none' },
  );
}

export const describeUneven = ({ unevenOutage }: OutageFacts): BothClause | null =>
  unevenOutage ? clause(unevenOutage, { isUneven: true }) : null;

/** `auroraReason` takes the place of what holds up Aurora's writes. */
export function stoppedCaption(facts: OutageFacts, auroraReason: BothClause | null): BothCaption {
  const { mysql, isAuroraStopped, auroraCause, unevenOutage, willTakeOver } = facts;
  const why = joinClauses(
    describeUneven(facts),
    auroraReason ?? (isAuroraStopped && !!auroraCause && clause(`On Aurora, ${auroraCause}.`)),
    mysql.isStopped && whyMysqlStopped(mysql, willTakeOver),
    mysql.isStopped && describeOutlook(facts),
  );
  const isStopped = { aurora: isAuroraStopped, mysql: mysql.isStopped };
  if (isAuroraStopped && mysql.isStopped)
    return caption(
      'both-stopped',
      clause('Writes have stopped on both systems.', { isStopped }),
      why,
    );
  const [side, stopped, other] = mysql.isStopped
    ? ['mysql', 'MySQL', 'Aurora']
    : ['aurora', 'Aurora', 'MySQL'];
  const headline = unevenOutage
    ? clause(`Writes have stopped on ${stopped}.`, { isStopped: { [side]: true } })
    : clause(`Writes have stopped on ${stopped}, but continue on ${other}.`, { isStopped });
  return caption(`${side}-stopped`, headline, why);
}

/** Adds what RDS does about the read replica's disks to a caption about the replicas. */
export function withReplicaRepair(usual: BothCaption, { replica }: MysqlModel): BothCaption {
  if (!replica?.disks.some(isAwaited)) return usual;
  const repair = replica.disks.every(isDown)
    ? clause(`After ${RECOPY_TIME}, RDS gives it empty disks and copies the database anew.`, {
        awaitReplacement: idsOf(...replica.disks),
      })
    : describeDiskRepair(replica.disks);
  return withDetail(usual, joinClauses(repair, detailOf(usual)));
}

export function describeRecovery(
  { mysql, hasTakenOver }: OutageFacts,
  replayed: number,
): BothClause {
  const [{ server }] = pairOf(mysql);
  const isNew = server.repair === 'done';
  return clause(
    `${hasTakenOver ? 'MySQL’s standby took over' : 'MySQL restarted'}${isNew ? ' on a new host' : ''}, and replayed ${formatLog(replayed, mysql)}.`,
    { hasTakenOver, replayed, ...(isNew && { replaced: idsOf(server) }) },
  );
}

/** Returns null unless the standby's new host is the latest change. */
export function newStandbyCaption({
  mysql,
  recoveredUs,
  hasOtherAnswer,
}: OutageFacts): BothCaption | null {
  const [, { server, isStale }] = pairOf(mysql);
  const { replaced } = mysql.recovery;
  const isLatest = replaced?.id === server.id && replaced.atUs > recoveredUs && !hasOtherAnswer;
  const headline = isLatest && !isStale && describeHostRepair(server, 'standby');
  if (!headline) return null;
  return caption(
    'replaced-standby',
    headline,
    clause(
      `We set that to ${HOST_TIME}, the time that Aurora needs for a new writer. Commits pass through the standby again.`,
      {
        usesStandby: true,
      },
    ),
  );
}

/** Returns null if MySQL is as it was before any fault. */
export function aftermathCaption(facts: OutageFacts): BothCaption | null {
  const { mysql, hasOtherAnswer } = facts;
  const [{ az }, standby] = pairOf(mysql);
  const repair = describeDiskRepair(mysql.zones.flatMap(({ disks }) => disks));
  if (mysql.replayed !== null)
    return caption(
      'recovered',
      describeRecovery(facts, mysql.replayed),
      repair
        ? joinClauses(repair, clause('Aurora’s writer replays no redo: storage applies it.'))
        : 'Under load it has more to replay. Aurora’s writer has none: storage applies the redo.',
      !hasOtherAnswer,
    );
  if (standby.isStale)
    return caption(
      'alone',
      clause('MySQL goes on without its standby.', { usesStandby: false, primaryAz: az }),
      joinClauses(
        clause(`Its chain is shorter, but a commit is now durable only in zone ${az}.`),
        repair ?? describeHostRepair(standby.server, 'standby'),
      ),
      !hasOtherAnswer,
    );
  if (repair && !hasOtherAnswer)
    return caption(
      'replaced',
      repair,
      clause(
        `We set that to ${DISK_TIME}, the least that Aurora needs on the first screen. The chain has four disks again.`,
        { usesStandby: true },
      ),
    );
  return null;
}

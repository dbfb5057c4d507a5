/** Words an outage of either database, and the state in which it leaves MySQL. */
import { MYSQL_HEALING } from '../../scenario/comparison/counterpart.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { type BothCaption, caption, disksInUse } from './caption.ts';
import type { MysqlMachine, MysqlModel, MysqlZone } from './model.ts';

export interface OutageFacts {
  readonly mysql: MysqlModel;
  readonly isAuroraStopped: boolean;
  /** A clause that says what holds up Aurora's writes. */
  readonly auroraCause: string | undefined;
  /** True if the user has acted since MySQL's latest recovery or replacement. */
  readonly hasOtherAnswer: boolean;
  /** True if that recovery made the standby the primary. */
  readonly hasTakenOver: boolean;
  readonly willTakeOver: boolean;
  /** True if the look-ahead finds an end to MySQL's outage. */
  readonly willResume: boolean;
  /** Says why the outage does not compare the systems, if it does not. */
  readonly unevenOutage: string | null;
}

const formatSeconds = (us: Micros): string => `${us / seconds(1)}\u00a0s`;
const DISK_TIME = formatSeconds(MYSQL_HEALING.diskTimeoutUs + MYSQL_HEALING.diskCopyUs);
const HOST_TIME = formatSeconds(MYSQL_HEALING.hostUs);

const isDown = ({ health }: MysqlMachine): boolean => health === 'down';
const isAwaited = (machine: MysqlMachine): boolean => isDown(machine) && machine.repair !== null;

function pairOf({ zones, primaryAz }: MysqlModel): readonly [MysqlZone, MysqlZone] {
  const [a, b] = zones as readonly [MysqlZone, MysqlZone];
  return a.az === primaryAz ? [a, b] : [b, a];
}

const nameDisks = (disks: readonly MysqlMachine[]): string =>
  `${disks.length > 1 ? 'disks' : 'disk'} ${formatList(disks.map(({ names }) => names.at(-1) ?? ''))}`;

/** Says what RDS does about the dead disks, or else what it has done. */
function describeDiskRepair(disks: readonly MysqlMachine[]): string | null {
  const [awaited, replaced] = [
    disks.filter(isAwaited),
    disks.filter((each) => each.repair === 'done'),
  ];
  if (awaited.length === 0)
    return replaced.length > 0 ? `RDS has replaced ${nameDisks(replaced)}.` : null;
  return awaited.every(({ repair }) => repair === 'under way')
    ? `RDS is replacing ${nameDisks(awaited)}.`
    : `RDS replaces ${nameDisks(awaited)} after ${DISK_TIME}.`;
}

/** The picture shows that the primary is down, so the standby's reason comes first. */
function whyNoTakeover(mysql: MysqlModel): string {
  const [, { server }] = pairOf(mysql);
  const { standby } = mysql.recovery;
  if (isDown(server)) return 'Both of MySQL’s instances are down.';
  if (standby === 'current') return 'MySQL’s primary is down, and its standby waits for it.';
  const reason = standby === 'missed commits' ? 'has missed commits' : 'has not resynced';
  return `MySQL’s standby ${reason}, so it cannot take over.`;
}

function whyMysqlStopped(mysql: MysqlModel, willTakeOver: boolean): string {
  const [primary, standby] = pairOf(mysql);
  if (isDown(primary.server))
    return willTakeOver && !isDown(standby.server)
      ? 'MySQL’s primary is down.'
      : whyNoTakeover(mysql);
  if (standby.isDown && !standby.isStale)
    return 'MySQL waits for its standby’s zone, which is down.';
  const disk = disksInUse(mysql).find(isDown);
  if (disk) return `MySQL waits for every disk, and ${disk.names.at(-1)} is down.`;
  if (mysql.isOpen)
    return `MySQL’s writes must pass through its standby, which is ${isDown(standby.server) ? 'down' : 'restarting'}.`;
  return 'MySQL opens only once a primary has started, and has replayed its log.';
}

/** Says how the outage ends, unless a short timeout or a recovery ends it. */
function describeOutlook({ mysql, willTakeOver, willResume }: OutageFacts): string | null {
  const [primary, standby] = pairOf(mysql);
  const host = [primary, standby].find(({ server }) => isAwaited(server));
  if (host && mysql.recovery.hasCurrentCopy)
    return `RDS replaces the ${host === primary ? 'primary' : 'standby'}’s host after ${HOST_TIME}.`;
  if (willTakeOver) return 'Its standby takes over after a timeout.';
  if (primary.disks.some(isAwaited)) return describeDiskRepair(primary.disks);
  // An idle primary never times out on its standby, but would with the next write.
  if (willResume || (mysql.isOpen && !primary.disks.some(isDown))) return null;
  return mysql.recovery.hasCurrentCopy
    ? 'MySQL cannot recover by itself.'
    : 'MySQL cannot recover: no disk that is up has every commit.';
}

export function stoppedCaption(facts: OutageFacts): BothCaption {
  const { mysql, isAuroraStopped, auroraCause, unevenOutage, willTakeOver } = facts;
  const why = [
    unevenOutage,
    isAuroraStopped && auroraCause && `On Aurora, ${auroraCause}.`,
    mysql.isStopped && whyMysqlStopped(mysql, willTakeOver),
    mysql.isStopped && describeOutlook(facts),
  ]
    .filter(Boolean)
    .join(' ');
  if (isAuroraStopped && mysql.isStopped)
    return caption('both-stopped', 'Writes have stopped on both systems.', why);
  const [stopped, other] = mysql.isStopped ? ['MySQL', 'Aurora'] : ['Aurora', 'MySQL'];
  return caption(
    `${stopped.toLowerCase()}-stopped`,
    `Writes have stopped on ${stopped}${unevenOutage ? '' : `, but continue on ${other}`}.`,
    why,
  );
}

/** Adds what RDS does about the read replica's disks to a caption about the replicas. */
export function withReplicaRepair(usual: BothCaption, { replica }: MysqlModel): BothCaption {
  const repair = replica?.disks.some(isAwaited) && describeDiskRepair(replica.disks);
  return repair ? { ...usual, detail: `${repair} ${usual.detail}` } : usual;
}

/** Returns null if MySQL is as it was before any fault. */
export function aftermathCaption(facts: OutageFacts): BothCaption | null {
  const { mysql, hasTakenOver, hasOtherAnswer } = facts;
  const [primary, standby] = pairOf(mysql);
  const repair = describeDiskRepair(mysql.zones.flatMap(({ disks }) => disks));
  const host = primary.server.repair === 'done' ? ' on a new host' : '';
  if (mysql.replayed !== null)
    return caption(
      'recovered',
      `${hasTakenOver ? 'MySQL’s standby took over' : 'MySQL restarted'}${host}, and replayed ${formatCount(mysql.replayed, 'redo record')}.`,
      repair
        ? `${repair} Aurora’s writer replays no redo: storage applies it.`
        : 'Under load it has more to replay. Aurora’s writer has none: storage applies the redo.',
      !hasOtherAnswer,
    );
  if (standby.isStale)
    return caption(
      'alone',
      'MySQL goes on without its standby.',
      repair
        ? `A commit is now durable only in zone ${primary.az}. ${repair}`
        : `A shorter chain makes it faster than before. But a commit is now durable only in zone ${primary.az}.`,
      !hasOtherAnswer,
    );
  if (repair && !hasOtherAnswer)
    return caption(
      'replaced',
      repair,
      `We set that to ${DISK_TIME}, the least that Aurora needs on the first screen. The chain has four disks again.`,
    );
  return null;
}

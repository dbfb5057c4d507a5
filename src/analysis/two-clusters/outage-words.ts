/** Words an outage of either database, and the state in which it leaves MySQL. */
import { formatCount } from '../../text/format.ts';
import { type BothCaption, caption, disksInUse } from './caption.ts';
import type { MysqlModel } from './model.ts';

export interface OutageFacts {
  readonly mysql: MysqlModel;
  readonly isAuroraStopped: boolean;
  /** A clause that says what holds up Aurora's writes. */
  readonly auroraCause: string | undefined;
  /** True if the user has acted since MySQL's latest recovery. */
  readonly hasOtherAnswer: boolean;
  /** True if that recovery made the standby the primary. */
  readonly hasTakenOver: boolean;
  readonly willTakeOver: boolean;
  /** Says why the outage does not compare the systems, if it does not. */
  readonly unevenOutage: string | null;
}

function whyMysqlStopped(mysql: MysqlModel): string {
  const primary = mysql.zones.find(({ az }) => az === mysql.primaryAz);
  if (primary?.server.health === 'down') return 'MySQL’s primary is down.';
  if (mysql.zones.some(({ isDown, isStale }) => isDown && !isStale))
    return 'MySQL waits for its standby’s zone, which is down.';
  const disk = disksInUse(mysql).find(({ health }) => health === 'down');
  if (disk) return `MySQL waits for every disk, and ${disk.names.at(-1)} is down.`;
  return mysql.isOpen
    ? 'MySQL’s writes must pass through its standby, which is down.'
    : 'MySQL opens only once its instances agree on a primary, and that has replayed its log.';
}

export function stoppedCaption({
  mysql,
  isAuroraStopped,
  auroraCause,
  unevenOutage,
  willTakeOver,
}: OutageFacts): BothCaption {
  const why = [
    unevenOutage,
    isAuroraStopped && auroraCause && `On Aurora, ${auroraCause}.`,
    mysql.isStopped && whyMysqlStopped(mysql),
    willTakeOver && 'Its standby takes over after a timeout.',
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

/** Returns null if MySQL is as it was before any fault. */
export function aftermathCaption(facts: OutageFacts): BothCaption | null {
  const { mysql } = facts;
  if (mysql.replayed !== null)
    return caption(
      'recovered',
      `${facts.hasTakenOver ? 'MySQL’s standby took over' : 'MySQL restarted'}, and replayed ${formatCount(mysql.replayed, 'redo record')}.`,
      'Under load it has more to replay. Aurora’s writer has none: storage applies the redo.',
      !facts.hasOtherAnswer,
    );
  if (mysql.zones.some(({ isStale }) => isStale))
    return caption(
      'alone',
      'MySQL goes on without its standby.',
      `A shorter chain makes it faster than before. But only zone ${mysql.primaryAz} now gets its writes.`,
      !facts.hasOtherAnswer,
    );
  return null;
}

/** Decides whether an outage says anything about the two designs, or only about the faults that each got. */
import { describeAct, isFault } from '../../../scenario/acts/acts.ts';
import { comparedActOf } from '../../../scenario/compare/fair-faults.ts';
import { interventionsUpTo, type Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { comparePositions, endOfInstant, type Position } from '../../../sim/engine/time.ts';
import { type Diagnosis, findCondition } from '../../../status/cluster/condition.ts';
import { valueAt } from '../clients/series.ts';
import { isOpposite } from '../without/act-effect.ts';
import { isCrash, type MysqlClientRecorder } from './mysql-clients.ts';
import { type AuroraWriter, findRoleMismatch, hitsWriter, type RoleMismatch } from './roles.ts';

export interface BothSystems {
  readonly run: Run;
  readonly at: Position;
  readonly aurora: Pick<Diagnosis, 'conditions' | 'writes'>;
  readonly mysql: MysqlClientRecorder['series'];
  writerAt(at: Position): AuroraWriter;
  /** The writer, or else the target of its failover. */
  roleHolderAt(at: Position): AuroraWriter;
}

const isSystemSql = (act: Act): boolean =>
  act.op === 'sql' && act.statements.some(({ kind }) => kind === 'system');

function takesWriter(act: Act, writer: AuroraWriter): boolean {
  if (act.op === 'promote' || act.op === 'patch' || isSystemSql(act)) return true;
  if (act.op === 'partition') return act.on && [...act.from, ...act.to].includes(writer.id);
  const stops = ['crash', 'crash-zone', 'isolate', 'isolate-zone'].includes(act.op) && isFault(act);
  return (stops || act.op === 'remove-instance') && hitsWriter(act, writer);
}

/** A storage node's name starts with its zone. */
const zoneOf = (act: Act): string | undefined =>
  'az' in act ? act.az : 'target' in act ? act.target?.[0] : undefined;

const undoes = (later: Act, fault: Act): boolean =>
  isOpposite(fault, later) && ('az' in later ? later.az === zoneOf(fault) : !('az' in fault));

/** A lost message or a damaged page is soon made good, so it cannot be behind a later outage. */
const isLasting = (act: Act): boolean =>
  isFault(act) && !act.op.startsWith('drop-') && act.op !== 'corrupt';

function describeRoles({ role, effect, holder }: RoleMismatch): string {
  // Aurora may have lost its writer to an earlier kill.
  if (role === 'primary') return `MySQL lost its primary to a kill that missed Aurora’s ${holder}`;
  return `Aurora lost its ${holder}, but MySQL ${effect === 'lost' ? `only its ${role}` : 'no running instance'}`;
}

/** Returns a sentence about the last of the kills that hit different roles, if any did. */
function describeUnevenKills(
  { run, mysql, roleHolderAt }: BothSystems,
  interventions: readonly Intervention[],
): string | null {
  const mismatches = interventions.map((each) => {
    const compared = comparedActOf(run, each);
    const roles = isCrash(compared) && valueAt(mysql.roles, each.at);
    return roles && findRoleMismatch(each.act, compared, roleHolderAt(each.at), roles);
  });
  const last = mismatches.findLast(Boolean);
  return last ? `${describeRoles(last)}, so this outage does not compare them.` : null;
}

/** Returns a sentence if a write that was sent at `sentAt` has since met such a kill, or waited for one. */
export function describeUnevenRace(both: BothSystems, sentAt: Position): string | null {
  const { run, at, mysql, writerAt } = both;
  const applied = interventionsUpTo(run, at);
  const [writer, stoppedAt] = [writerAt(sentAt), valueAt(mysql.blockages, sentAt)];
  const ousting =
    writer.id !== writerAt(at).id && applied.findLast(({ act }) => takesWriter(act, writer));
  const isCause = (each: Intervention): boolean =>
    each === ousting || comparePositions(each.at, stoppedAt ?? sentAt) >= 0;
  return describeUnevenKills(both, applied.filter(isCause));
}

/** Returns a sentence if the outage at `at` is due to a fault that the two systems did not get alike. */
export function describeUnevenOutage(both: BothSystems): string | null {
  const { run, at, aurora, mysql, writerAt } = both;
  const applied = interventionsUpTo(run, at);
  const isAuroraStopped = aurora.writes === 'wait';
  const lacksWriter =
    isAuroraStopped && findCondition(aurora, 'no-writer', 'recovering', 'patch', 'reconnecting');
  const ousting = lacksWriter && applied.findLast(({ act, at }) => takesWriter(act, writerAt(at)));
  const stoppedAt = valueAt(mysql.blockages, endOfInstant(at.timeUs));
  const causes = applied.filter(
    (each) => each === ousting || (stoppedAt && comparePositions(each.at, stoppedAt) >= 0),
  );
  const uneven = describeUnevenKills(both, causes);
  if (uneven) return uneven;
  // A fault that only Aurora got cannot make MySQL look worse.
  if (!isAuroraStopped || stoppedAt) return null;
  const isInjected =
    findCondition(aurora, 'injected-fault') ??
    findCondition(aurora, 'no-quorum')?.cause === 'injected-fault';
  const own = applied.findLast((each, k) => {
    const { act } = each;
    if (isSystemSql(act)) return each === ousting || isInjected;
    if (comparedActOf(run, each)) return false;
    return (
      each === ousting ||
      (isLasting(act) && !applied.slice(k + 1).some((later) => undoes(later.act, act)))
    );
  });
  return own
    ? `${describeAct(own.act, writerAt(own.at).id)} on Aurora, but not on MySQL, so this outage does not compare them.`
    : null;
}

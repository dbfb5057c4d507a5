import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatList } from '../../../text/format.ts';

/** A moment of a run that the strip marks and the caption reports during playback. */
interface Milestone {
  readonly atUs: Micros;
  /** The label of the strip's marker. */
  readonly label: string;
  readonly headline: string;
}

type Description = readonly [label: string, headline: string];

/** Describes the statements that affect the cluster. Queries and session settings are left out. */
function describeSql({
  statements,
  endpoint,
  text,
}: Extract<Act, { op: 'sql' }>): Description | null {
  const kinds = statements.map(({ kind }) => kind);
  if (kinds.includes('begin')) return ['BEGIN', `A session on ${endpoint} opens a transaction.`];
  if (kinds.includes('update')) return ['UPDATE', 'Another session updates rows.'];
  return text.includes('rds_kill') ? ['kill', `An operator ends a session on ${endpoint}.`] : null;
}

function describeAct(act: Act): Description | null {
  switch (act.op) {
    case 'crash':
      return ['crash', `${act.target} crashes.`];
    case 'restore':
      return ['restart', `${act.target} restarts.`];
    case 'crash-zone':
      return ['outage', `Availability Zone ${act.az} goes down.`];
    case 'restore-zone':
      return ['restart', `Availability Zone ${act.az} restarts.`];
    case 'isolate':
      return act.on
        ? ['partition', `${act.target} stops responding.`]
        : ['reconnect', `${act.target} responds again.`];
    case 'promote':
      return ['failover', 'An operator starts a failover.'];
    case 'add-instance':
      return ['new instance', `An operator adds an instance in AZ ${act.az}.`];
    case 'partition':
      return act.on ? ['partition', `Replies from ${formatList(act.from)} are lost.`] : null;
    case 'sql':
      return describeSql(act);
    default:
      return null;
  }
}

/** Returns the run's faults and commands and its failovers, in order of time. */
export function findMilestones(run: Run, record: OperationsRecord | null): readonly Milestone[] {
  const acts = run.interventions.flatMap(({ at, act }): readonly Milestone[] => {
    const [label, headline] = describeAct(act) ?? [];
    return label && headline ? [{ atUs: at.timeUs, label, headline }] : [];
  });
  const failovers = (record?.failovers ?? []).flatMap(({ to, openedUs: atUs }) =>
    atUs === null
      ? []
      : { atUs, label: 'promoted', headline: `Failover: ${to} is now the writer.` },
  );
  return [...acts, ...failovers].sort((a, b) => a.atUs - b.atUs);
}

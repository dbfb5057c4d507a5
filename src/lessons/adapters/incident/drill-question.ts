import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import { outageOf } from '../../../analysis/incidents/requests.ts';
import type { Run } from '../../../scenario/run.ts';
import { formatSeconds } from '../../../text/time.ts';
import { describeRepeatedOutages } from '../../incidents/availability.ts';
import type { Outcome } from '../../incidents/incident.ts';
import { IncidentQuestion } from './incident-question.ts';

function assessDrill(record: OperationsRecord): Outcome {
  const outage = outageOf(record);
  const promoted = record.failovers.findLast(({ openedUs }) => openedUs !== null);
  const detail = promoted ? `${promoted.to} is now the writer.` : 'No instance was promoted.';
  if (outage === null)
    return { isResolved: true, label: 'No outage', headline: 'Writes never stopped.', detail };
  if (outage.toUs === null)
    return { isResolved: false, label: 'Still down', headline: 'Writes have not resumed.', detail };
  const repeated = describeRepeatedOutages(record);
  if (repeated) return { isResolved: true, ...repeated, detail };
  const length = formatSeconds(outage.toUs - outage.fromUs, 0);
  return { isResolved: true, label: length, headline: `Writes resumed after ${length}.`, detail };
}

/** Returns the question that plays one failover drill, whose run comes from a link. */
export const createDrillQuestion = (run: Run): IncidentQuestion =>
  new IncidentQuestion(run.scenario.title, {
    run,
    plot: { kind: 'requests' },
    setting: run.scenario.says,
    evidence: [{ kind: 'rds-events' }, { kind: 'application-log' }],
    fixes: [],
    assess: assessDrill,
  });

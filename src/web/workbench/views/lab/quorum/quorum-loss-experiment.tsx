import { LOSS_KINDS } from '../../../../../analysis/lab/quorum/group-model.ts';
import { crossCheckLossRates } from '../../../../../analysis/lab/quorum/quorum-check.ts';
import { buildQuorumRiskPicture } from '../../../../../graphics/scene/lab/quorum-picture.ts';
import { summarizeRisks } from '../../../../../graphics/scene/lab/quorum-text.ts';
import { ExperimentChart } from '../experiment-chart.tsx';
import type { ExperimentProps } from '../experiment-layout.tsx';
import { ExperimentLayout } from '../experiment-layout.tsx';
import { SelectField } from '../select-field.tsx';
import { useExportProvider } from '../use-export.ts';
import { describeQuorumSettings, QuorumSettingsForm } from './quorum-form.tsx';
import { QuorumLossTable, quorumExportRows } from './quorum-loss-table.tsx';
import { useQuorumExperiment } from './use-quorum-experiment.ts';

const MONTHLY_FAILURE_INTERVAL = '30d';
const LOSS_LABELS = { writes: 'write quorum', reads: 'read quorum', data: 'data' } as const;

export function QuorumLossExperiment({ isTable }: ExperimentProps) {
  const experiment = useQuorumExperiment();
  const { params, rows, state, settings, update } = experiment;
  const loss = LOSS_KINDS.find((each) => each === settings.get('show')) ?? 'reads';
  useExportProvider('answer', () => quorumExportRows(rows, describeQuorumSettings(params)));
  const isMonthly = params.node === MONTHLY_FAILURE_INTERVAL;
  return (
    <ExperimentLayout
      question="How often is a quorum lost?"
      answer={summarizeRisks(rows, loss)}
      action={
        isMonthly
          ? { label: 'Fail nodes yearly', run: () => update({ node: null }) }
          : { label: 'Fail nodes monthly', run: () => update({ node: MONTHLY_FAILURE_INTERVAL }) }
      }
      problem={state.error && 'The simulation failed, so there are no error bars.'}
      sampleText="Calculated, with simulated error bars."
      assumptions="The calculation and simulation assume independent failures. Losing a read quorum counts as data loss, so the data loss rate is an upper bound."
      check={crossCheckLossRates(rows)}
      settings={
        <>
          <SelectField
            label="Loss of"
            value={loss}
            options={LOSS_KINDS}
            formatOption={(each) => LOSS_LABELS[each]}
            onChange={(show) => update({ show: show === 'reads' ? null : show })}
          />
          <QuorumSettingsForm {...experiment} />
        </>
      }
    >
      {isTable ? (
        <QuorumLossTable rows={rows} />
      ) : (
        <ExperimentChart
          shrinks
          label="Lose a quorum: mean time between losses under each quorum rule"
          hint="Arrow keys move between quorum rules."
          draw={(cursor, viewport) => buildQuorumRiskPicture(rows, { loss, cursor }, viewport)}
        />
      )}
    </ExperimentLayout>
  );
}

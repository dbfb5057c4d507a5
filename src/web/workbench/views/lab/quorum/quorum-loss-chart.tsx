/**
 * The "Lose a quorum" experiment, which estimates how often a fleet loses a write quorum, a read
 * quorum or data under each quorum rule (SIGMOD'17 §2.1 and §2.2). The rates are calculated from
 * failure and repair times, assuming independent failures, and a simulation adds error bars.
 * `use-quorum-experiment.ts` computes the rows for the chart, the table and the export, and
 * `quorum-form.tsx` edits the inputs.
 */
import { type ReactNode, useState } from 'react';
import {
  LOSS_KINDS,
  type LossKind,
} from '../../../../../analysis/experiments/quorum/group-model.ts';
import { crossCheckLossRates } from '../../../../../analysis/experiments/quorum/quorum-check.ts';
import type { Picture } from '../../../../../graphics/scene/drawing/picture.ts';
import { buildQuorumRiskPicture } from '../../../../../graphics/scene/experiments/quorum-picture.ts';
import {
  describeRisk,
  summarizeRisks,
} from '../../../../../graphics/scene/experiments/quorum-text.ts';
import { ViewCanvas } from '../../frame/view-canvas.tsx';
import { ExperimentLayout } from '../experiment-layout.tsx';
import { nextChartTargetForKey } from '../keyboard-navigation.ts';
import styles from '../lab.module.css';
import { SelectField } from '../select-field.tsx';
import { useExperimentSettings } from '../use-experiment-settings.ts';
import { useExportableRows } from '../use-export.ts';
import { describeQuorumSettings, QuorumSettingsForm } from './quorum-form.tsx';
import { quorumExportRows } from './quorum-rows.ts';
import { type QuorumExperimentState, useQuorumExperiment } from './use-quorum-experiment.ts';

/** Plots the mean time between quorum losses for each quorum rule on a shared scale. */
export function QuorumLossChart() {
  const experiment = useQuorumExperiment();
  const { rows } = experiment;
  const [cursor, setCursor] = useState<string | null>(null);
  const { settings, update } = useExperimentSettings('quorum');
  const loss = LOSS_KINDS.find((each) => each === settings.get('show')) ?? 'reads';
  const setLoss = (next: LossKind): void => update({ show: next === 'reads' ? null : next });
  const cursorRow = rows.find(({ id }) => id === cursor);
  const onKey = (key: string, { hitTargets }: Picture): boolean => {
    const next = nextChartTargetForKey(key, cursor, hitTargets);
    if (next) setCursor(next.id);
    return next !== undefined;
  };
  return (
    <QuorumExperimentLayout {...{ experiment, loss, setLoss }}>
      <div className={styles['chart']}>
        <ViewCanvas
          label="Lose a quorum: mean time between losses under each quorum rule"
          hint="Arrow keys move between quorum rules."
          readout={cursorRow ? describeRisk(cursorRow.name, loss, cursorRow.risks[loss]) : null}
          onKey={({ key }, picture) => onKey(key, picture)}
          draw={(viewport) => buildQuorumRiskPicture(rows, { loss, cursor }, viewport)}
        />
      </div>
    </QuorumExperimentLayout>
  );
}

const MONTHLY_FAILURE_INTERVAL = '30d';
const LOSS_LABELS = { writes: 'write quorum', reads: 'read quorum', data: 'data' } as const;

interface QuorumExperimentLayoutProps {
  readonly experiment: QuorumExperimentState;
  /** The kind of loss that the chart shows. Omitted for the table, which shows all kinds. */
  readonly loss?: LossKind;
  setLoss?(loss: LossKind): void;
  readonly children: ReactNode;
}

/** The layout shared by the chart and the table: the question, the answer and the settings. */
export function QuorumExperimentLayout({
  experiment,
  loss = 'reads',
  setLoss,
  children,
}: QuorumExperimentLayoutProps) {
  useExportableRows(() =>
    quorumExportRows(experiment.rows, describeQuorumSettings(experiment.params)),
  );
  const isMonthly = experiment.params.node === MONTHLY_FAILURE_INTERVAL;
  return (
    <ExperimentLayout
      question="How often is a quorum lost?"
      answer={summarizeRisks(experiment.rows, loss)}
      action={
        isMonthly
          ? { label: 'Fail nodes yearly', run: () => experiment.update({ node: null }) }
          : {
              label: 'Fail nodes monthly',
              run: () => experiment.update({ node: MONTHLY_FAILURE_INTERVAL }),
            }
      }
      problem={experiment.state.error && 'The simulation failed, so there are no error bars.'}
      sampleText="Calculated, with simulated error bars."
      assumptions="The calculation and simulation assume independent failures. Losing a read quorum counts as data loss, so the data loss rate is an upper bound."
      check={crossCheckLossRates(experiment.rows)}
      settings={
        <>
          {setLoss ? (
            <SelectField
              label="Loss of"
              value={loss}
              options={LOSS_KINDS}
              formatOption={(each) => LOSS_LABELS[each]}
              onChange={setLoss}
            />
          ) : null}
          <QuorumSettingsForm {...experiment} />
        </>
      }
    >
      {children}
    </ExperimentLayout>
  );
}

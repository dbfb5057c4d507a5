/**
 * The sweep experiments, which show how a metric such as recovery time or throughput changes with
 * one setting. `SweepView` runs a sweep and passes
 * its `CurvesReport` to the chart or the table. Each point has a simulated value and, where
 * available, a calculated value and the paper's value.
 */
import { useEffect, useMemo } from 'react';
import type { SweepExperiment } from '../../../../../analysis/lab/curves/sweep.ts';
import { RECOVERY_EXPERIMENT } from '../../../../../analysis/lab/recovery/recovery-experiment.ts';
import { THROUGHPUT_EXPERIMENT } from '../../../../../analysis/lab/throughput/throughput-experiment.ts';
import { buildCurvesPicture } from '../../../../../graphics/scene/lab/curves-picture.ts';
import { formatCount } from '../../../../../text/format.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { onExperimentEnd, useExperimentRunner } from '../../../hooks/use-experiment-runner.ts';
import { ExperimentChart } from '../experiment-chart.tsx';
import type { ExperimentProps } from '../experiment-layout.tsx';
import { ExperimentLayout, experimentStatusProps } from '../experiment-layout.tsx';
import { SelectField } from '../select-field.tsx';
import { useExperimentSettings } from '../use-experiment-settings.ts';
import { useExportProvider } from '../use-export.ts';
import { curvesExportRows, SweepTable } from './sweep-table.tsx';

interface SweepTab {
  readonly sweep: SweepExperiment;
  readonly title: string;
  readonly question: string;
}

export const SWEEP_TABS: readonly SweepTab[] = [
  { sweep: RECOVERY_EXPERIMENT, title: 'Recovery', question: 'How long does recovery take?' },
  {
    sweep: THROUGHPUT_EXPERIMENT,
    title: 'Throughput',
    question: 'How much load can one instance handle?',
  },
];

const SWEEP_SETTING_LABELS: Readonly<Record<string, string>> = {
  nodes: 'Storage nodes',
  load: 'Load',
  connections: 'Connections',
  seeds: 'Seeds',
};

/** Labels for the setting values that are not self-explanatory. */
const SWEEP_VALUE_LABELS: Readonly<Record<string, string>> = {
  log: 'redo log length',
  volume: 'volume size',
  size: 'instance size',
};

/** Starts the sweep automatically whenever its settings change. */
export function SweepView({ sweep, title, question, isTable }: SweepTab & ExperimentProps) {
  const { announce } = usePage();
  const { settings, update } = useExperimentSettings(sweep.id);
  const [state, runner] = useExperimentRunner(sweep, (created) =>
    onExperimentEnd(created, ({ result, completedCount, totalCount }) => {
      if (result && completedCount === totalCount) announce('The experiment has finished.');
    }),
  );
  const { setup, result, completedCount, isRunning } = state;
  const params = sweep.parseSettings(settings);
  const isCurrent = JSON.stringify(setup) === JSON.stringify(params);
  useEffect(() => {
    if (!isCurrent) runner.start(params);
  });
  const report = useMemo(
    () => (isCurrent && setup && result ? sweep.report(setup, result) : null),
    [sweep, isCurrent, setup, result],
  );
  useExportProvider('answer', () => report && curvesExportRows(report));
  const isPending = report === null && (isRunning || !isCurrent);
  const size = sweep.jobCount(params);
  // The setting being swept has no fixed value, so it gets no field.
  const fields = Object.entries(sweep.choices).filter(([name]) => name !== params['over']);
  return (
    <ExperimentLayout
      question={question}
      answer={report?.answer ?? null}
      isPending={isPending}
      {...experimentStatusProps({
        state,
        startLabel: completedCount === size ? null : `Simulate ${formatCount(size, 'run')}`,
        start: () => runner.start(params),
        stop: () => runner.stop(),
      })}
      sampleText={report ? `Simulated: ${formatCount(completedCount, 'run')}.` : ''}
      assumptions={report?.basis ?? ''}
      check={report?.check ?? null}
      settings={fields.map(([name, values]) => (
        <SelectField
          key={name}
          label={name === 'over' ? 'Vary' : (SWEEP_SETTING_LABELS[name] ?? name)}
          value={params[name] ?? values[0]}
          options={values.toSorted((a, b) => Number(a) - Number(b) || 0)}
          formatOption={(value) => SWEEP_VALUE_LABELS[value] ?? value}
          onChange={(value) => update({ [name]: value === values[0] ? null : value })}
        />
      ))}
    >
      {isTable ? (
        report && <SweepTable title={title} report={report} />
      ) : (
        <ExperimentChart
          label={report ? `${title}: ${report.yLabel}, by ${report.xLabel}` : title}
          hint="Arrow keys move between points."
          isReady={report !== null}
          draw={(cursor, viewport) => buildCurvesPicture(report, cursor, viewport)}
        />
      )}
    </ExperimentLayout>
  );
}

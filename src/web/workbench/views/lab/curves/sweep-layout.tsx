import { type ReactNode, useEffect, useMemo } from 'react';
import type { CurvesReport } from '../../../../../analysis/experiments/curves/curves-report.ts';
import { formatCount } from '../../../../../text/format.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { onExperimentEnd, useExperimentRunner } from '../../../hooks/use-experiment-runner.ts';
import { ExperimentLayout, experimentStatusProps } from '../experiment-layout.tsx';
import { SelectField } from '../select-field.tsx';
import { useExperimentSettings } from '../use-experiment-settings.ts';
import { useExportableRows } from '../use-export.ts';
import { curvesExportRows } from './curves-rows.ts';
import { SWEEP_SETTING_LABELS, SWEEP_VALUE_LABELS, type SweepTab } from './sweep-tabs.ts';

interface SweepExperimentLayoutProps extends SweepTab {
  children(report: CurvesReport | null): ReactNode;
}

/**
 * The layout shared by a sweep's chart and table. Starts the sweep automatically whenever its
 * settings change.
 */
export function SweepExperimentLayout({ sweep, question, children }: SweepExperimentLayoutProps) {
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
  useExportableRows(() => report && curvesExportRows(report));
  const isPending = report === null && (isRunning || !isCurrent);
  const size = sweep.jobCount(params);
  // The setting being swept has no fixed value, so it gets no field.
  const fields = Object.entries(sweep.choices).filter(([name]) => name !== params['over']);
  return (
    <ExperimentLayout
      question={question}
      answer={
        report?.answer ??
        (isPending
          ? 'Running the experiment…'
          : 'The experiment was stopped before it had a result.')
      }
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
      {children(report)}
    </ExperimentLayout>
  );
}

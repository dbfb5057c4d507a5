import { type ReactNode, useEffect, useMemo } from 'react';
import type { CurvesReport } from '../../../../../analysis/experiments/curves/curves-report.ts';
import { formatCount } from '../../../../../text/format.ts';
import { usePage } from '../../../hooks/page.ts';
import { useStudy, whenOver } from '../../../hooks/use-study.ts';
import { ChoiceField } from '../choice.tsx';
import { ExperimentLayout, studied } from '../question.tsx';
import { useExportableRows } from '../use-answer.ts';
import { useExperimentSettings } from '../use-asked.ts';
import { curvesRows } from './curves-rows.ts';
import { SETTING_LABELS, type SweepTab, VALUE_LABELS } from './sweep-sheets.ts';

interface SweepFrameProps extends SweepTab {
  children(report: CurvesReport | null): ReactNode;
}

/** The question, its answer so far and its settings around a picture or a table. It begins by itself. */
export function SweepFrame({ sweep, question, children }: SweepFrameProps) {
  const { announce } = usePage();
  const { settings, change } = useExperimentSettings(sweep.id);
  const [state, study] = useStudy(sweep, (made) =>
    whenOver(made, ({ result, done, size }) => {
      if (result && done === size) announce('The experiment has finished.');
    }),
  );
  const { setup, result, done, isRunning } = state;
  const params = sweep.parseSettings(settings);
  const isCurrent = JSON.stringify(setup) === JSON.stringify(params);
  useEffect(() => {
    if (!isCurrent) study.start(params);
  });
  const report = useMemo(
    () => (isCurrent && setup && result ? sweep.report(setup, result) : null),
    [sweep, isCurrent, setup, result],
  );
  useExportableRows(() => report && curvesRows(report));
  const isAwaited = report === null && (isRunning || !isCurrent);
  const size = sweep.jobCount(params);
  // What grows is not set.
  const fields = Object.entries(sweep.choices).filter(([name]) => name !== params['over']);
  return (
    <ExperimentLayout
      question={question}
      answer={
        report?.answer ??
        (isAwaited
          ? 'Running the experiment…'
          : 'The experiment was stopped before it had a result.')
      }
      isAwaited={isAwaited}
      {...studied({
        state,
        startLabel: done === size ? null : `Simulate ${formatCount(size, 'run')}`,
        begin: () => study.start(params),
        stop: () => study.stop(),
      })}
      tried={report ? `Simulated: ${formatCount(done, 'run')}.` : ''}
      assumes={report?.basis ?? ''}
      check={report?.check ?? null}
      settings={fields.map(([name, values]) => (
        <ChoiceField
          key={name}
          label={name === 'over' ? 'Vary' : (SETTING_LABELS[name] ?? name)}
          value={params[name] ?? values[0]}
          options={values.toSorted((a, b) => Number(a) - Number(b) || 0)}
          formatOption={(value) => VALUE_LABELS[value] ?? value}
          onChoose={(value) => change({ [name]: value === values[0] ? null : value })}
        />
      ))}
    >
      {children(report)}
    </ExperimentLayout>
  );
}

import { type ReactNode, useEffect, useMemo } from 'react';
import type { CurvesReport } from '../../../../../analysis/experiments/curves/curves-report.ts';
import { formatCount } from '../../../../../text/format.ts';
import { usePage } from '../../../hooks/page.ts';
import { useStudy, whenOver } from '../../../hooks/use-study.ts';
import { ChoiceField } from '../choice.tsx';
import { ExperimentLayout, studied } from '../question.tsx';
import { useAnswer } from '../use-answer.ts';
import { useAsked } from '../use-asked.ts';
import { curvesRows } from './curves-rows.ts';
import { SETTING_LABELS, type SweepTab, VALUE_LABELS } from './sweep-sheets.ts';

interface SweepFrameProps extends SweepTab {
  children(report: CurvesReport | null): ReactNode;
}

/** The question, its answer so far and its settings around a picture or a table. It begins by itself. */
export function SweepFrame({ sweep, asks, children }: SweepFrameProps) {
  const { announce } = usePage();
  const { settings, change } = useAsked(sweep.id);
  const [state, study] = useStudy(sweep, (made) =>
    whenOver(made, ({ result, done, size }) => {
      if (result && done === size) announce('The experiment has finished.');
    }),
  );
  const { setup, result, done, isRunning } = state;
  const asked = sweep.read(settings);
  const isCurrent = JSON.stringify(setup) === JSON.stringify(asked);
  useEffect(() => {
    if (!isCurrent) study.begin(asked);
  });
  const report = useMemo(
    () => (isCurrent && setup && result ? sweep.report(setup, result) : null),
    [sweep, isCurrent, setup, result],
  );
  useAnswer(() => report && curvesRows(report));
  const isAwaited = report === null && (isRunning || !isCurrent);
  const size = sweep.size(asked);
  // What grows is not set.
  const fields = Object.entries(sweep.choices).filter(([name]) => name !== asked['over']);
  return (
    <ExperimentLayout
      asks={asks}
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
        begin: () => study.begin(asked),
        stop: () => study.stop(),
      })}
      tried={report ? `Simulated: ${formatCount(done, 'run')}.` : ''}
      assumes={report?.basis ?? ''}
      check={report?.check ?? null}
      settings={fields.map(([name, values]) => (
        <ChoiceField
          key={name}
          label={name === 'over' ? 'Vary' : (SETTING_LABELS[name] ?? name)}
          value={asked[name] ?? values[0]}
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

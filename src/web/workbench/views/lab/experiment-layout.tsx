import type { ReactNode } from 'react';
import type { CrossCheck } from '../../../../analysis/lab/checks/cross-check.ts';
import type { ExperimentState } from '../../../../analysis/lab/experiment-runner.ts';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import type { StallReport } from '../../../../scenario/links/stall-link.ts';
import { ExperimentProgress } from '../../../kit/progress.tsx';
import { TermText } from '../../../kit/term-text.tsx';
import { CollapsibleSection, PanelNote, ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/publish-caption.ts';
import styles from './lab.module.css';
import { useExportProvider } from './use-export.ts';

export interface ExperimentProps {
  /** True to show the results as a table instead of a chart. */
  readonly isTable: boolean;
}

interface ExperimentLayoutProps {
  /** The question that the experiment answers, in plain language. */
  readonly question: string;
  /** The answer so far, as a sentence, or null if there is none. */
  readonly answer: string | null;
  /** True while the answer is being computed automatically. */
  readonly isPending?: boolean;
  /** The button that starts or stops the experiment. */
  readonly action: ViewAction | null;
  /** A progress indicator, shown in place of `sampleText`. */
  readonly progress?: ReactNode;
  readonly problem: string | null;
  readonly stall?: StallReport | undefined;
  /** Describes the sample that the answer is based on. */
  readonly sampleText: string;
  readonly assumptions?: string;
  /** The cross-check of the result, or null if there is no result yet. */
  readonly check: CrossCheck | null;
  readonly settings: ReactNode;
  /** The chart or its table, or null if there are no results yet. */
  readonly children: ReactNode;
}

const CROSS_CHECK_LABELS: Readonly<Record<CrossCheck['verdict'], string>> = {
  agrees: 'Cross-check agrees',
  differs: 'Cross-check disagrees',
  none: 'No cross-check',
};

/**
 * The layout shared by all experiments: the question above the chart, the answer in the caption,
 * and the settings in the side panel.
 */
export function ExperimentLayout(props: ExperimentLayoutProps) {
  const { question, isPending = false, progress, sampleText, check } = props;
  const { action, assumptions = '' } = props;
  const answer =
    props.answer ??
    (isPending ? 'Running the experiment…' : 'The experiment was stopped before it had a result.');
  useExportProvider('verdict', () => ({
    summary: `${question} ${answer}`,
    note: `${sampleText} ${assumptions}`.trim(),
  }));
  return (
    <div className={styles['experiment']} aria-busy={isPending}>
      <header>
        <h2>
          <TermText text={question} />
        </h2>
        {progress ?? <p>{sampleText}</p>}
        <Problem {...props} />
      </header>
      {props.children}
      <PublishCaption text={answer} action={action} />
      <ViewPanel>
        <div>{props.settings}</div>
        {check || assumptions ? (
          <CollapsibleSection name={check ? CROSS_CHECK_LABELS[check.verdict] : 'Assumptions'}>
            {check ? <PanelNote>{check.says}</PanelNote> : null}
            {assumptions ? <PanelNote>{assumptions}</PanelNote> : null}
          </CollapsibleSection>
        ) : null}
      </ViewPanel>
    </div>
  );
}

const Problem = ({ problem, stall }: ExperimentLayoutProps) =>
  problem === null ? null : (
    <p role="alert">
      {problem} {stall ? <a href={stall.link}>Open the stalled run</a> : null}
    </p>
  );

interface ExperimentControls {
  readonly state: ExperimentState<unknown, unknown>;
  /** The label of the start button, or null if there is nothing left to run. */
  readonly startLabel: string | null;
  start(): void;
  stop(): void;
}

/** Returns the layout's props for an experiment's start or stop button, its progress and its error. */
export function experimentStatusProps({ state, startLabel, start, stop }: ExperimentControls) {
  const { isRunning, error, stall } = state;
  const action = startLabel === null ? null : { label: startLabel, run: start };
  if (!isRunning) return { action, problem: error, stall };
  const progress = (
    <p>
      <ExperimentProgress unit="run" state={state} />
    </p>
  );
  return { action: { label: 'Stop', run: stop }, problem: error, progress };
}

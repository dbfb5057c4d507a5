import type { ReactNode } from 'react';
import type { CrossCheck } from '../../../../analysis/experiments/checks/cross-check.ts';
import type { ExperimentState } from '../../../../analysis/experiments/experiment-runner.ts';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import type { StallReport } from '../../../../scenario/links/stall-link.ts';
import { ExperimentProgress } from '../../kit/progress.tsx';
import { TermText } from '../../kit/term-text.tsx';
import { CollapsibleSection, PanelNote, ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/publish-caption.ts';
import { StalledRunLink } from '../frame/stalled-run-link.tsx';
import styles from './lab.module.css';
import { useExportableFinding } from './use-export.ts';

interface ExperimentLayoutProps {
  /** The question, as a person would ask it. */
  readonly question: string;
  /** The answer as a sentence, as far as it is known. */
  readonly answer: string;
  /** There is no answer yet, and one will come by itself. */
  readonly isPending?: boolean;
  /** What begins or ends the search for it. */
  readonly action: ViewAction | null;
  /** How far that search is, or what kept it from going on. */
  readonly progress?: ReactNode;
  readonly problem: string | null;
  readonly stall?: StallReport | undefined;
  /** How much was tried, and what is assumed. */
  readonly sampleText: string;
  readonly assumptions?: string;
  /** Null while there is nothing to check. */
  readonly check: CrossCheck | null;
  readonly settings: ReactNode;
  /** The picture, or a table of the same; null while there is none. */
  readonly children: ReactNode;
}

const CROSS_CHECK_LABELS: Readonly<Record<CrossCheck['verdict'], string>> = {
  agrees: 'Cross-check agrees',
  differs: 'Cross-check disagrees',
  none: 'No cross-check',
};

/** One question: asked above its picture and answered below it; in the panel, what it can be asked about. */
export function ExperimentLayout(props: ExperimentLayoutProps) {
  const {
    question,
    answer,
    isPending = false,
    action,
    progress,
    problem,
    sampleText,
    assumptions = '',
    check,
  } = props;
  useExportableFinding(() => ({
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
        {problem === null ? null : (
          <p role="alert">
            {problem} <StalledRunLink stall={props.stall} />
          </p>
        )}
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

interface ExperimentControls {
  readonly state: ExperimentState<unknown, unknown>;
  /** Says what a press begins; null where nothing is left to try. */
  readonly startLabel: string | null;
  start(): void;
  stop(): void;
}

/** What begins and stops a study, and how far it is. */
export function experimentStatusProps({ state, startLabel, start, stop }: ExperimentControls) {
  const { isRunning, error, stall } = state;
  if (!isRunning)
    return {
      action: startLabel === null ? null : { label: startLabel, run: start },
      problem: error,
      stall,
    };
  const progress = (
    <p>
      <ExperimentProgress unit="run" state={state} />
    </p>
  );
  return { action: { label: 'Stop', run: stop }, problem: error, progress };
}

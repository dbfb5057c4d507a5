import type { ReactElement } from 'react';
import { parseExperimentQuery } from '../../../../analysis/experiments/asked.ts';
import { validateExperimentQuery } from '../../../../analysis/experiments/asked-problems.ts';
import { switchExperiment } from '../../../../app/experiments/turn-to.ts';
import { useApp, usePage } from '../../hooks/page.ts';
import { Tab, TabList } from '../../kit/tabs.tsx';
import { ViewPanel } from '../frame/panel.tsx';
import { BrokenQuestion } from './broken/broken-question.tsx';
import { BrokenTable } from './broken/broken-table.tsx';
import { SweepQuestion } from './curves/sweep-question.tsx';
import { SWEEP_TABS } from './curves/sweep-sheets.ts';
import { SweepTable } from './curves/sweep-table.tsx';
import styles from './lab.module.css';
import { QuorumQuestion } from './quorum/quorum-question.tsx';
import { QuorumTable } from './quorum/quorum-table.tsx';
import { RulesQuestion } from './rules/rules-question.tsx';
import { RulesTable } from './rules/rules-table.tsx';

interface Question {
  readonly id: string;
  readonly title: string;
  readonly picture: ReactElement;
  readonly table: ReactElement;
}

const QUESTIONS: readonly [Question, ...Question[]] = [
  { id: 'rules', title: 'Compare rules', picture: <RulesQuestion />, table: <RulesTable /> },
  { id: 'quorum', title: 'Lose a quorum', picture: <QuorumQuestion />, table: <QuorumTable /> },
  { id: 'broken', title: 'Break a rule', picture: <BrokenQuestion />, table: <BrokenTable /> },
  ...SWEEP_TABS.map((sheet) => ({
    id: sheet.sweep.id,
    title: sheet.title,
    picture: <SweepQuestion {...sheet} />,
    table: <SweepTable {...sheet} />,
  })),
];

/** Questions that only many runs can answer, one at a time. */
export const LabView = () => <SelectedExperiment as="picture" />;

/** The same answers as tables. */
export const LabTable = () => <SelectedExperiment as="table" />;

function SelectedExperiment({ as }: { readonly as: 'picture' | 'table' }) {
  const { store } = usePage();
  const text = useApp((state) => state.labQuery);
  const selectedId = parseExperimentQuery(text).experiment;
  const [problem] = text === '' ? [] : validateExperimentQuery(text);
  const question = QUESTIONS.find(({ id }) => id === selectedId) ?? QUESTIONS[0];
  return (
    <>
      <ViewPanel>
        <div className={styles['questions']}>
          <TabList label="Experiments" orientation="vertical">
            {QUESTIONS.map(({ id, title }) => (
              <Tab
                key={id}
                id={id}
                group="question"
                selected={id === question.id}
                onSelect={() => switchExperiment(store, id)}
              >
                {title}
              </Tab>
            ))}
          </TabList>
        </div>
      </ViewPanel>
      <div
        role="tabpanel"
        id={`question-${question.id}-panel`}
        aria-label={question.title}
        className={styles['panel']}
        key={question.id}
      >
        {problem ? (
          <p role="alert" className={styles['not-taken']}>
            {problem} The default was used instead.
          </p>
        ) : null}
        {question[as]}
      </div>
    </>
  );
}

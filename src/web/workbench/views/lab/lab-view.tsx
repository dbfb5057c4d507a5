
import { parseExperimentQuery } from '../../../../analysis/experiments/experiment-query.ts';
import { validateExperimentQuery } from '../../../../analysis/experiments/validate-query.ts';
import { switchExperiment } from '../../../../app/experiments/switch-experiment.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { TabList, tabPanelProps } from '../../../kit/tabs.tsx';
import { ViewPanel } from '../frame/panel.tsx';
import { BrokenRuleChart } from './broken-rule/broken-rule-chart.tsx';
import { BrokenRuleTable } from './broken-rule/broken-rule-table.tsx';
import { SweepChart } from './curves/sweep-chart.tsx';
import { SweepTable } from './curves/sweep-table.tsx';
import { SWEEP_TABS } from './curves/sweep-tabs.ts';
import type { ExperimentProps } from './experiment-layout.tsx';
import styles from './lab.module.css';
import { QuorumLossChart } from './quorum/quorum-loss-chart.tsx';
import { QuorumLossTable } from './quorum/quorum-loss-table.tsx';
import { QuorumRulesChart } from './rules/quorum-rules-chart.tsx';
import { QuorumRulesTable } from './rules/quorum-rules-table.tsx';

{ id: 'rules', title: 'Compare rules', View: QuorumRulesExperiment },
{ id: 'quorum', title: 'Lose a quorum', View: QuorumLossExperiment },
{ id: 'broken', title: 'Break a rule', View: BrokenRuleExperiment },
...SWEEP_TABS.map((tab) => ({ id: tab.sweep.id, title: tab.title, View: (props: ExperimentProps) => <SweepView ...tab...props/> })),
] as const;

const EXPERIMENT_TABS: readonly [ExperimentTab, ...ExperimentTab[]] = [
  {
    id: 'rules',
    title: 'Compare rules',
    picture: <QuorumRulesChart />,
    table: <QuorumRulesTable />,
  },
  {
    id: 'quorum',
    title: 'Lose a quorum',
    picture: <QuorumLossChart />,
    table: <QuorumLossTable />,
  },
  { id: 'broken', title: 'Break a rule', picture: <BrokenRuleChart />, table: <BrokenRuleTable /> },
  ...SWEEP_TABS.map((tab) => ({
    id: tab.sweep.id,
    title: tab.title,
    picture: <SweepChart {...tab} />,
    table: <SweepTable {...tab} />,
  })),
];

export const components = {
  Picture: () => <SelectedExperiment isTable={false} />,
  Table: () => <SelectedExperiment isTable />,
};

function SelectedExperiment({ isTable }: ExperimentProps) {
  const { store } = usePage();
  const query = useAppState((state) => state.labQuery);
  const selectedId = parseExperimentQuery(query).experiment;
  const [problem] = query === '' ? [] : validateExperimentQuery(query);
  const experiment = EXPERIMENT_TABS.find(({ id }) => id === selectedId) ?? EXPERIMENT_TABS[0];
  return (
    <>
      <ViewPanel>
        <div className={styles['tabs']}>
          <TabList
            label="Experiments"
            group="question"
            orientation="vertical"
            tabs={EXPERIMENT_TABS}
            selected={experiment.id}
            onSelect={(id) => switchExperiment(store, id)}
          />
        </div>
      </ViewPanel>
      <div
        {...tabPanelProps('question', experiment.id)}
        role="tabpanel"
        // The tabs are in the side panel, which may be closed.
        aria-labelledby={undefined}
        aria-label={experiment.title}
        className={styles['panel']}
        key={experiment.id}
      >
        {problem ? (
          <p role="alert" className={styles['invalid-setting']}>
            {problem} The default was used instead.
          </p>
        ) : null}
        <experiment.View isTable={isTable} />
      </div>
    </>
  );
}

import { parseExperimentQuery } from '../../../../analysis/lab/experiment-query.ts';
import { validateExperimentQuery } from '../../../../analysis/lab/validate-query.ts';
import { switchExperiment } from '../../../../app/lab/switch-experiment.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { TabList, tabPanelProps } from '../../../kit/tabs.tsx';
import { ViewPanel } from '../frame/panel.tsx';
import { BrokenRuleExperiment } from './broken-rule/broken-rule-experiment.tsx';
import { SWEEP_TABS, SweepView } from './curves/sweep-view.tsx';
import type { ExperimentProps } from './experiment-layout.tsx';
import styles from './lab.module.css';
import { QuorumLossExperiment } from './quorum/quorum-loss-experiment.tsx';
import { QuorumRulesExperiment } from './rules/quorum-rules-experiment.tsx';

const experimentTabs = (props: ExperimentProps) =>
  [
    { id: 'rules', title: 'Compare rules', content: <QuorumRulesExperiment {...props} /> },
    { id: 'quorum', title: 'Lose a quorum', content: <QuorumLossExperiment {...props} /> },
    { id: 'broken', title: 'Break a rule', content: <BrokenRuleExperiment {...props} /> },
    ...SWEEP_TABS.map((tab) => ({
      id: tab.sweep.id,
      title: tab.title,
      content: <SweepView {...tab} {...props} />,
    })),
  ] as const;

export const components = {
  Picture: () => <SelectedExperiment isTable={false} />,
  Table: () => <SelectedExperiment isTable />,
};

function SelectedExperiment(props: ExperimentProps) {
  const { store } = usePage();
  const query = useAppState((state) => state.labQuery);
  const selectedId = parseExperimentQuery(query).experiment;
  const [problem] = query === '' ? [] : validateExperimentQuery(query);
  const tabs = experimentTabs(props);
  const experiment = tabs.find(({ id }) => id === selectedId) ?? tabs[0];
  return (
    <>
      <ViewPanel>
        <div className={styles['tabs']}>
          <TabList
            label="Experiments"
            group="question"
            orientation="vertical"
            tabs={tabs}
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
        {experiment.content}
      </div>
    </>
  );
}

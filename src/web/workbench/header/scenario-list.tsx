import { Command as Menu } from 'cmdk';
import { useState } from 'react';
import { openScenario } from '../../../app/browser/open-scenario.ts';
import { groupByTopic } from '../../../scenario/demonstrations/topics.ts';
import { PRESETS } from '../../../scenario/presets.ts';
import type { Scenario } from '../../../scenario/run.ts';
import { formatCount } from '../../../text/format.ts';
import { Button } from '../../kit/button.tsx';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import styles from './scenarios.module.css';
import { SeedField } from './seed-field.tsx';

/**
 * A searchable list of preset scenarios. Choosing one starts a new run, which plays if the previous
 * run was playing.
 */
export function ScenarioList({ close }: { close(): void }) {
  const { player, store } = usePage().app;
  const current = useRunSummary((summary) => summary.scenarioId);
  const [query, setQuery] = useState('');
  const groups = groupByTopic(PRESETS);
  // Scrolling to a settings preset, such as the default one, would hide all the topics.
  const isInLastGroup = groups.at(-1)?.scenarios.some(({ id }) => id === current);
  const choose = (id: string): void => {
    openScenario(player, store, id);
    close();
  };
  const itemsOf = (scenarios: readonly Scenario[]) =>
    scenarios.map(({ id, title, says }) => (
      <Menu.Item
        key={id}
        value={id}
        keywords={[title, says]}
        title={says}
        data-current={id === current || undefined}
        className={styles['item']}
        onSelect={() => choose(id)}
      >
        {title}
      </Menu.Item>
    ));
  return (
    <>
      <Menu label="Scenarios" defaultValue={isInLastGroup ? '' : current} loop>
        <Menu.Input
          value={query}
          onValueChange={setQuery}
          placeholder={`Search ${formatCount(PRESETS.length, 'scenario')}`}
          className={styles['search']}
        />
        <Menu.List className={styles['list']}>
          <Menu.Empty className={styles['empty']}>No scenarios match.</Menu.Empty>
          {/* Search results form one list, so that the best match comes first. */}
          {query
            ? itemsOf(PRESETS)
            : groups.map(({ topic, scenarios }) => (
                <Menu.Group key={topic} heading={topic} className={styles['group']}>
                  {itemsOf(scenarios)}
                </Menu.Group>
              ))}
        </Menu.List>
      </Menu>
      <div className={styles['footer']}>
        <SeedField />
        <Button
          kind="quiet"
          shortcut="E"
          onClick={() => {
            close();
            store.getState().openDialog('scenario');
          }}
        >
          Settings
        </Button>
      </div>
    </>
  );
}

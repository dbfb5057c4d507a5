/**
 * The tools add the view tabs and Search to the header, and the scenario picker to the caption. In
 * a small window, the tabs and the picker collapse into `views-menu.tsx`.
 */
import { ChevronDown, Search } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useState } from 'react';
import { showView } from '../../../app/store/covered-view.ts';
import { VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import { IconButton } from '../../kit/button.tsx';
import { useAppState, useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { popoverMargins } from '../../kit/safe-area.ts';
import { TabList } from '../../kit/tabs.tsx';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import styles from './header-tools.module.css';
import { ScenarioList } from './scenario-list.tsx';
import scenarioStyles from './scenarios.module.css';
import { ViewsMenu } from './views-menu.tsx';

export function HeaderTools({ isStepping }: { readonly isStepping: boolean }) {
  const isWide = useLayoutMode() === 'wide';
  const fitsTabs = useMediaQuery('(min-width: 62.5em)') && isWide;
  const view = useAppState(({ tab }) => (isStepping ? 'cluster' : tab));
  const palette = useCommand('palette');
  const { store, director } = usePage();
  // A view comes with its panels, so choosing Cluster leaves the steps too.
  const chooseView = (chosen: ViewTab): void => {
    const { tab, setTab } = store.getState();
    if (chosen !== 'cluster') showView(store, director, chosen);
    else if (chosen === tab && director.hasSteps()) void director.leave(false);
    else setTab(chosen);
  };
  return (
    <div className={styles['tools']}>
      <div className={styles['views']}>
        {fitsTabs ? (
          <TabList
            label="Views"
            group="views"
            tabs={VIEW_TABS}
            selected={view}
            hasPanel={!isStepping}
            onSelect={chooseView}
            onReselect={() => chooseView(view)}
          />
        ) : (
          <ViewsMenu selected={view} chooseView={chooseView} />
        )}
      </div>
      <IconButton
        id="search"
        label="Search"
        icon={Search}
        shortcut="Ctrl+K"
        onClick={() => void palette.run()}
      />
    </div>
  );
}

/** Shows the current scenario's title and opens the scenario picker. */
export const ScenarioButton = () => (useLayoutMode() === 'wide' ? <ScenarioPicker /> : null);

function ScenarioPicker() {
  const { player } = usePage();
  const [isOpen, setOpen] = useState(false);
  useRunSummary((summary) => summary.scenarioId);
  const { title, says } = player.run().scenario;
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger asChild>
        <button
          type="button"
          className={styles['picker']}
          aria-label={`Scenario: ${title}`}
          title={says}
        >
          <span>{title}</span>
          <ChevronDown aria-hidden="true" />
        </button>
      </Popover.Trigger>
      <Popover.Portal container={document.getElementById('header')}>
        <Popover.Content
          className={scenarioStyles['scenarios']}
          align="start"
          collisionPadding={isOpen ? popoverMargins() : 0}
          aria-label="Scenarios"
        >
          <ScenarioList close={() => setOpen(false)} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

/**
 * The tools add the view tabs and Search to the header, and the scenario picker to the caption. In
 * a small window, the tabs and the picker collapse into `views-menu.tsx`.
 */
import { ChevronDown, Search } from 'lucide-react';
import { VIEW_TABS } from '../../../app/store/views.ts';
import { IconButton } from '../../kit/button.tsx';
import { useAppState, useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { TabList } from '../../kit/tabs.tsx';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import styles from './header-tools.module.css';
import { ScenarioPopover } from './scenario-popover.tsx';
import { useChooseView } from './use-choose-view.ts';
import { ViewsMenu } from './views-menu.tsx';

export function HeaderTools({ isStepping }: { readonly isStepping: boolean }) {
  const isWide = useLayoutMode() === 'wide';
  const fitsTabs = useMediaQuery('(min-width: 62.5em)') && isWide;
  const palette = useCommand('palette');
  return (
    <div className={styles['tools']}>
      {fitsTabs ? <ViewTabs isStepping={isStepping} /> : <ViewButton />}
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
export function ScenarioButton() {
  const { player } = usePage();
  useRunSummary((summary) => summary.scenarioId);
  if (useLayoutMode() !== 'wide') return null;
  const { title, says } = player.run().scenario;
  return (
    <ScenarioPopover
      trigger={
        <button
          type="button"
          className={styles['picker']}
          aria-label={`Scenario: ${title}`}
          title={says}
        >
          <span>{title}</span>
          <ChevronDown aria-hidden="true" />
        </button>
      }
    />
  );
}

/** The steps cover the view, so no tab is selected meanwhile. */
function ViewTabs({ isStepping }: { readonly isStepping: boolean }) {
  const chooseView = useChooseView();
  const tab = useAppState((state) => state.tab);
  return (
    <div className={styles['views']}>
      <TabList
        label="Views"
        group="views"
        tabs={VIEW_TABS}
        selected={isStepping ? null : tab}
        onSelect={chooseView}
      />
    </div>
  );
}

/** Opens a menu of views. Replaces the view tabs on narrow screens. */
function ViewButton() {
  const tab = useAppState((state) => state.tab);
  const title = VIEW_TABS.find(({ id }) => id === tab)?.title;
  return (
    <div className={styles['views']}>
      <ViewsMenu
        trigger={
          <button
            type="button"
            className={styles['picker']}
            data-view
            aria-label={`View: ${title}`}
          >
            <span>{title}</span>
            <ChevronDown aria-hidden="true" />
          </button>
        }
      />
    </div>
  );
}

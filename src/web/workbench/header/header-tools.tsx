/**
 * The tools add the view tabs and Search to the header, and the scenario picker to the caption. In
 * a small window, the tabs and the picker collapse into `views-menu.tsx`.
 */
import { ChevronDown, Search } from 'lucide-react';
import { VIEW_TABS, type ViewTab, viewName } from '../../../app/store/views.ts';
import { IconButton } from '../../kit/button.tsx';
import { useAppState, useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { TabList, tabPanelProps } from '../../kit/tabs.tsx';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import styles from './header-tools.module.css';
import { ScenarioPopover } from './scenario-popover.tsx';
import { useChooseView } from './use-choose-view.ts';
import { ViewsMenu } from './views-menu.tsx';

export function HeaderTools({ isStepping }: { readonly isStepping: boolean }) {
  const isWide = useLayoutMode() === 'wide';
  const fitsTabs = useMediaQuery('(min-width: 62.5em)') && isWide;
  const view = useAppState(({ tab }) => (isStepping ? 'cluster' : tab));
  const palette = useCommand('palette');
  return (
    <div className={styles['tools']}>
      {fitsTabs ? <ViewTabs view={view} isStepping={isStepping} /> : <ViewButton view={view} />}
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

function ViewTabs({ view, isStepping }: { readonly view: ViewTab; readonly isStepping: boolean }) {
  const chooseView = useChooseView();
  return (
    <div className={styles['views']}>
      <TabList
        label="Views"
        group="views"
        tabs={VIEW_TABS}
        selected={view}
        hasPanel={!isStepping}
        onSelect={chooseView}
        onReselect={() => chooseView(view)}
      />
    </div>
  );
}

/** Opens a menu of views. Replaces the view tabs on narrow screens. */
function ViewButton({ view }: { readonly view: ViewTab }) {
  return (
    <div className={styles['views']}>
      <ViewsMenu
        selected={view}
        trigger={
          <button
            type="button"
            className={styles['picker']}
            data-view
            aria-label={`View: ${viewName(view)}`}
          >
            {/* In place of a tab, this gives the view its accessible name. */}
            <span id={tabPanelProps('views', view)['aria-labelledby']}>{viewName(view)}</span>
            <ChevronDown aria-hidden="true" />
          </button>
        }
      />
    </div>
  );
}

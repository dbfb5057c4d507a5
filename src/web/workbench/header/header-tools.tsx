/**
 * The tools add the view tabs and Search to the header, and the scenario picker to the caption. In
 * a small window, the tabs and the picker collapse into `views-menu.tsx`.
 */
import { ChevronDown, Search } from 'lucide-react';
import { FURTHER_VIEWS, MAIN_VIEWS, viewName } from '../../../app/store/view-names.ts';
import type { ViewTab } from '../../../app/store/views.ts';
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
  const hasTab = MAIN_VIEWS.some(({ id }) => id === view);
  return (
    <div className={styles['views']}>
      <TabList
        label="Views"
        group="views"
        tabs={MAIN_VIEWS}
        selected={hasTab ? view : null}
        hasPanel={!isStepping}
        onSelect={chooseView}
        onReselect={() => chooseView(view)}
      />
      <ViewsMenu
        views={FURTHER_VIEWS}
        selected={view}
        trigger={
          <button
            type="button"
            className={styles['picker']}
            data-further
            aria-current={!hasTab || undefined}
            aria-label={hasTab ? 'More views' : `View: ${viewName(view)}`}
          >
            {hasTab ? <span>More</span> : <ViewLabel view={view} />}
            <ChevronDown aria-hidden="true" />
          </button>
        }
      />
    </div>
  );
}

/** Without a tab, this gives the view its accessible name. */
const ViewLabel = ({ view }: { readonly view: ViewTab }) => (
  <span data-name={view} id={tabPanelProps('views', view)['aria-labelledby']}>
    {viewName(view)}
  </span>
);

/** Opens a menu of views. Replaces the view tabs on narrow screens. */
function ViewButton({ view }: { readonly view: ViewTab }) {
  return (
    <div className={styles['views']}>
      <ViewsMenu
        views={[...MAIN_VIEWS, ...FURTHER_VIEWS]}
        selected={view}
        trigger={
          <button
            type="button"
            className={styles['picker']}
            data-view
            aria-label={`View: ${viewName(view)}`}
          >
            <ViewLabel view={view} />
            <ChevronDown aria-hidden="true" />
          </button>
        }
      />
    </div>
  );
}

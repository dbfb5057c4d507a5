/**
 * The workbench header has the scenario picker, the view tabs, and the Search, Share and Simple
 * view buttons. On narrow screens the tabs and the picker collapse into `views-menu.tsx`.
 * `scenario-list.tsx` lists the preset scenarios, and `scenario-files.ts` opens runs from files.
 */
import { ChevronDown, Columns3, List, Search, Share2 } from 'lucide-react';
import type { MouseEvent } from 'react';
import { VIEW_TABS } from '../../../app/store/views.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { HomeLink } from '../../kit/home-link.tsx';
import { useAppState, useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { TabList } from '../../kit/tabs.tsx';
import styles from './header.module.css';
import { ScenarioPopover } from './scenario-popover.tsx';
import { ViewsMenu } from './views-menu.tsx';

export function PageHeader() {
  const fitsViews = useMediaQuery('(min-width: 1000px)');
  const fitsName = useMediaQuery('(min-width: 1100px), (min-width: 620px) and (max-width: 999px)');
  const fitsScenario = useMediaQuery('(min-width: 480px)');
  const { headerActions } = usePage();
  const share = useCommand('share');
  const palette = useCommand('palette');
  return (
    <header className={styles['header']} id="header" tabIndex={-1}>
      <SkipLink region="stage" />
      <SkipLink region="playback" />
      <HomeLink>
        <h1 className={fitsName ? styles['name'] : 'visually-hidden'}>Redoscope</h1>
      </HomeLink>
      {fitsScenario ? <ScenarioButton /> : null}
      {fitsViews ? <ViewTabs /> : <ViewButton />}
      <IconButton
        id="search"
        label="Search"
        icon={Search}
        shortcut="Ctrl+K"
        onClick={() => void palette.run()}
      />
      <IconButton label="Questions" icon={List} onClick={headerActions.openQuestions} />
      <IconButton label="Share" icon={Share2} shortcut="S" onClick={() => void share.run()} />
      <SimpleViewButton iconOnly={!fitsScenario} />
    </header>
  );
}

/**
 * A skip link that moves focus in code, because following "#stage" would overwrite the URL fragment
 * that encodes the run. In the diagram it focuses a node, so that the arrow keys work right away.
 */
function SkipLink({ region }: { readonly region: 'stage' | 'playback' }) {
  const skip = (event: MouseEvent): void => {
    event.preventDefault();
    const element = document.getElementById(region);
    (element?.querySelector<HTMLElement>('[role=toolbar] [tabindex="0"]') ?? element)?.focus();
  };
  return (
    <a className={styles['skip']} href={`#${region}`} onClick={skip}>
      {region === 'stage' ? 'Skip to main view' : 'Skip to playback controls'}
    </a>
  );
}

/** Shows the current scenario's title and opens the scenario picker. */
function ScenarioButton() {
  const { player } = usePage();
  useRunSummary((summary) => summary.scenarioId);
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

function ViewTabs() {
  const { store } = usePage();
  const tab = useAppState((state) => state.tab);
  return (
    <div className={styles['views']}>
      <TabList
        label="Views"
        group="views"
        tabs={VIEW_TABS}
        selected={tab}
        onSelect={store.getState().setTab}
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

/** Switches to the landing page, which is labeled "Simple view" on screen. */
function SimpleViewButton({ iconOnly }: { readonly iconOnly: boolean }) {
  const command = useCommand('simple');
  const onClick = (): void => void command.run();
  return iconOnly ? (
    <IconButton id="show-simple" label="Simple view" icon={Columns3} onClick={onClick} />
  ) : (
    <Button id="show-simple" onClick={onClick}>
      Simple view
    </Button>
  );
}

import { ChevronDown } from 'lucide-react';
import { DATABASE_SIZES, databaseSizeOf } from '../../../app/run/database-size.ts';
import { VIEW_TABS, type ViewTab, viewName } from '../../../app/store/views.ts';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { Menu } from '../../kit/menu/menu.tsx';
import { MenuChoice, MenuItem, MenuSeparator } from '../../kit/menu/menu-items.tsx';
import { tabPanelProps } from '../../kit/tabs.tsx';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import styles from './header-tools.module.css';

const VIEW_OPTIONS = VIEW_TABS.map(({ id, title }, i) => ({ id, label: title, keys: `${i + 1}` }));

interface ViewsMenuProps {
  readonly selected: ViewTab;
  chooseView(view: ViewTab): void;
}

/** The menu of views. On a phone it also leads to the other database size and to the scenario list. */
export function ViewsMenu({ selected, chooseView }: ViewsMenuProps) {
  const { player, store, sizes } = usePage();
  useRunSummary((summary) => summary.scenarioId);
  const size = databaseSizeOf(player.run());
  const otherSize = size && DATABASE_SIZES.find((each) => each !== size);
  const isPhone = useLayoutMode() !== 'wide';
  const { openDialog } = store.getState();
  const name = viewName(selected);
  const trigger = (
    <button type="button" className={styles['picker']} data-view aria-label={`View: ${name}`}>
      {/* In place of a tab, this gives the view its accessible name. */}
      <span id={tabPanelProps('views', selected)['aria-labelledby']}>{name}</span>
      <ChevronDown aria-hidden="true" />
    </button>
  );
  return (
    <Menu trigger={trigger} region="header">
      <MenuChoice options={VIEW_OPTIONS} selected={selected} onChoose={chooseView} />
      {isPhone ? (
        <>
          <MenuSeparator />
          {otherSize ? (
            <MenuItem
              onSelect={() => void sizes.open(otherSize)}
            >{`Switch to the ${otherSize} database`}</MenuItem>
          ) : null}
          <MenuItem onSelect={() => openDialog('scenarios')}>
            <span>
              Scenario
              <small>{player.run().scenario.title}</small>
            </span>
          </MenuItem>
        </>
      ) : null}
    </Menu>
  );
}

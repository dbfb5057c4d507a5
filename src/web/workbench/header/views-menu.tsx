import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { DATABASE_SIZES, databaseSizeOf } from '../../../app/run/database-size.ts';
import { isViewTab, VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { Menu } from '../../kit/menu/menu.tsx';
import { MenuItem, MenuRadioItem, MenuSeparator } from '../../kit/menu/menu-items.tsx';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import { useChooseView } from './use-choose-view.ts';

interface ViewsMenuProps {
  readonly selected: ViewTab;
  readonly trigger: ReactElement;
}

/** The menu of views. On a phone it also leads to the other database size and to the scenario list. */
export function ViewsMenu({ selected, trigger }: ViewsMenuProps) {
  const { player, store, sizes } = usePage();
  useRunSummary((summary) => summary.scenarioId);
  const size = databaseSizeOf(player.run());
  const otherSize = size && DATABASE_SIZES.find((each) => each !== size);
  const isPhone = useLayoutMode() !== 'wide';
  const { openDialog } = store.getState();
  const chooseView = useChooseView();
  return (
    <Menu trigger={trigger} region="header">
      <DropdownMenu.RadioGroup
        value={selected}
        onValueChange={(view) => isViewTab(view) && chooseView(view)}
      >
        {VIEW_TABS.map(({ id, title }, i) => (
          <MenuRadioItem key={id} value={id} keys={String(i + 1)}>
            {title}
          </MenuRadioItem>
        ))}
      </DropdownMenu.RadioGroup>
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

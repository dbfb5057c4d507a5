import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { isViewTab, VIEW_TABS } from '../../../app/store/views.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import styles from '../../kit/menu/menu.module.css';
import { Menu } from '../../kit/menu/menu.tsx';

/** The menu of views. On a phone it also has an item that opens the scenario list. */
export function ViewsMenu({ trigger }: { readonly trigger: ReactElement }) {
  const { player, store } = usePage();
  const tab = useAppState((state) => state.tab);
  const isPhone = !useMediaQuery('(min-width: 480px)');
  const { openDialog, setTab } = store.getState();
  return (
    <Menu trigger={trigger} region="header">
      <DropdownMenu.RadioGroup
        value={tab}
        onValueChange={(view) => isViewTab(view) && setTab(view)}
      >
        {VIEW_TABS.map(({ id, title }, i) => (
          <DropdownMenu.RadioItem key={id} value={id} className={styles['item']}>
            {title}
            <span className={styles['keys']} translate="no" aria-hidden="true">
              {i + 1}
            </span>
          </DropdownMenu.RadioItem>
        ))}
      </DropdownMenu.RadioGroup>
      {isPhone ? (
        <>
          <DropdownMenu.Separator className={styles['separator']} />
          <DropdownMenu.Item className={styles['item']} onSelect={() => openDialog('scenarios')}>
            <span>
              Scenario
              <small>{player.run().scenario.title}</small>
            </span>
          </DropdownMenu.Item>
        </>
      ) : null}
    </Menu>
  );
}

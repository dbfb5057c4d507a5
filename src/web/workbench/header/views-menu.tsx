import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { isViewTab, VIEW_TABS } from '../../../app/store/views.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { useMedia } from '../hooks/use-media.ts';
import styles from '../kit/menu.module.css';
import { OpenedMenu } from '../kit/opened-menu.tsx';

/** The ways to look at the run; on a phone also what it is. */
export function ViewsMenu({ trigger }: { readonly trigger: ReactElement }) {
  const { player, store } = usePage();
  const tab = useApp((state) => state.tab);
  const isPhone = !useMedia('(min-width: 480px)');
  const { openDialog, setTab } = store.getState();
  return (
    <OpenedMenu trigger={trigger} label="Views" region="header">
      <DropdownMenu.RadioGroup
        value={tab}
        onValueChange={(view) => isViewTab(view) && setTab(view)}
      >
        {VIEW_TABS.map(({ id, title }, i) => (
          <DropdownMenu.RadioItem key={id} value={id} className={styles['item']}>
            {title}
            <span className={styles['keys']} aria-hidden="true">
              {i + 1}
            </span>
          </DropdownMenu.RadioItem>
        ))}
      </DropdownMenu.RadioGroup>
      {isPhone ? (
        <>
          <DropdownMenu.Separator className={styles['line']} />
          <DropdownMenu.Item className={styles['item']} onSelect={() => openDialog('scenarios')}>
            <span>
              Scenario
              <small>{player.run().scenario.title}</small>
            </span>
          </DropdownMenu.Item>
        </>
      ) : null}
    </OpenedMenu>
  );
}

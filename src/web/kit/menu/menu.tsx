import { DropdownMenu } from 'radix-ui';
import { type ReactElement, type ReactNode, useState } from 'react';
import { popoverMargins } from '../safe-area.ts';
import styles from './menu.module.css';

interface MenuProps {
  /** The button that opens the menu. It also gives the menu its accessible name. */
  readonly trigger: ReactElement;
  /**
   * The ID of the landmark region to render the menu in. The menu opens downward from the header
   * and upward elsewhere.
   */
  readonly region: 'header' | 'panel' | 'playback';
  readonly children: ReactNode;
}

export function Menu({ trigger, region, children }: MenuProps) {
  const [isOpen, setOpen] = useState(false);
  const isBelow = region === 'header';
  return (
    <DropdownMenu.Root open={isOpen} onOpenChange={setOpen} modal={false}>
      <DropdownMenu.Trigger asChild>{trigger}</DropdownMenu.Trigger>
      {/* The region is looked up on opening, because it mounts together with the trigger. */}
      {isOpen ? (
        <DropdownMenu.Portal container={document.getElementById(region)}>
          <DropdownMenu.Content
            className={styles['menu']}
            side={isBelow ? 'bottom' : 'top'}
            align={isBelow ? 'start' : 'end'}
            collisionPadding={popoverMargins()}
          >
            {children}
          </DropdownMenu.Content>
        </DropdownMenu.Portal>
      ) : null}
    </DropdownMenu.Root>
  );
}

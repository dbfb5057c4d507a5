import { DropdownMenu } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import styles from './menu.module.css';

interface AutoOpenMenuProps {
  readonly trigger: ReactElement;
  readonly label: string;
  /**
   * The ID of the landmark region to render the menu in. The menu opens downward from the header
   * and upward elsewhere.
   */
  readonly region: 'header' | 'panel' | 'playback';
  readonly children: ReactNode;
}

/**
 * A drop-down menu that is open on mount, because it is loaded lazily by the first click on its
 * trigger.
 */
export function AutoOpenMenu({ trigger, label, region, children }: AutoOpenMenuProps) {
  const isBelow = region === 'header';
  return (
    <DropdownMenu.Root defaultOpen modal={false}>
      <DropdownMenu.Trigger asChild>{trigger}</DropdownMenu.Trigger>
      <DropdownMenu.Portal container={document.getElementById(region)}>
        <DropdownMenu.Content
          className={styles['menu']}
          side={isBelow ? 'bottom' : 'top'}
          align={isBelow ? 'start' : 'end'}
          collisionPadding={8}
          aria-label={label}
        >
          {children}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

import { DropdownMenu } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import styles from './menu.module.css';

interface AutoOpenMenuProps {
  readonly trigger: ReactElement;
  readonly label: string;
  /** The landmark that it belongs to, by its id: from the header it opens below, elsewhere above. */
  readonly region: 'header' | 'panel' | 'playback';
  readonly children: ReactNode;
}

/** A menu whose code came with the first press of its button: it is open from the start. */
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

import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useAppState, useCommand } from '../../kit/hooks/page.ts';
import styles from '../../kit/menu/menu.module.css';

/**
 * Checkbox menu items for toggle commands. The menu stays open so that the user can see the new
 * state.
 */
export function CommandToggleItems({ ids }: { readonly ids: readonly string[] }) {
  return (
    <DropdownMenu.Group>
      {ids.map((id) => (
        <Item key={id} id={id} />
      ))}
    </DropdownMenu.Group>
  );
}

function Item({ id }: { readonly id: string }) {
  const command = useCommand(id);
  useAppState((state) => state);
  return (
    <DropdownMenu.CheckboxItem
      className={styles['item']}
      checked={command.isPressed?.() ?? false}
      onSelect={(event) => {
        event.preventDefault();
        void command.run();
      }}
    >
      {command.title()}
      <DropdownMenu.ItemIndicator className={styles['check']}>
        <Check aria-hidden="true" />
      </DropdownMenu.ItemIndicator>
    </DropdownMenu.CheckboxItem>
  );
}

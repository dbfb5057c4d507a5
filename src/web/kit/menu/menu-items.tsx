import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { AriaAttributes, PropsWithChildren } from 'react';
import { useCommandState } from '../hooks/use-command-state.ts';
import { formatShortcut } from '../key-press.ts';
import styles from './menu.module.css';

export const MenuSeparator = () => <DropdownMenu.Separator className={styles['separator']} />;

export const MenuLabel = ({ children }: PropsWithChildren) => (
  <DropdownMenu.Label className={styles['label']}>{children}</DropdownMenu.Label>
);

interface ShortcutProps {
  /** A keyboard hint shown after the label. It is not part of the accessible name. */
  readonly keys?: string | undefined;
}

const Shortcut = ({ keys }: ShortcutProps) =>
  keys && (
    <span className={styles['keys']} translate="no" aria-hidden="true">
      {formatShortcut(keys)}
    </span>
  );

const CheckMark = () => (
  <DropdownMenu.ItemIndicator className={styles['check']}>
    <Check aria-hidden="true" />
  </DropdownMenu.ItemIndicator>
);

interface MenuItemProps extends DropdownMenu.DropdownMenuItemProps, ShortcutProps {
  readonly keepsOpen?: boolean;
  /** Makes the item a checkbox, which keeps the menu open so that the user sees the new state. */
  readonly checked?: boolean | undefined;
}

export function MenuItem({ keys, checked, keepsOpen, onSelect, children, ...rest }: MenuItemProps) {
  const select = (event: Event): void => {
    if (keepsOpen || checked !== undefined) event.preventDefault();
    onSelect?.(event);
  };
  const props = { ...rest, className: styles['item'], onSelect: select };
  return checked === undefined ? (
    <DropdownMenu.Item {...props}>
      {children}
      <Shortcut keys={keys} />
    </DropdownMenu.Item>
  ) : (
    <DropdownMenu.CheckboxItem {...props} checked={checked}>
      {children}
      <CheckMark />
    </DropdownMenu.CheckboxItem>
  );
}

interface MenuChoiceProps<Id> extends PropsWithChildren, AriaAttributes {
  readonly options: readonly (ShortcutProps & { readonly id: Id; readonly label: string })[];
  readonly selected: Id;
  onChoose(id: Id): void;
}

/** A group of items of which one is chosen. The children precede them. */
export function MenuChoice<Id extends string | number>(props: MenuChoiceProps<Id>) {
  const { options, selected, onChoose, children, ...rest } = props;
  return (
    <DropdownMenu.RadioGroup value={`${selected}`} {...rest}>
      {children}
      {options.map(({ id, label, keys }) => (
        <DropdownMenu.RadioItem
          key={id}
          value={`${id}`}
          className={styles['item']}
          onSelect={() => onChoose(id)}
        >
          {label}
          <CheckMark />
          <Shortcut keys={keys} />
        </DropdownMenu.RadioItem>
      ))}
    </DropdownMenu.RadioGroup>
  );
}

interface CommandItemProps {
  readonly id: string;
  readonly isToggle?: boolean;
  readonly keepsOpen?: boolean;
}

export function CommandItem({ id, isToggle = false, keepsOpen = false }: CommandItemProps) {
  const { title, keys, disabledReason, isPressed = false, run } = useCommandState(id);
  return (
    <MenuItem
      keys={keys}
      keepsOpen={keepsOpen}
      checked={isToggle ? isPressed : undefined}
      title={disabledReason}
      aria-disabled={disabledReason !== undefined}
      onSelect={run}
    >
      {title}
    </MenuItem>
  );
}

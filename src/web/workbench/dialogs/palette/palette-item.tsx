import { Command as Menu } from 'cmdk';
import { flushSync } from 'react-dom';
import { usePage } from '../../../kit/hooks/page.ts';
import { formatShortcut } from '../../../kit/key-press.ts';
import styles from './palette.module.css';
import type { PaletteEntry } from './palette-entries.ts';

/**
 * A row in the palette. Selecting it closes the palette first, because nothing else can take focus
 * while the palette is open.
 */
export function PaletteItem({ entry }: { readonly entry: PaletteEntry }) {
  const page = usePage();
  const { id, name, category, keys, disabledReason, description, matchReason } = entry;
  return (
    <Menu.Item
      value={id}
      className={styles['item']}
      data-blocked={disabledReason ? true : undefined}
      aria-description={disabledReason ?? description}
      onSelect={() => {
        const { openDialog, setHidesTools } = page.store.getState();
        flushSync(() => openDialog(null));
        if (entry.needsWorkbench) setHidesTools(false);
        entry.onSelect(page);
      }}
    >
      <span className={styles['name']}>
        {name}
        {matchReason ? <span className={styles['reason']}>{matchReason}</span> : null}
      </span>
      <small>{category}</small>
      {keys ? <kbd translate="no">{formatShortcut(keys)}</kbd> : null}
    </Menu.Item>
  );
}

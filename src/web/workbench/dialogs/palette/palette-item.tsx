import { Command as Menu } from 'cmdk';
import { flushSync } from 'react-dom';
import { usePage } from '../../hooks/page.ts';
import styles from './palette.module.css';
import type { PaletteLine } from './palette-lines.ts';

/** One line. The palette has closed before anything is done: nothing else could have the focus. */
export function PaletteItem({ line }: { readonly line: PaletteLine }) {
  const { store } = usePage();
  const { item, name, is, keys, why, description, reason, inTools = false, choose } = line;
  return (
    <Menu.Item
      value={item}
      className={styles['item']}
      data-blocked={why ? true : undefined}
      aria-description={why ?? description}
      onSelect={() => {
        const { openDialog, setLanding } = store.getState();
        flushSync(() => openDialog(null));
        if (inTools) setLanding(false);
        choose();
      }}
    >
      <span className={styles['name']}>
        {name}
        {reason ? <span className={styles['reason']}>{reason}</span> : null}
      </span>
      <small>{is}</small>
      {keys ? <kbd>{keys}</kbd> : null}
    </Menu.Item>
  );
}

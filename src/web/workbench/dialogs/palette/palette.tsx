import { Command as Menu } from 'cmdk';
import { Search } from 'lucide-react';
import { useState } from 'react';
import { DialogClose, DialogFrame, DialogTitle } from '../../kit/dialog.tsx';
import styles from './palette.module.css';
import { usePaletteActions } from './palette-actions.ts';
import { PaletteItem } from './palette-item.tsx';
import { PalettePreview } from './palette-preview.tsx';
import { useSearchResults } from './palette-results.ts';

/** Before the dialog looks for something to focus itself. */
const focusOnMount = (input: HTMLInputElement | null): void => input?.focus();

/**
 * Everything there is to do and everywhere there is to go, found by typing a part of its name: people type the same
 * words for both. The list is cmdk's, finding and order are ours: it found "Write 20 transactions" for "B2".
 */
export function PaletteDialog() {
  const [query, setQuery] = useState('');
  const actions = usePaletteActions(query);
  const entries = useSearchResults(query, actions);
  return (
    <DialogFrame className={styles['palette']} overlayClassName={styles['backdrop']}>
      <DialogTitle className="visually-hidden">Search</DialogTitle>
      <Menu label="Commands and places" className={styles['menu']} shouldFilter={false} loop>
        <div className={styles['field']}>
          <Search aria-hidden="true" />
          <Menu.Input
            ref={focusOnMount}
            value={query}
            onValueChange={setQuery}
            placeholder="Term, command, or node"
          />
          <DialogClose aria-label="Close">Esc</DialogClose>
        </div>
        {/* A new list for each query starts at the top, with its first result selected. */}
        <Menu.List key={query} className={styles['list']}>
          <Menu.Empty className={styles['empty']}>
            No results. Try “kill”, “VDL”, “Table 1”, “B2”, or “12.85 ms”.
          </Menu.Empty>
          {entries.map((entry) => (
            <PaletteItem key={entry.id} entry={entry} />
          ))}
        </Menu.List>
        <PalettePreview entries={entries} actions={actions} />
      </Menu>
    </DialogFrame>
  );
}

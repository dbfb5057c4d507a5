/**
 * The command palette, labeled "Search" on screen, finds commands, actions, entities, lessons and
 * glossary terms.
 *
 * Each result is a `PaletteEntry`. `palette-results.ts` collects the entries from their sources,
 * `palette-score.ts` scores them against the query, and `palette-entries.ts` ranks them.
 * `palette-order.ts` adds the entries that explain a pasted sentence or error message.
 */

import { Command as Menu, useCommandState } from 'cmdk';
import { Search } from 'lucide-react';
import { useLayoutEffect, useRef, useState } from 'react';
import { toHalfWidth } from '../../../../text/half-width.ts';
import dialogStyles from '../../../kit/dialog.module.css';
import { DialogClose, DialogFrame, DialogTitle } from '../../../kit/dialog.tsx';
import { usePage } from '../../../kit/hooks/page.ts';
import { focusOnMount } from '../../../kit/mount-refs.ts';
import styles from './palette.module.css';
import type { PaletteEntry } from './palette-entries.ts';
import { PaletteItem } from './palette-item.tsx';
import { takesQuestions } from './palette-questions.ts';
import { useSearchResults } from './palette-results.ts';
import { typedAhead } from './type-ahead.ts';

/**
 * Searches commands and destinations in one list, because users type the same words for both. cmdk
 * renders the list, but its fuzzy filter is disabled: it matched "Write 20 transactions" for the
 * query "B2".
 */
export function PaletteDialog() {
  const [typed, setTyped] = useState(typedAhead);
  const page = usePage();
  // The talk waits while the audience asks.
  useLayoutEffect(() => (takesQuestions(page) ? page.director.hold() : undefined), [page]);
  const query = toHalfWidth(typed);
  const entries = useSearchResults(query);
  return (
    <DialogFrame className={styles['palette']} overlayClassName={dialogStyles['overlay']}>
      <DialogTitle className="visually-hidden">Search</DialogTitle>
      <Menu label="Commands and places" className={styles['menu']} shouldFilter={false} loop>
        <div className={styles['field']}>
          <Search aria-hidden="true" />
          <Menu.Input
            // The input takes the focus before the dialog picks an element.
            ref={focusOnMount}
            value={typed}
            onValueChange={setTyped}
            placeholder="Term, command, or node"
          />
          <DialogClose aria-label="Close with Esc">Esc</DialogClose>
        </div>
        {/* Remount the list for each query, so that it starts at the top with the first result selected. */}
        <PaletteResults key={query} found={entries} />
      </Menu>
    </DialogFrame>
  );
}

const OUTDATED = 'The run has moved on, so this no longer applies.';

/**
 * The run plays on under Search. If the highlighted entry goes, or its action becomes another, it
 * stays in the list, so that Enter cannot choose a fault in its place.
 */
function keepHighlighted(
  found: readonly PaletteEntry[],
  before: readonly PaletteEntry[],
  highlightedId: string,
): readonly PaletteEntry[] {
  const old = before.find(({ id }) => id === highlightedId);
  const current = found.find(({ id }) => id === highlightedId);
  if (!old || (current && (!old.changesRun || current.name === old.name))) return found;
  const onSelect: PaletteEntry['onSelect'] = ({ store }) =>
    store.getState().toast(OUTDATED, { tone: 'problem' });
  const kept = old.changesRun ? { ...old, disabledReason: OUTDATED, onSelect } : old;
  return found.filter((entry) => entry !== current).toSpliced(before.indexOf(old), 0, kept);
}

/** The footer describes the highlighted entry, or says why it is disabled. */
function PaletteResults({ found }: { readonly found: readonly PaletteEntry[] }) {
  const highlightedId = useCommandState(({ value }) => value);
  const before = useRef(found);
  const entries = keepHighlighted(found, before.current, highlightedId);
  useLayoutEffect(() => {
    before.current = entries;
  });
  const highlighted = entries.find(({ id }) => id === highlightedId);
  const hint = highlighted?.disabledReason ?? highlighted?.description;
  return (
    <>
      <Menu.List className={styles['list']}>
        <Menu.Empty className={styles['empty']}>
          No results. Try “kill”, “VDL”, “Table 1”, “B2”, or “12.85 ms”.
        </Menu.Empty>
        {entries.map((entry) => (
          <PaletteItem key={entry.id} entry={entry} />
        ))}
      </Menu.List>
      {hint ? <p className={styles['footer']}>{hint}</p> : null}
    </>
  );
}

import { useEffect } from 'react';
import type { Action } from '../actions/power-action.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { foreseeable } from './foreseeable.ts';
import styles from './foretold.module.css';
import { Foretold } from './foretold.tsx';
import { FORESEEN_ID, previewPlacementOf } from './use-foresight.ts';

/** As long as no item is pointed at, the first is asked for. */
const FIRST = 'menu first';

interface MenuForesightProps {
  readonly first: Action | undefined;
  readonly all: readonly Action[];
}

/** The foot of a menu: what the item pointed at would do, or else the first that does something. */
export function MenuForesight({ first, all }: MenuForesightProps) {
  const { actionPreview } = usePage();
  const foreseen = useApp((state) => state.preview);
  const act = first ? foreseeable(first) : null;
  const key = JSON.stringify(act);
  const isFree = foreseen === null || foreseen.controlId === FIRST;
  // biome-ignore lint/correctness/useExhaustiveDependencies: an act that says the same is the same.
  useEffect(() => {
    if (act && isFree) actionPreview.request({ requesterId: FIRST, act, shouldAnnounce: false });
  }, [key, isFree, actionPreview]);
  useEffect(() => () => actionPreview.cancel(FIRST), [actionPreview]);
  if (!act) return null;
  const menuPreview =
    foreseen && previewPlacementOf(foreseen.controlId) === 'menu' ? foreseen : null;
  const previewedKey = JSON.stringify(menuPreview?.act);
  const what = all.find((action) => JSON.stringify(foreseeable(action)) === previewedKey) ?? first;
  return (
    <div className={styles['footer']} id={menuPreview ? FORESEEN_ID : undefined}>
      <span className={styles['what']}>{what?.description ?? what?.label}</span>
      <Foretold result={menuPreview?.result ?? null} />
    </div>
  );
}

import { useCommandState } from 'cmdk';
import { useEffect } from 'react';
import type { Act } from '../../../../sim/aurora/intervention.ts';
import { foreseeable } from '../../foresight/foreseeable.ts';
import { Foretold } from '../../foresight/foretold.tsx';
import { FORESEEN_ID } from '../../foresight/use-foresight.ts';
import { useApp, usePage } from '../../hooks/page.ts';
import styles from './palette.module.css';
import { commandItem, type PaletteAction } from './palette-deeds.ts';
import type { PaletteLine } from './palette-lines.ts';

const ASKER = 'palette item';

interface PaletteForesightProps {
  readonly lines: readonly PaletteLine[];
  readonly actions: readonly PaletteAction[];
}

/** The foot of the palette: what the highlighted line would do to the run, why that cannot be, or what it is about. */
export function PaletteForesight({ lines, actions }: PaletteForesightProps) {
  const item = useCommandState(({ value }) => value);
  const { actionPreview } = usePage();
  const act = usePromised(item, actions);
  const line = lines.find((each) => each.item === item);
  const hint = line?.why ?? line?.description;
  const foreseen = useApp((state) => state.preview);
  const key = JSON.stringify(act);
  // biome-ignore lint/correctness/useExhaustiveDependencies: an act that says the same is the same.
  useEffect(() => {
    // The page outside of a dialog is not heard: what is found out is said in here.
    if (act) actionPreview.request({ requesterId: ASKER, act, shouldAnnounce: false });
    else actionPreview.cancel(ASKER);
  }, [key, actionPreview]);
  useEffect(() => () => actionPreview.cancel(ASKER), [actionPreview]);
  const result = foreseen?.controlId === ASKER ? foreseen.result : null;
  return (
    <>
      {act ? (
        <div className={styles['foot']} id={FORESEEN_ID}>
          <Foretold result={result} />
        </div>
      ) : hint ? (
        <p className={styles['foot']}>{hint}</p>
      ) : null}
      <span role="status" aria-label="Predicted effect" className="visually-hidden">
        {result?.done ? result.sentences.join(' ') : ''}
      </span>
    </>
  );
}

/** What the highlighted line would do to the run; null where it does nothing. */
function usePromised(item: string, actions: readonly PaletteAction[]): Act | null {
  const { commands } = usePage();
  const command = commands.find((each) => commandItem(each) === item);
  if (command) {
    const isFault = command.group === 'Fault' && command.enabled() === true;
    return isFault ? (command.act?.() ?? null) : null;
  }
  const paletteAction = actions.find((each) => each.item === item);
  return paletteAction ? foreseeable(paletteAction.action) : null;
}

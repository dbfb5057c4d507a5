import { useCommandState } from 'cmdk';
import { useEffect } from 'react';
import type { Act } from '../../../../sim/aurora/intervention.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { PreviewText } from '../../action-preview/preview-text.tsx';
import { previewableAct } from '../../action-preview/previewable-act.ts';
import { PREVIEW_ELEMENT_ID } from '../../action-preview/use-action-preview.ts';
import styles from './palette.module.css';
import { commandEntryId, type PaletteAction } from './palette-actions.ts';
import type { PaletteEntry } from './palette-entries.ts';

const REQUESTER_ID = 'palette item';

interface PalettePreviewProps {
  readonly entries: readonly PaletteEntry[];
  readonly actions: readonly PaletteAction[];
}

/**
 * The palette footer. Shows the highlighted entry's predicted effect on the run, or else its
 * disabled reason or description.
 */
export function PalettePreview({ entries, actions }: PalettePreviewProps) {
  const entryId = useCommandState(({ value }) => value);
  const { actionPreview } = usePage();
  const act = useHighlightedAct(entryId, actions);
  const entry = entries.find((each) => each.id === entryId);
  const hint = entry?.disabledReason ?? entry?.description;
  const preview = useAppState((state) => state.preview);
  const key = JSON.stringify(act);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` compares `act` by value.
  useEffect(() => {
    // Screen readers ignore live regions outside a modal dialog, so the status element below
    // announces the result instead.
    if (act) actionPreview.request({ requesterId: REQUESTER_ID, act, shouldAnnounce: false });
    else actionPreview.cancel(REQUESTER_ID);
  }, [key, actionPreview]);
  useEffect(() => () => actionPreview.cancel(REQUESTER_ID), [actionPreview]);
  const result = preview?.controlId === REQUESTER_ID ? preview.result : null;
  return (
    <>
      {act ? (
        <div className={styles['footer']} id={PREVIEW_ELEMENT_ID}>
          <PreviewText result={result} />
        </div>
      ) : hint ? (
        <p className={styles['footer']}>{hint}</p>
      ) : null}
      <span role="status" aria-label="Predicted effect" className="visually-hidden">
        {result?.done ? result.sentences.join(' ') : ''}
      </span>
    </>
  );
}

/** Returns the act to preview for the highlighted entry, or null if there is none. */
function useHighlightedAct(entryId: string, actions: readonly PaletteAction[]): Act | null {
  const { commands } = usePage();
  const command = commands.find((each) => commandEntryId(each) === entryId);
  if (command) {
    const isFault = command.group === 'Fault' && command.enabled() === true;
    return isFault ? (command.act?.() ?? null) : null;
  }
  const paletteAction = actions.find((each) => each.id === entryId);
  return paletteAction ? previewableAct(paletteAction.action) : null;
}

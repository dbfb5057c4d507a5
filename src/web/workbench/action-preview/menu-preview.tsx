import { useEffect } from 'react';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import type { MenuAction } from '../actions/power-action.ts';
import styles from './preview-text.module.css';
import { PreviewText } from './preview-text.tsx';
import { previewableAct } from './previewable-act.ts';
import { PREVIEW_ELEMENT_ID, previewPlacementOf } from './use-action-preview.ts';

/** The requester ID used to preview the default action while no menu item is highlighted. */
const DEFAULT_REQUESTER_ID = 'menu first';

interface MenuPreviewProps {
  readonly defaultAction: MenuAction | undefined;
  readonly actions: readonly MenuAction[];
}

/**
 * The menu footer. Previews the effect of the highlighted item, or of the default action if no item
 * is highlighted.
 */
export function MenuPreview({ defaultAction, actions }: MenuPreviewProps) {
  const { actionPreview } = usePage();
  const preview = useAppState((state) => state.preview);
  const act = defaultAction ? previewableAct(defaultAction) : null;
  const key = JSON.stringify(act);
  const isIdle = preview === null || preview.controlId === DEFAULT_REQUESTER_ID;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` compares `act` by value.
  useEffect(() => {
    if (act && isIdle)
      actionPreview.request({ requesterId: DEFAULT_REQUESTER_ID, act, shouldAnnounce: false });
  }, [key, isIdle, actionPreview]);
  useEffect(() => () => actionPreview.cancel(DEFAULT_REQUESTER_ID), [actionPreview]);
  if (!act) return null;
  const menuPreview = preview && previewPlacementOf(preview.controlId) === 'menu' ? preview : null;
  const previewedKey = JSON.stringify(menuPreview?.act);
  const previewedAction =
    actions.find((action) => JSON.stringify(previewableAct(action)) === previewedKey) ??
    defaultAction;
  return (
    <div className={styles['footer']} id={menuPreview ? PREVIEW_ELEMENT_ID : undefined}>
      <span className={styles['title']}>
        {previewedAction?.description ?? previewedAction?.label}
      </span>
      <PreviewText result={menuPreview?.result ?? null} />
    </div>
  );
}

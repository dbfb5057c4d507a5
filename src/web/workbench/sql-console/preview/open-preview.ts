/** Opens the preview of a pasted text or a dropped file. `preview-dialog.tsx` renders it. */
import { createStore } from 'zustand/vanilla';
import type { AppStore } from '../../../../app/store/app-store.ts';
import { onDialogClosed } from '../../../kit/on-dialog-closed.ts';

export interface SqlPreview {
  readonly text: string;
  /** The text that the user submitted, under which their edits are kept. The default is `text`. */
  readonly source?: string;
  readonly notices: readonly string[];
  /** Present if the text will be imported instead of run. */
  readonly fileName?: string;
  /** Why the text cannot run as it is, if that is known from the start. */
  readonly problem?: string | null;
  /** Resolves to the reason why the edited text cannot run, or to null if it can. */
  check(text: string): Promise<string | null>;
}

export interface OpenPreview extends SqlPreview {
  /** False if the user has closed the preview while the text was checked. */
  confirm(text: string): boolean;
}

export const previewStore = createStore<OpenPreview | null>(() => null);

/** Resolves to the text that the user confirms, or to null if the dialog closes first. */
export function openPreview(store: AppStore, preview: SqlPreview): Promise<string | null> {
  const { openDialog } = store.getState();
  // This cancels an earlier preview.
  openDialog(null);
  return new Promise((resolve) => {
    let confirmed: string | null = null;
    const opened: OpenPreview = {
      ...preview,
      confirm: (text) => {
        if (previewStore.getState() !== opened) return false;
        confirmed = text;
        openDialog(null);
        return true;
      },
    };
    previewStore.setState(opened, true);
    openDialog('sql-preview');
    onDialogClosed(store, 'sql-preview', () => {
      previewStore.setState(null);
      resolve(confirmed);
    });
  });
}

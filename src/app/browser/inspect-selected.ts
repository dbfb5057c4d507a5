import type { AppStore } from '../store/app-store.ts';

/** Opens the Inspect panel when the selection changes. */
export function openInspectorOnSelect(store: AppStore): void {
  store.subscribe((state, previous) => {
    const { selection, isSimpleView, showPanel } = state;
    if (selection === null || selection === previous.selection || isSimpleView) return;
    showPanel('inspect');
  });
}

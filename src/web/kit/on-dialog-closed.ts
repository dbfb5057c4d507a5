import type { AppStore, DialogName } from '../../app/store/app-store.ts';

/** Calls `listener` once, when the dialog closes or another replaces it. Returns a function that cancels. */
export function onDialogClosed(store: AppStore, name: DialogName, listener: () => void) {
  const unsubscribe = store.subscribe(({ dialog }) => {
    if (dialog === name) return;
    unsubscribe();
    listener();
  });
  return unsubscribe;
}

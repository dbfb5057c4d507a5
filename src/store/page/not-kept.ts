import type { AppStore } from '../slices/app-store.ts';

const NOT_KEPT = 'This holds until the page is closed: the browser’s storage is full, or shut.';

/** Says once that how somebody wants the page to look cannot be kept. */
export function tellNotKept(store: AppStore): void {
  const stop = store.subscribe(({ settings, storageBlocked, toast }, { settings: before }) => {
    const isChosen = settings.theme !== before.theme || settings.palette !== before.palette;
    if (!storageBlocked || !isChosen) return;
    stop();
    toast(NOT_KEPT, { tone: 'problem' });
  });
}

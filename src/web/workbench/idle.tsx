import { useEffect } from 'react';
import { usePage } from './hooks/page.ts';
import { keepOffline, watchBuild, watchConnection } from './offline/keep-offline.ts';
import { PrintSheet } from './print/print-sheet.tsx';
import { fetchView } from './views/view.tsx';

/** What can wait until the page is idle: printing, working offline, hearing of newer versions, the way to other views. */
export function Idle() {
  const { store } = usePage();
  useEffect(() => {
    // While developing, nothing may be older than what was just written.
    if (import.meta.env.PROD) void keepOffline(store);
    return watchConnection(store);
  }, [store]);
  useEffect(() => watchBuild(store), [store]);
  useEffect(
    () =>
      store.subscribe(({ tab }, before) => {
        if (tab !== before.tab) fetchView(tab);
      }),
    [store],
  );
  return <PrintSheet />;
}

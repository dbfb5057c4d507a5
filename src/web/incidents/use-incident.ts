import { useCallback, useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { AppServices } from '../../app/app.ts';
import { IncidentControls } from '../../app/questions/incident-controls.ts';
import { usePage } from '../kit/hooks/page.ts';
import { followPlayback } from '../screen/follow-playback.ts';

const controlsByPage = new WeakMap<AppServices, IncidentControls>();

export function useIncidentControls(): IncidentControls {
  const page = usePage();
  const controls = controlsByPage.get(page.app) ?? new IncidentControls(page.app);
  controlsByPage.set(page.app, controls);
  return controls;
}

/** Calls `select` on every frame, but renders only if a field of its result has changed. */
export function useIncident<T>(select: (controls: IncidentControls) => T): T {
  const page = usePage();
  const controls = useIncidentControls();
  const selectStable = useShallow(select);
  const subscribe = useCallback(
    (listener: () => void) => followPlayback(page.app, listener),
    [page],
  );
  return useSyncExternalStore(subscribe, () => selectStable(controls));
}

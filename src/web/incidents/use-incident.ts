import { useCallback, useMemo, useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { AppServices } from '../../app/app.ts';
import { IncidentControls } from '../../app/questions/incident-controls.ts';
import { memoize } from '../../base/memoize.ts';
import type { Timeline } from '../frame/playback-controls.ts';
import { usePage } from '../kit/hooks/page.ts';
import { followPlayback } from '../screen/follow-playback.ts';

const controlsOf = memoize((app: AppServices) => new IncidentControls(app));

export const useIncidentControls = (): IncidentControls => controlsOf(usePage().app);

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

/** Returns the current attempt's timeline, in simulated seconds. */
export function useIncidentTimeline(): Timeline {
  const { player } = usePage();
  const controls = useIncidentControls();
  const endUs = controls.endUs();
  return useMemo((): Timeline => {
    const timeUs = (): number => Math.min(player.seekProgress()?.toUs ?? player.shownUs(), endUs);
    return {
      read: () => {
        const [value, max] = [Math.round(timeUs() / 1e6), Math.round(endUs / 1e6)];
        return { value, max, text: `${value} of ${max} simulated seconds` };
      },
      seek: (seconds) => controls.seek(seconds * 1e6),
      isAtEnd: () => timeUs() === endUs,
    };
  }, [player, controls, endUs]);
}

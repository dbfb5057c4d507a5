import { useMemo } from 'react';
import type { Timeline } from '../frame/playback-controls.ts';
import { usePage } from '../kit/hooks/page.ts';
import { useIncidentControls } from './use-incident.ts';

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

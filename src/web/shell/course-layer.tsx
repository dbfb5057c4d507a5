import { useEffect, useState } from 'react';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { RegionErrorBoundary } from '../kit/region-boundary.tsx';
import { loadedScreen, loadScreen } from './screen-modules.ts';

const LOAD_ERROR = 'The course could not be loaded. Check your connection and try again.';

/** Renders the course over the open screen, which stays usable if the course fails to load. */
export function CourseLayer() {
  const { store } = usePage();
  const isOpen = useAppState((state) => state.course !== null);
  const Course = loadedScreen('course');
  const [, setLoaded] = useState(false);
  useEffect(() => {
    if (!isOpen || Course) return;
    loadScreen('course').then(
      () => setLoaded(true),
      () => {
        store.getState().closeCourse();
        store.getState().toast(LOAD_ERROR, { tone: 'problem' });
      },
    );
  }, [isOpen, Course, store]);
  if (!isOpen || !Course) return null;
  return (
    <RegionErrorBoundary name="The course">
      <Course />
    </RegionErrorBoundary>
  );
}

import { useEffect, useState } from 'react';
import { usePage, useRunSummary } from '../kit/hooks/page.ts';
import { FaultCard } from './fault-card.tsx';
import styles from './live-regions.module.css';

/**
 * How long the live region stays empty before each announcement. Screen readers may otherwise skip
 * a message that repeats the previous one.
 */
const CLEAR_MS = 120;

/**
 * The two ARIA live regions: a status region for announcements and an alert region for engine
 * faults. Both are mounted from the start, initially empty.
 */
export function LiveRegions() {
  const { onAnnouncement } = usePage();
  const [announcement, setAnnouncement] = useState('');
  const fault = useRunSummary((summary) => summary.fault);
  useEffect(() => {
    let timer = 0;
    const stop = onAnnouncement((sentence) => {
      clearTimeout(timer);
      setAnnouncement('');
      timer = window.setTimeout(() => setAnnouncement(sentence), CLEAR_MS);
    });
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [onAnnouncement]);
  return (
    <>
      <p role="status" aria-label="Simulation" className="visually-hidden">
        {announcement}
      </p>
      <div role="alert" className={fault ? styles['fault'] : 'visually-hidden'}>
        {fault && <FaultCard fault={fault} />}
      </div>
    </>
  );
}

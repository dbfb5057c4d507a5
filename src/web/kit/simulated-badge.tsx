import styles from './simulated-badge.module.css';

/**
 * Marks the page's numbers as simulated. It appears once, next to the clock, which is always
 * visible. Published figures cite their sources instead.
 */
export function SimulatedBadge() {
  return <small className={styles['tag']}>simulated</small>;
}

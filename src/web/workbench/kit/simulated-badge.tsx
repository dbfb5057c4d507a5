import styles from './simulated-badge.module.css';

/**
 * Says where the numbers of the page come from. It stands once, beside the clock, which is always in sight;
 * published figures carry their sources instead.
 */
export function SimulatedBadge() {
  return <small className={styles['tag']}>simulated</small>;
}

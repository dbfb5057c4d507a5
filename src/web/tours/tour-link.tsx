import type { ComponentProps } from 'react';
import styles from './tour-bar.module.css';

/** A quiet button of the tour's bar. */
export const TourLink = (props: ComponentProps<'button'>) => (
  <button type="button" className={styles['link']} {...props} />
);

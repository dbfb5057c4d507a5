import type { ComponentProps } from 'react';
import styles from '../frame/button.module.css';

/** A button that looks like a link. */
export const LinkButton = (props: ComponentProps<'button'>) => (
  <button type="button" className={styles['link']} {...props} />
);

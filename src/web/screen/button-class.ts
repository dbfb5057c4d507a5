import styles from '../frame/frame.module.css';
import { classNames } from '../kit/class-names.ts';

/** Styles a button or a link like the first screen's buttons. */
export const buttonClass = (
  kind: 'line' | 'filled',
  ...more: readonly (string | undefined)[]
): string => classNames(styles['button'], styles[kind], ...more);

import styles from './button.module.css';

/** Styles a button or a link as a button. */
export const buttonClass = (
  kind: 'plain' | 'line' | 'filled',
  ...more: readonly (string | undefined)[]
): string =>
  [styles['button'], kind !== 'plain' && styles[kind], ...more].filter(Boolean).join(' ');

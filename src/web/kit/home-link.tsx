import type { ReactNode } from 'react';
import { HOME_FRAGMENT } from '../../app/url/fragment.ts';
import styles from './glyphs/logo.module.css';
import { Logo } from './glyphs/logo.tsx';

/** The logo as a link to the first screen. */
export const HomeLink = ({ children }: { readonly children?: ReactNode }) => (
  <a className={styles['home']} href={HOME_FRAGMENT} aria-label="Redoscope home">
    <Logo />
    {children}
  </a>
);

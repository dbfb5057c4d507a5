import type { ReactNode } from 'react';
import { HOME_FRAGMENT } from '../../app/url/fragment.ts';
import { hexagonLogoPaths } from '../../graphics/scene/drawing/hexagon.ts';
import styles from './glyphs/logo.module.css';

const { lit, unlit, viewBox } = hexagonLogoPaths(['a', 'b', 'c', 'd']);

/** A link to the first screen. The logo shows six segments, of which four form a write quorum. */
export const HomeLink = ({ children }: { readonly children?: ReactNode }) => (
  <a className={styles['home']} href={HOME_FRAGMENT} aria-label="Redoscope home">
    <svg className={styles['mark']} viewBox={viewBox} aria-hidden="true">
      <path className={styles['lit']} d={lit.join('')} />
      <path className={styles['unlit']} d={unlit.join('')} />
    </svg>
    {children}
  </a>
);

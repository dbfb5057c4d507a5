import { hexagonLogoPaths } from '../../../graphics/scene/drawing/hexagon.ts';
import styles from './logo.module.css';

const { lit, unlit, viewBox } = hexagonLogoPaths(['a', 'b', 'c', 'd']);

/** The logo: six segments in three AZs, with four highlighted to show a write quorum. */
export function Logo() {
  return (
    <svg className={styles['mark']} viewBox={viewBox} aria-hidden="true">
      <path className={styles['lit']} d={lit.join('')} />
      <path className={styles['unlit']} d={unlit.join('')} />
    </svg>
  );
}

/** The cells of a screen. `grid.module.css` lays them out. */
import type { ComponentProps } from 'react';
import { classNames } from '../kit/class-names.ts';
import gridStyles from './grid.module.css';
import styles from './page.module.css';

/** Fills the window. */
export const Page = ({ className, ...rest }: ComponentProps<'div'>) => (
  <div className={classNames(styles['page'], className)} {...rest} />
);

/** A page with a header, a `Stage`, and any of a bar, a strip and a panel. */
export const Screen = ({ className, ...rest }: ComponentProps<'div'>) => (
  <Page data-framed className={classNames(gridStyles['grid'], className)} {...rest} />
);

/** The IDs of the regions are the targets of the shortcuts that move between them. */
export const STAGE_PROPS = { id: 'stage', tabIndex: -1, 'aria-labelledby': 'headline' } as const;

/** Holds a `Picture` and a `Caption`. */
export const Stage = (props: ComponentProps<'main'>) => <main {...STAGE_PROPS} {...props} />;

export const Picture = (props: ComponentProps<'div'>) => <div data-frame="picture" {...props} />;

export const Footer = (props: ComponentProps<'footer'>) => (
  <footer id="playback" tabIndex={-1} {...props} />
);

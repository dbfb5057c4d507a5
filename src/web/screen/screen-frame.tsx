import type { ComponentProps } from 'react';
import type { Place } from '../frame/header.ts';
import styles from '../frame/page.module.css';
import { classNames } from '../kit/class-names.ts';
import { ScreenHeader } from './screen-header.tsx';

interface ScreenFrameProps extends ComponentProps<'div'> {
  readonly place: Place;
}

/** A full-window screen with its header. The children are a `ScreenMain` and a bar. */
export const ScreenFrame = ({ place, className, children, ...rest }: ScreenFrameProps) => (
  <div className={classNames(styles['page'], className)} {...rest}>
    <ScreenHeader place={place} />
    {children}
  </div>
);

export const ScreenMain = (props: ComponentProps<'main'>) => (
  <main id="stage" tabIndex={-1} aria-labelledby="headline" {...props} />
);

export const ScreenFooter = (props: ComponentProps<'footer'>) => (
  <footer id="playback" tabIndex={-1} {...props} />
);

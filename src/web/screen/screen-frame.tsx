/**
 * The parts that the questions, the incidents and the drill share. These screens look like the first
 * screen and use its style sheet.
 */
import type { ComponentProps, ReactNode } from 'react';
import styles from '../frame/frame.module.css';
import { classNames } from '../kit/class-names.ts';
import { type BackLink, ScreenHeader } from './screen-header.tsx';

interface ScreenFrameProps extends ComponentProps<'div'> {
  readonly back?: BackLink;
  readonly headerControl?: ReactNode;
}

/** A full-window screen with its header. The children are a `ScreenMain` and a `ScreenFooter`. */
export const ScreenFrame = ({
  back,
  headerControl,
  className,
  children,
  ...rest
}: ScreenFrameProps) => (
  <div className={classNames(styles['landing'], className)} {...rest}>
    <ScreenHeader back={back}>{headerControl}</ScreenHeader>
    {children}
  </div>
);

export const ScreenMain = (props: ComponentProps<'main'>) => (
  <main id="stage" tabIndex={-1} aria-labelledby="headline" {...props} />
);

export const ScreenFooter = (props: ComponentProps<'footer'>) => (
  <footer id="playback" tabIndex={-1} {...props} />
);

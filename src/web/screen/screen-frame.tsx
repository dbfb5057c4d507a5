import { type ComponentProps, createContext } from 'react';
import gridStyles from '../frame/grid.module.css';
import { HOME_PLACE, type Place } from '../frame/header.ts';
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

export const PlaceContext = createContext(HOME_PLACE);

/** A screen whose `ScreenMain` holds a `PictureCell` and a `ScreenCaption`. */
export const PictureFrame = ({ className, ...rest }: ScreenFrameProps) => (
  <PlaceContext value={rest.place}>
    <ScreenFrame data-framed className={classNames(gridStyles['grid'], className)} {...rest} />
  </PlaceContext>
);

export const PictureCell = (props: ComponentProps<'div'>) => (
  <div data-frame="picture" {...props} />
);

export const ScreenMain = (props: ComponentProps<'main'>) => (
  <main id="stage" tabIndex={-1} aria-labelledby="headline" {...props} />
);

export const ScreenFooter = (props: ComponentProps<'footer'>) => (
  <footer id="playback" tabIndex={-1} {...props} />
);

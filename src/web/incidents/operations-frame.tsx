/** The frame and the buttons that the list of incidents, an incident and the drill share. */
import { type ComponentProps, useEffect } from 'react';
import { buttonClass } from '../frame/button-class.ts';
import { FrameButton } from '../frame/frame-button.tsx';
import { classNames } from '../kit/class-names.ts';
import { focusRegion } from '../kit/focus-region.ts';
import { ScreenFrame } from '../screen/screen-frame.tsx';
import styles from './operations-frame.module.css';

const SCROLL_KEY = /^(?:Arrow(?:Up|Down)|Page(?:Up|Down)|Home|End)$/;

export function useScrollKeys(): void {
  useEffect(() => {
    // The keys scroll this screen only if it has focus, and after a page load nothing does.
    const onKeyDown = ({ key, target }: KeyboardEvent): void => {
      if (target === document.body && SCROLL_KEY.test(key))
        focusRegion(document.getElementById('stage'), { preventScroll: true });
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
}

/** A screen that scrolls if the window is too short. */
export function OperationsFrame(props: ComponentProps<typeof ScreenFrame>) {
  useScrollKeys();
  return <ScreenFrame data-scrolls {...props} />;
}

/** A screen has at most one primary control. */
type LargeButtonProps = ComponentProps<'button'> & { readonly isPrimary?: boolean };

export const LargeButton = ({ isPrimary, className, ...rest }: LargeButtonProps) => (
  <FrameButton
    kind={isPrimary ? 'filled' : 'line'}
    className={classNames(styles['large'], className)}
    {...rest}
  />
);

export const PrimaryLink = (props: ComponentProps<'a'>) => (
  <a className={buttonClass('filled', styles['large'])} {...props} />
);

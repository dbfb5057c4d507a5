import { type ComponentProps, type ReactNode, useEffect, useEffectEvent, useRef } from 'react';
import styles from '../frame/bar.module.css';
import { barButtonClass, MAIN_BUTTON_ID, type MainButtonState } from '../frame/bar.ts';
import { guardDoubleClicks } from '../frame/double-click.ts';
import { classNames } from '../kit/class-names.ts';
import { ScreenFooter } from './screen-frame.tsx';

export interface MainAction extends Pick<MainButtonState, 'label' | 'isQuiet'> {
  press(): void;
}

interface ActionBarProps extends ComponentProps<'footer'> {
  readonly round: ReactNode;
  readonly main: MainAction;
  readonly exit: ReactNode;
}

/** Puts a screen's own actions in the bar's four places. The children fill the middle. */
export function ActionBar({ round, main, exit, children, ...rest }: ActionBarProps) {
  const button = useRef<HTMLButtonElement>(null);
  const readLabel = useEffectEvent(() => main.label);
  useEffect(() => {
    if (button.current) guardDoubleClicks(button.current, () => readLabel());
  }, []);
  return (
    <ScreenFooter className={styles['bar']} data-frame="bar" {...rest}>
      {round}
      <button
        ref={button}
        type="button"
        id={MAIN_BUTTON_ID}
        className={barButtonClass('main', !main.isQuiet)}
        onClick={main.press}
      >
        {main.label}
      </button>
      <div className={styles['middle']}>{children}</div>
      {exit}
    </ScreenFooter>
  );
}

interface BarButtonProps extends ComponentProps<'button'> {
  readonly place?: 'round' | 'side' | 'exit';
}

export const BarButton = ({ place = 'side', className, ...rest }: BarButtonProps) => (
  <button type="button" className={classNames(barButtonClass(place), className)} {...rest} />
);

import { type RefObject, useState } from 'react';
import { useStore } from 'zustand';
import { percent } from '../../../app/sandbox/strip/lanes.ts';
import { focusMainButton } from '../../frame/bar.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import { useListeners } from '../../kit/hooks/use-listeners.ts';
import styles from './strip.module.css';
import type { StripController } from './strip-controller.ts';

export interface StripPartProps {
  readonly strip: StripController;
  readonly slider: RefObject<HTMLElement | null>;
}

/**
 * Offers to step through the write at the handle. It covers a little of the picture, so it shows only
 * while the user works with the strip.
 */
export function StepButton({ strip, slider }: StripPartProps) {
  const { controls } = useSandbox().presenter;
  const offer = useStore(strip.view, (view) => view.offer);
  const [isInUse, setInUse] = useState(false);
  const press = (): void => {
    const arrivalCount = strip.view.getState().offer?.commit.arrivalCount;
    focusMainButton();
    if (arrivalCount) void controls.showWrite(arrivalCount);
  };
  useListeners(slider, (input, signal) => {
    const root = input.closest('section');
    const follow = ({ target }: Event): void =>
      setInUse(target instanceof Node && !!root?.contains(target));
    // A finger does not move the focus, and a screen reader may only change the value.
    for (const type of ['pointerdown', 'focusin', 'input'])
      document.addEventListener(type, follow, { capture: true, signal });
    const pressByKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Enter' || event.repeat || !strip.view.getState().offer) return;
      // The focus moves to the main button, which the same key must not press.
      event.preventDefault();
      press();
    };
    input.addEventListener('keydown', pressByKey, { signal });
  });
  return offer && isInUse ? (
    <button
      type="button"
      className={styles['step']}
      style={{ '--at': percent(offer.fraction) }}
      onClick={press}
    >
      Step through this write
    </button>
  ) : null;
}

import { type ComponentProps, useLayoutEffect } from 'react';
import { SIMULATED_CLUSTER_LABEL } from '../../text/simulated-cluster.ts';
import { HOME_PLACE, type Place } from '../frame/place.ts';
import { Screen } from '../frame/screen.tsx';
import { classNames, flag } from '../kit/class-names.ts';
import { useSandbox, useSandboxState } from '../kit/hooks/sandbox.ts';
import { useMediaQuery } from '../kit/hooks/use-media.ts';
import { useListPlace } from './list-place.tsx';
import styles from './sandbox.module.css';

/** The screen of every sandbox. The controller follows the player for as long as it is shown. */
export function SandboxFrame({ className, ...rest }: ComponentProps<'div'>) {
  const sandbox = useSandbox();
  const isTouch = useMediaQuery('(hover: none)');
  useLayoutEffect(() => sandbox.show(isTouch), [sandbox, isTouch]);
  const { isPresenting, isInTour, isSummary } = useSandboxState((state) => ({
    isPresenting: state.isPresenting,
    isInTour: state.isInTour,
    isSummary: state.account === 'loaded' && state.screen?.isSummary,
  }));
  const list = useListPlace();
  return (
    <Screen
      className={classNames(styles['sandbox'], className)}
      data-sandbox=""
      data-presenting={flag(isPresenting)}
      data-wall={flag(isPresenting)}
      data-status-only={flag(isInTour)}
      data-summary={flag(isSummary)}
      data-has-list={flag(list === 'column')}
      data-has-opener={flag(list === 'opener' || list === 'outline')}
      data-has-outline={flag(list === 'outline')}
      {...rest}
    />
  );
}

export function usePlace(): Place {
  const { app } = useSandbox();
  return useSandboxState(({ screen }) => {
    if (!screen?.steps) return screen?.isSummary ? { title: SIMULATED_CLUSTER_LABEL } : HOME_PLACE;
    // A saved run has no other parts to lead to.
    const { section, title } = (app && screen.steps.story) ?? screen.steps;
    return { section, title };
  });
}
